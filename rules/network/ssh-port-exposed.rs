//! Containers and Services that expose SSH.

use seaworthy_engine::ObjectContext;
use seaworthy_yaml::Node;

/// Programs that serve files or source code over SSH, by a word of their image.
const SERVERS: &[&str] = &[
    "forgejo",
    "gerrit",
    "gitea",
    "gitlab",
    "gogs",
    "sftp",
    "sftpgo",
    "soft-serve",
];

pub(crate) fn check(context: &ObjectContext) {
    let ports: Vec<&str> = context.params.strings("ports").collect();
    let is_ssh = |port: Node| ports.contains(&&*port.text());
    if let Some(workload) = context.as_workload() {
        for container in workload.pod.containers() {
            if serves(&container.node.text_or_empty("image")) {
                continue;
            }
            for port in
                tcp(container.node.get("ports")).filter_map(|port| port.get("containerPort"))
            {
                if is_ssh(port) {
                    let message = format!("container `{}` exposes SSH", container.name());
                    context.report(port, message).container(container);
                }
            }
        }
    }
    let object = context.object;
    if !object.is("", "Service") || serves(&object.name) {
        return;
    }
    for port in tcp(context.node.at("/spec/ports")) {
        let mut numbers = port.each_of(["port", "targetPort"]);
        if let Some(number) = numbers.find(|number| is_ssh(*number)) {
            context.report(number, format!("Service `{}` exposes SSH", object.name));
        }
    }
}

fn serves(name: &str) -> bool {
    SERVERS.iter().any(|server| name.contains(server))
}

fn tcp<'t>(ports: Option<Node<'t>>) -> impl Iterator<Item = Node<'t>> {
    let ports = ports.into_iter().flat_map(Node::items);
    ports.filter(|port| {
        port.get("protocol")
            .is_none_or(|protocol| protocol.text() == "TCP")
    })
}
