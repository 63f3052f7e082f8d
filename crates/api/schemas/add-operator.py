#!/usr/bin/env python3
"""Adds or updates the built-in schemas of one operator: writes schemas/operators/NAME.txt. Needs PyYAML.

    schemas/add-operator.py cert-manager v1.21.1 https://github.com/cert-manager/cert-manager deploy/crds/

The table keeps only facts about the API: no descriptions, examples or CEL rules. It starts with a header:

    release RELEASE
    source URL
    kind API_VERSION KIND Namespaced|Cluster status|- ROW

`status` means that the kind has a status subresource. After an empty line follow the rows, numbered from 0. Each row is one
OpenAPI schema as JSON, with row numbers in place of nested schemas, so equal schemas are stored once. The extra keyword
`x-refers-to` marks a field that refers to another object, as `GROUP/KIND`.
"""
import argparse
import json
import pathlib
import re
import sys

import yaml

TABLES = pathlib.Path(__file__).parent / 'operators'

# The keywords that src/custom/lower.rs reads, except those that contain schemas.
KEYWORDS = '''type format nullable default enum pattern required minimum maximum exclusiveMinimum exclusiveMaximum multipleOf
    minLength maxLength minItems maxItems minProperties maxProperties x-kubernetes-int-or-string x-kubernetes-embedded-resource
    x-kubernetes-preserve-unknown-fields x-kubernetes-list-type x-kubernetes-list-map-keys'''.split()

# CRDs do not declare references, but their fields follow the naming conventions of the Kubernetes API. Each entry is the target,
# a pattern for fields that are the name itself, and a pattern for fields that are a mapping with `name`. A pattern must match the
# end of `GROUP/KIND.path.to.field`. The first match wins.
REFERENCES = [
    ('/ConfigMap', r'[cC]onfigMap(Name|Ref)?s?', r'[cC]onfigMap(Key)?(Ref)?s?'),
    ('/Secret',
     r'[sS]ecretNames?|(PullSecrets?|(CA|TLS|tls|ca|[cC]ert|credentials?|config)Secret)|\.spec\.secrets|istio.*\.credentialName'
     r'|^traefik.*Auth\.secret|^volsync.*\.restic\.repository',
     r'[sS]ecret(Key)?(Ref|Selector)?s?|^keda.*\.secretTargetRef|fluxcd.*\.(valuesFrom|substituteFrom)|cnpg.*Credentials\.\w+'),
    ('/Service', r'^argoproj.*\.(canary|stable|active|preview)Service|^k8s\.nginx.*\.upstreams\.service|istio.*\.destination\.host',
     r'\.serviceRef|^(traefik|projectcontour).*\.services?|^route\.openshift.*\.(to|alternateBackends)|envoyproxy.*\.backendRefs?'),
    ('cert-manager.io/Issuer', None, r'[iI]ssuerRef'),
    ('external-secrets.io/SecretStore', None, r'^external-secrets.*[sS]toreRefs?'),
    ('traefik.io/Middleware', None, r'^traefik\.io/(IngressRoute|Middleware)\..*\.middlewares'),
    ('networking.istio.io/Gateway', r'^networking\.istio\.io/VirtualService.*\.gateways', None),
    ('postgresql.cnpg.io/Cluster', None, r'^postgresql\.cnpg\.io/\w+\.spec\.cluster'),
    ('notification.toolkit.fluxcd.io/Provider', None, r'fluxcd\.io/Alert\.spec\.providerRef'),
    ('image.toolkit.fluxcd.io/ImageRepository', None, r'fluxcd.*\.imageRepositoryRef'),
    ('karpenter.k8s.aws/EC2NodeClass', None, r'^karpenter.*\.nodeClassRef'),
    ('storage.k8s.io/StorageClass', r'[sS]torageClassName|[sS]torage\.storageClass', None),
    ('snapshot.storage.k8s.io/VolumeSnapshotClass', r'\.volumeSnapshotClassName', None),
    ('networking.k8s.io/IngressClass', r'\.ingressClassName', None),
    ('scheduling.k8s.io/PriorityClass', r'[pP]riorityClassName', None),
    ('node.k8s.io/RuntimeClass', r'\.runtimeClassName', None),
]
# Fields that look like references, but name an object that the operator creates or that is outside the cluster.
NOT_REFERENCES = re.compile(r'''\.status\.|/Certificate\.spec\.secretName$|acme\.privateKeySecretRef|(external|push)SecretName$
    |[wW]riteConnectionSecret|(hashiCorpVault|azureKeyVault|SecretManager)\.secrets|^tekton\.dev/|\.target\.(secret|configMap)''', re.X)

# Enum values that common installers patch into a CRD. The Flux Operator adds its own kinds: https://fluxoperator.dev/docs/crd/
FLUX_OPERATOR_KINDS = ['FluxInstance', 'ResourceSet', 'ResourceSetInputProvider']
EXTRA_VALUES = {
    'notification.toolkit.fluxcd.io/Alert.spec.eventSources.kind': FLUX_OPERATOR_KINDS,
    'notification.toolkit.fluxcd.io/Receiver.spec.resources.kind': FLUX_OPERATOR_KINDS,
}


class Loader(getattr(yaml, 'CSafeLoader', yaml.SafeLoader)):
    """Reads `=` and dates as strings, as Kubernetes does."""


for tag in ('value', 'timestamp'):
    Loader.add_constructor(f'tag:yaml.org,2002:{tag}', lambda _, node: node.value)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('name', help='the name of the operator, as findings show it')
    parser.add_argument('release', help='the release or commit that the CRDs are from')
    parser.add_argument('source', help='the URL of its repository')
    parser.add_argument('paths', nargs='+', type=pathlib.Path, help='files or directories with CRDs')
    parser.add_argument('--group', action='append', help='keep only this API group (repeatable)')
    args = parser.parse_args()

    specs = {(spec['group'], spec['names']['kind']): spec for spec in read_crds(args.paths)}
    rows, kinds = {}, []
    for (group, kind), spec in sorted(specs.items()):
        for version in spec['versions']:
            if version.get('served') and group in (args.group or [group]):
                root = add_row(rows, version['schema']['openAPIV3Schema'], f'{group}/{kind}')
                status = 'status' if 'status' in (version.get('subresources') or {}) else '-'
                kinds.append(f'kind {group}/{version["name"]} {kind} {spec["scope"]} {status} {root}')
    if not kinds:
        sys.exit('no `apiextensions.k8s.io/v1` CustomResourceDefinition found')
    table = TABLES / f'{args.name}.txt'
    lines = [f'release {args.release}', f'source {args.source}', *kinds, '', *rows, '']
    table.write_bytes('\n'.join(lines).encode())
    print(f'{table}: {len(kinds)} versions of kinds, {table.stat().st_size} bytes')


def read_crds(paths):
    """Yields the `spec` of every CRD, including those in a list from `kubectl get crd -o yaml`."""
    for path in paths:
        files = sorted(file for file in path.rglob('*') if file.suffix in ('.yaml', '.yml', '.json')) if path.is_dir() else [path]
        for file in files:
            try:
                text = file.read_text(encoding='utf-8')
                documents = [json.loads(text)] if file.suffix == '.json' else list(yaml.load_all(text, Loader))
            except (OSError, ValueError, yaml.YAMLError) as error:
                sys.exit(f'{file}: {error}')
            for document in filter(lambda document: isinstance(document, dict), documents):
                for item in document.get('items') or [document]:
                    # A kustomize patch for a CRD has no `names`.
                    if item.get('apiVersion') == 'apiextensions.k8s.io/v1' and 'names' in item.get('spec', {}):
                        yield item['spec']


def add_row(rows, schema, path):
    """Adds the schema and its nested schemas to `rows`, and returns its row number."""
    row = {keyword: schema[keyword] for keyword in KEYWORDS if schema.get(keyword) is not None}
    if row.get('x-kubernetes-list-type') == 'atomic':
        del row['x-kubernetes-list-type']
    if 'enum' in row:
        row['enum'] = row['enum'] + EXTRA_VALUES.get(path, [])
    if schema.get('properties'):
        row['properties'] = {name: add_row(rows, child or {}, f'{path}.{name}') for name, child in sorted(schema['properties'].items())}
    for keyword, child_path in (('items', path), ('additionalProperties', f'{path}.*'), ('not', '')):
        if keyword in schema:
            child = schema[keyword]
            row[keyword] = add_row(rows, child, child_path) if isinstance(child, dict) else child
    for keyword in ('allOf', 'anyOf', 'oneOf'):
        # The type `x-kubernetes-int-or-string` already implies this choice.
        if schema.get(keyword) and schema[keyword] != [{'type': 'integer'}, {'type': 'string'}]:
            row[keyword] = [add_row(rows, child, '') for child in schema[keyword]]
    if target := reference_target(schema, path):
        row['x-refers-to'] = target
    return rows.setdefault(json.dumps(row, separators=(',', ':'), ensure_ascii=False), len(rows))


def reference_target(schema, path):
    """Returns the `GROUP/KIND` that the field refers to, or None."""
    fields = set(schema.get('properties') or ())
    is_name = schema.get('type') == 'string' and 'enum' not in schema
    if not (is_name or 'name' in fields and 'secretName' not in fields) or NOT_REFERENCES.search(path):
        return None
    for target, name_pattern, mapping_pattern in REFERENCES:
        pattern = name_pattern if is_name else mapping_pattern
        if pattern and re.search(f'(?:{pattern})$', path):
            return target
    # A key selector for a credential is a SecretKeySelector.
    if {'key', 'name'} <= fields and re.search(r'(?i)(password|username|token|credentials?|key)(Ref)?$', path):
        return '/Secret'
    return None


if __name__ == '__main__':
    main()
