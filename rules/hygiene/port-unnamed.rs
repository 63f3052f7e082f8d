//! Ports that are used by number.

use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use crate::reliability::probe::PROBES;

pub(crate) fn check(context: &ObjectContext) {
    if let Some(workload) = context.as_workload() {
        check_containers(context, workload);
    }
    match (context.object.intended_group(), &*context.object.kind) {
        ("", "Service") => check_service(context),
        ("networking.k8s.io", "Ingress") => check_ingress(context),
        _ => {}
    }
}

/// Reports the port number at `node`. `port` is its declaration, if there is one.
fn by_number<'c>(
    context: &'c ObjectContext,
    case: &'static str,
    node: Node,
    port: Option<Node>,
) -> Option<ViolationBuilder<'c>> {
    let is_number = node.text().parse::<u16>().is_ok();
    let message = match port.and_then(|port| port.get("name")) {
        Some(name) => format!(
            "{} refers to port `{}` by number instead of as `{}`",
            context.object,
            node.text(),
            name.text()
        ),
        None if context.params.is_set("strict") => {
            format!(
                "{} refers to port `{}` by number",
                context.object,
                node.text()
            )
        }
        None => return None,
    };
    is_number.then(|| context.report(node, message).case(case))
}

fn check_containers<'t>(context: &ObjectContext<'_, 't>, workload: Workload<'_, 't>) {
    for container in workload.pod.containers() {
        let ports: Vec<_> = container.node.items_at("/ports").collect();
        let is_alone = ports.len() < 2 && !context.params.is_set("strict");
        for port in ports
            .iter()
            .filter(|port| port.get("name").is_none() && !is_alone)
        {
            let Some(number) = port.get("containerPort") else {
                continue;
            };
            let message = format!("port `{}` of {container} has no name", number.text());
            context
                .report(number, message)
                .case("container")
                .container(container);
        }
        for probe in container.node.each_of(PROBES) {
            let port = probe.each_of(["/httpGet/port", "/tcpSocket/port"]).next();
            let Some(node) = port else {
                continue;
            };
            let own = ports.iter().find(|port| has(**port, "containerPort", node));
            let found = by_number(context, "probe", node, own.copied());
            if let Some(found) = found {
                found.container(container);
            }
        }
    }
}

fn has(port: Node, key: &str, number: Node) -> bool {
    port.get(key).is_some_and(|own| own.text() == number.text())
}

fn check_service(context: &ObjectContext) {
    let selected = context.graph().selected_by(context.index);
    for target in context
        .node
        .items_at("/spec/ports")
        .filter_map(|port| port.get("targetPort"))
    {
        let containers = selected.iter().flat_map(|(_, it)| it.pod.containers());
        let mut ports = containers.flat_map(|container| container.node.items_at("/ports"));
        let own = ports.find(|port| has(*port, "containerPort", target));
        by_number(context, "service", target, own);
    }
}

fn check_ingress(context: &ObjectContext) {
    let paths = context
        .node
        .items_at("/spec/rules")
        .flat_map(|rule| rule.items_at("/http/paths"));
    let services = paths.filter_map(|path| path.at("/backend/service"));
    for service in services.take(MAX_COMPARED_EACH) {
        let (Some(name), Some(number)) = (service.get("name"), service.at("/port/number")) else {
            continue;
        };
        let namespace = context.object.namespace.as_deref();
        let text = name.text();
        let named = context
            .graph()
            .named(("", "Service"), namespace, &text)
            .next();
        let port = named.and_then(|(_, service)| {
            service
                .root
                .items_at("/spec/ports")
                .find(|port| has(*port, "port", number))
        });
        by_number(context, "ingress", number, port);
    }
}
