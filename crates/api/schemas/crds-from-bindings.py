#!/usr/bin/env python3
"""Prints the CRDs that Rust bindings describe, as JSON for add-operator.py. kopium must have generated the bindings.

    cargo info kcr_cilium_io
    schemas/crds-from-bindings.py ~/.cargo/registry/src/*/kcr_cilium_io-*/src > cilium.json

Prefer the real CRDs. Bindings have the fields of `spec` with their types and enum values, but no patterns, limits or defaults.
"""
import json
import pathlib
import re
import sys

ANY = {'x-kubernetes-preserve-unknown-fields': True}
SCALARS = {
    'String': {'type': 'string'},
    'bool': {'type': 'boolean'},
    'IntOrString': {'x-kubernetes-int-or-string': True},
    **{name: {'type': 'integer'} for name in ('i8', 'i16', 'i32', 'i64', 'u8', 'u16', 'u32', 'u64')},
    **{name: {'type': 'number'} for name in ('f32', 'f64')},
}
TYPE = re.compile(r'^pub (struct|enum) (\w+) \{\n(.*?)^\}', re.M | re.S)
# The comments and attributes, name and type of a field or variant.
MEMBER = re.compile(r'((?:^ *(?:///|#\[).*\n)*)^ +(?:pub )?(?:r#)?(\w+)(?:: (.*))?,$', re.M)


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    specs = {}
    for file in sorted(file for directory in sys.argv[1:] for file in pathlib.Path(directory).rglob('*.rs')):
        text = file.read_text(encoding='utf-8')
        header = re.search(r'#\[kube\(group = "(.*?)", version = "(.*?)", kind = "(.*?)".*?\npub struct (\w+)', text, re.S)
        if not header:
            continue
        group, version, kind, root = header.groups()
        types = {name: (keyword, body) for keyword, name, body in TYPE.findall(text)}
        scope = 'Namespaced' if '#[kube(namespaced)]' in text else 'Cluster'
        spec = specs.setdefault((group, kind), {'group': group, 'names': {'kind': kind}, 'scope': scope, 'versions': []})
        # Bindings omit the fields next to `spec`.
        schema = {'type': 'object', 'properties': {'spec': schema_of(root, types, ())}, **ANY}
        spec['versions'].append({'name': version, 'served': True, 'schema': {'openAPIV3Schema': schema}})
    json.dump({'items': [{'apiVersion': 'apiextensions.k8s.io/v1', 'spec': spec} for spec in specs.values()]}, sys.stdout)


def schema_of(name, types, parents):
    """Returns the OpenAPI schema of a Rust type. An unknown type allows any value."""
    # kopium also uses this map for fields without a type.
    if name == 'BTreeMap<String, serde_json::Value>':
        return ANY
    if generic := re.fullmatch(r'(Option|Vec|BTreeMap)<(?:String, )?(.*)>', name):
        inner = schema_of(generic[2], types, parents)
        return {'Option': inner, 'Vec': {'type': 'array', 'items': inner},
                'BTreeMap': {'type': 'object', 'additionalProperties': inner}}[generic[1]]
    if name not in types or name in parents:
        return SCALARS.get(name, ANY)
    keyword, body = types[name]
    members = [(json_name(above, member), rust, above) for above, member, rust in MEMBER.findall(body)]
    if not members or any(member.isdigit() for member, _, _ in members):
        return ANY
    if keyword == 'enum':
        return {'type': 'string', 'enum': [member for member, _, _ in members]}
    # A required field can have a default. Only its comment shows that, but booleans and numbers mostly have one.
    required = [member for member, rust, above in members if not re.match(r'Option<|bool|[iuf]\d', rust) and 'default' not in above.lower()]
    properties = {member: schema_of(rust, types, (*parents, name)) for member, rust, _ in members}
    return {'type': 'object', 'properties': properties, 'required': required or None}


def json_name(attributes, name):
    renamed = re.search(r'#\[serde\(.*rename = (?:r#)?"(.*)"', attributes)
    return renamed[1] if renamed else name


if __name__ == '__main__':
    main()
