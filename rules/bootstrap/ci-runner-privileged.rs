//! Builds in privileged containers.

use seaworthy_base::span::Span;
use seaworthy_base::value::contains;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{ChartRelease, Object, Workload, select_all};
use seaworthy_yaml::Node;

use super::ci;

pub(crate) fn check(context: &SetContext) {
    for (index, object) in context.indexed() {
        match context.workload(index) {
            Some(workload) => check_workload(context, workload),
            None if object.is("", "ConfigMap") => {
                object.root.entries_at("data").for_each(|text| {
                    in_text(context, index, text);
                });
            }
            None if object.is_builtin() => {}
            None => check_resource(context, index, object),
        }
    }
}

fn check_workload(context: &SetContext, workload: Workload) {
    let is_ci = || ci::part(workload.object, Some(workload)).is_some();
    if !workload
        .pod
        .containers()
        .any(|container| container.node.is_true("/securityContext/privileged"))
        || !is_ci()
        || is_sandboxed(workload.pod.spec)
    {
        return;
    }
    for container in workload.pod.containers() {
        let image = container.node.text_at("image");
        let is_rootless = image.is_some_and(|image| image.contains("rootless"));
        let privileged = container.node.at("/securityContext/privileged");
        let privileged = privileged.filter(|node| node.as_bool() == Some(true) && !is_rootless);
        let name = container.name();
        if let Some(node) = privileged {
            context
                .report((workload.index, node), describe_container(&name))
                .container(&name);
        }
    }
}

fn describe_container(name: &str) -> String {
    format!("container `{name}` runs builds in privileged mode")
}

/// Name fragments of sandboxed runtime classes.
const SANDBOXES: &[&str] = &["kata", "gvisor", "runsc", "sysbox", "firecracker"];

fn is_sandboxed(pod: Node) -> bool {
    let class = pod.text_at("runtimeClassName");
    class.is_some_and(|class| SANDBOXES.iter().any(|word| class.contains(word)))
}

/// Tekton's tasks, whose steps are containers: <https://tekton.dev/docs/pipelines/tasks/>.
const STEPS: &[&str] = &[
    "/spec/steps/*/securityContext/privileged",
    "/spec/sidecars/*/securityContext/privileged",
    "/spec/taskSpec/steps/*/securityContext/privileged",
    "/spec/taskSpec/sidecars/*/securityContext/privileged",
    "/spec/tasks/*/taskSpec/steps/*/securityContext/privileged",
    "/spec/pipelineSpec/tasks/*/taskSpec/steps/*/securityContext/privileged",
];

/// Reports custom resources and releases that create a privileged container.
fn check_resource<'t>(context: &SetContext<'_, 't>, index: usize, object: &Object<'t>) {
    let root = object.root;
    let daemon = |mark| {
        let words = format!("{object} gives builds a privileged Docker daemon");
        context.report((index, mark), words).case("daemon")
    };
    if object.is("actions.summerwind.dev", "RunnerDeployment")
        || object.is("actions.summerwind.dev", "RunnerSet")
    {
        let spec = root.at("/spec/template/spec").or_else(|| root.get("spec"));
        let Some(spec) = spec.filter(|spec| !is_sandboxed(*spec)) else {
            return;
        };
        let has = |field: &str| spec.bool_at(field);
        // Enabled by default:
        // <https://github.com/actions/actions-runner-controller/blob/master/docs/using-custom-volumes.md>.
        let mark = match spec.get("dockerEnabled") {
            _ if has("dockerdWithinRunnerContainer") == Some(true) => {
                spec.get("dockerdWithinRunnerContainer").map(Anchor::Value)
            }
            Some(node) => (node.as_bool() == Some(true)).then_some(Anchor::Value(node)),
            None => Some(Anchor::missing(spec, "dockerEnabled")),
        };
        mark.map(daemon);
    } else if object.group() == "tekton.dev" {
        let steps = STEPS.iter().flat_map(|pointer| select_all(root, pointer));
        let privileged = steps.filter(|node| node.as_bool() == Some(true));
        for node in privileged {
            let words = format!("{object} has a privileged build step");
            context.report((index, node), words).case("step");
        }
    } else if let Some(release) = ChartRelease::of(object) {
        match &*release.chart {
            "gha-runner-scale-set" => {
                let mode = release.value("/containerMode/type");
                if let Some(mode) = mode.filter(|mode| mode.text() == "dind") {
                    daemon(Anchor::Value(mode));
                }
            }
            "gitlab-runner" => {
                if let Some(text) = release.value("/runners/config") {
                    in_text(context, index, text);
                }
            }
            _ => check_values(context, index, &release),
        }
    }
}

/// Containers that the values of a release list.
fn check_values<'t>(context: &SetContext<'_, 't>, index: usize, release: &ChartRelease<'t>) {
    for containers in release.controllers() {
        let image = |container: &Node<'t>| container.get("image");
        if !containers.iter().filter_map(image).any(ci::is_ci_image) {
            continue;
        }
        for container in &containers {
            let is_rootless =
                image(container).is_some_and(|image| image.raw().contains("rootless"));
            let privileged = container.at("/securityContext/privileged");
            let privileged = privileged.filter(|it| it.as_bool() == Some(true) && !is_rootless);
            let name = container.key_text().unwrap_or_default();
            if let Some(node) = privileged {
                context
                    .report((index, node), describe_container(&name))
                    .container(&name);
            }
        }
    }
}

/// `privileged = true` under `[runners.kubernetes]` in the configuration of a GitLab runner, or `[[runners]]` with the Docker
/// executor: <https://docs.gitlab.com/runner/configuration/advanced-configuration/>.
fn in_text<'t>(context: &SetContext<'_, 't>, index: usize, node: Node<'t>) -> Option<()> {
    contains!(node.raw(), "privileged").then_some(())?;
    let text = node.text();
    let section = ["[runners.kubernetes]", "[runners.docker]"]
        .iter()
        .find_map(|section| text.find(section).map(|at| at + section.len()))?;
    let mut at = section;
    for line in text.get(section..)?.split_inclusive('\n') {
        let written = line.trim();
        if written.starts_with('[') {
            return None;
        }
        let setting = written.split_once('=');
        let is_it = setting
            .is_some_and(|(key, value)| key.trim() == "privileged" && value.trim() == "true");
        if is_it {
            let start = at + line.find("privileged")?;
            let part = Span::new(start, start + written.len());
            let words = format!("{} configures privileged builds", context.objects[index]);
            let mark = Anchor::within(node, &text, part);
            context.report((index, mark), words).case("gitlab-runner");
            return Some(());
        }
        at += line.len();
    }
    Some(())
}
