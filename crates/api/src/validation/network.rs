//! Ingresses, network policies and addresses: `pkg/apis/networking/validation`.

use seaworthy_base::value::{Grammar, ip};
use seaworthy_yaml::{Kind, Node, Scalar};

use super::container::number_or_name;
use super::read::{has, is_filled, known, list, map, text};
use super::validator::{Hook, Validator};

/// Returns the validation function for a definition of this group.
pub(super) fn hook(definition: &str) -> Option<Hook> {
    Some(match definition {
        "Ingress" => ingress,
        "IngressSpec" => ingress_spec,
        "IngressRule" => ingress_rule,
        "HTTPIngressPath" => path,
        "IngressBackend" => backend,
        "IngressClassParametersReference" => parameters,
        "NetworkPolicySpec" => policy,
        "NetworkPolicyPort" => policy_port,
        "NetworkPolicyPeer" => peer,
        "IPAddress" => address,
        "ServiceCIDRSpec" => service_networks,
        _ => return None,
    })
}

fn ingress<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let class = root.at("/spec/ingressClassName");
    let Some(metadata) = root.get("metadata") else {
        return;
    };
    let annotation =
        map(metadata, "annotations").find(|(key, _)| key == "kubernetes.io/ingress.class");
    if let (Some(class), Some((_, value))) = (class, annotation)
        && class.text() != value.text()
        && !seaworthy_base::value::placeholder::is_placeholder(&class.text())
    {
        validator.invalid(
            value,
            "must match `ingressClassName` when both are specified",
        );
    }
}

fn ingress_spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let has_default = has(spec, "defaultBackend") || has(spec, "backend");
    if !is_filled(spec, "rules") && !has_default {
        validator.invalid(spec, "either `defaultBackend` or `rules` must be specified");
    }
    for entry in list(spec, "tls") {
        for host in list(entry, "hosts") {
            self::host(validator, host, false);
        }
    }
}

fn ingress_rule<'t>(validator: &mut Validator<'t>, rule: Node<'t>) {
    if let Some(host) = rule.non_empty("host") {
        self::host(validator, host, true);
    }
}

fn host<'t>(validator: &mut Validator<'t>, host: Node<'t>, is_name: bool) {
    let text = host.as_str().unwrap_or_default();
    let grammar = if text.contains('*') {
        Grammar::Wildcard
    } else {
        Grammar::Subdomain
    };
    if is_name && ip::parse(&text).is_some() {
        validator.invalid(host, "must be a DNS name, not an IP address");
    } else if let Some(why) = grammar.fault(&text) {
        validator.invalid(host, why);
    }
}

/// `validateHTTPIngressPath`. In beta versions, the type defaults to `ImplementationSpecific`.
fn path<'t>(validator: &mut Validator<'t>, path: Node<'t>) {
    let Some(kind) = known(path, "pathType") else {
        return;
    };
    let is_stable = text(validator.root, "apiVersion") == "networking.k8s.io/v1";
    if is_stable && !has(path, "pathType") {
        return validator.required(path, "pathType", "pathType must be specified");
    }
    let text = text(path, "path");
    let is_exact = matches!(&*kind, "Exact" | "Prefix");
    if !is_exact && text.is_empty() {
        return;
    }
    if kind.is_empty() {
        if has(path, "pathType") {
            validator.one_of(
                path,
                "pathType",
                &["Exact", "Prefix", "ImplementationSpecific"],
            );
        }
        return;
    }
    let place = path.get("path");
    let mut report = |why: String| match place {
        Some(place) => validator.invalid(place, why),
        None => validator.required(path, "path", why),
    };
    if !text.starts_with('/') {
        report("must be an absolute path".to_owned());
    }
    if !is_exact {
        return;
    }
    for part in ["//", "/./", "/../", "%2f", "%2F"]
        .iter()
        .filter(|part| text.contains(**part))
    {
        report(format!("must not contain '{part}'"));
    }
    for end in ["/..", "/."].iter().filter(|end| text.ends_with(**end)) {
        report(format!("cannot end with '{end}'"));
    }
}

/// `validateIngressBackend`; before `networking.k8s.io/v1` it named a service by other fields.
fn backend<'t>(validator: &mut Validator<'t>, backend: Node<'t>) {
    if has(backend, "serviceName") || has(backend, "servicePort") {
        return;
    }
    let (service, resource) = (backend.get("service"), backend.get("resource"));
    match (service, resource) {
        (Some(_), Some(resource)) => {
            validator.forbidden(resource, "cannot set both resource and service backends")
        }
        (None, None) => validator.invalid(backend, "resource or service backend is required"),
        (None, Some(resource)) => typed_reference(validator, resource),
        (Some(service), None) => self::service(validator, service),
    }
}

fn service<'t>(validator: &mut Validator<'t>, service: Node<'t>) {
    if is_filled(service, "name") {
        validator.grammar(service, "name", Grammar::ServiceLabel);
    } else {
        validator.required(service, "name", "");
    }
    let Some(port) = service.get("port") else {
        validator.required(service, "port", "port name or number is required");
        return;
    };
    match (is_filled(port, "name"), is_filled(port, "number")) {
        (true, true) => validator.forbid(port, "number", "cannot set both port name & port number"),
        (true, false) => validator.grammar(port, "name", Grammar::PortName),
        (false, true) => {
            if let Some(number) = port.get("number") {
                number_or_name(validator, number);
            }
        }
        (false, false) => validator.invalid(port, "port name or number is required"),
    }
}

/// `validateIngressTypedLocalObjectReference`.
fn typed_reference<'t>(validator: &mut Validator<'t>, reference: Node<'t>) {
    if has(reference, "apiGroup") {
        validator.grammar(reference, "apiGroup", Grammar::Subdomain);
    }
    for field in ["kind", "name"] {
        if is_filled(reference, field) {
            validator.grammar(reference, field, Grammar::PathSegment);
        } else {
            validator.required(reference, field, "");
        }
    }
}

fn parameters<'t>(validator: &mut Validator<'t>, parameters: Node<'t>) {
    typed_reference(validator, parameters);
    match &*text(parameters, "scope") {
        "Namespace" => {
            if has(parameters, "namespace") {
                validator.grammar(parameters, "namespace", Grammar::Label);
            } else {
                validator.required(
                    parameters,
                    "namespace",
                    "`parameters.scope` is set to 'Namespace'",
                );
            }
        }
        "Cluster" => validator.forbid(
            parameters,
            "namespace",
            "`parameters.scope` is set to 'Cluster'",
        ),
        _ if has(parameters, "scope") => {
            validator.one_of(parameters, "scope", &["Cluster", "Namespace"])
        }
        // The scope defaults to `Cluster`: `SetDefaults_IngressClass`.
        _ => validator.forbid(
            parameters,
            "namespace",
            "`parameters.scope` is set to 'Cluster'",
        ),
    }
}

fn policy<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    if list(spec, "policyTypes").count() > 2
        && let Some(types) = spec.get("policyTypes")
    {
        validator.invalid(types, "may not specify more than two policyTypes");
    }
    let rules = [("ingress", "from"), ("egress", "to")].into_iter();
    for peer in
        rules.flat_map(|(rules, peers)| list(spec, rules).flat_map(move |rule| list(rule, peers)))
    {
        if peer.is_null() {
            validator.invalid(peer, "must specify a peer");
        }
    }
}

fn policy_port<'t>(validator: &mut Validator<'t>, port: Node<'t>) {
    let end = port.get("endPort");
    let Some(first) = port.get("port") else {
        if let Some(end) = end {
            validator.forbidden(end, "may not be specified when `port` is not specified");
        }
        return;
    };
    number_or_name(validator, first);
    let Some(end) = end else {
        return;
    };
    match first.scalar() {
        Scalar::Int(number) if end.as_i64().is_some_and(|end| end < number) => {
            validator.invalid(end, "must be greater than or equal to `port`")
        }
        Scalar::Int(_) => number_or_name(validator, end),
        _ => validator.forbidden(end, "may not be specified when `port` is non-numeric"),
    }
}

fn peer<'t>(validator: &mut Validator<'t>, peer: Node<'t>) {
    let block = peer.get("ipBlock");
    let selects = has(peer, "podSelector") || has(peer, "namespaceSelector");
    if block.is_none() && !selects {
        validator.invalid(peer, "must specify a peer");
    }
    let Some(block) = block else {
        return;
    };
    if selects {
        validator.forbidden(block, "may not specify both ipBlock and another peer");
    }
    let Some(network) = ip::parse_network(&text(block, "cidr")) else {
        return;
    };
    for except in list(block, "except") {
        match ip::parse_network(&except.text()) {
            None => validator.invalid(
                except,
                "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)",
            ),
            Some((address, length)) if !ip::contains(network, address) || network.1 >= length => {
                validator.invalid(except, "must be a strict subset of `cidr`");
            }
            Some(_) => {}
        }
    }
}

fn address<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let metadata = root.get("metadata");
    let named = |field: &str| metadata.and_then(|metadata| metadata.get(field));
    let Some(name) = named("name").or_else(|| named("generateName")) else {
        return;
    };
    let text = name.text();
    validator.topic = super::ErrorTopic::Name;
    match ip::parse(&text) {
        None => validator.invalid(
            name,
            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",
        ),
        Some(address) if address.to_string() != *text => {
            validator.invalid(name, format!("must be in canonical form (\"{address}\")"))
        }
        Some(_) => {}
    }
    validator.topic = super::ErrorTopic::Field;
}

fn service_networks<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let networks: Vec<_> = list(spec, "cidrs").collect();
    for network in &networks {
        let text = network.text();
        match ip::parse_network(&text) {
            None => validator.invalid(
                *network,
                "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)",
            ),
            Some((address, length)) if format!("{address}/{length}") != *text => {
                validator.invalid(*network, "must be in canonical form")
            }
            Some(network_of) if ip::first_of(network_of) != network_of.0 => {
                validator.invalid(*network, "must not have bits set beyond the prefix length");
            }
            Some(_) => {}
        }
    }
    let families: Vec<_> = networks
        .iter()
        .filter_map(|network| ip::parse_network(&network.text()))
        .map(|(address, _)| address.is_ipv4())
        .collect();
    if families.len() == 2
        && families.first() == families.last()
        && let Some(listed) = spec
            .get("cidrs")
            .filter(|listed| listed.kind() == Kind::Sequence)
    {
        validator.invalid(listed, "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64");
    }
}
