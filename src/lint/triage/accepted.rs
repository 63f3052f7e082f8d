//! Recognises warnings that are true, but that the maintainers of a repository would not act on.

use super::{Evidence, has_word, is_listed};
use crate::manifest::graph::Axis;
use crate::manifest::{Object, Workload};
use crate::render::ancestors;
use crate::source::{ProjectFiles, ScriptUse};
use crate::value::path::base_name;

impl<'t> Evidence<'_, 't> {
    /// Whether the files show that a warning is intended or harmless.
    pub(in crate::lint) fn is_accepted(&self) -> bool {
        let case = self.violation.case.as_deref().unwrap_or(&self.rule.id);
        let chart = self
            .part
            .and_then(|part| part.unit.rendering.chart.as_ref());

        let is_overridden = self
            .part
            .and_then(|part| part.unit.rendering.directory.as_ref())
            .is_some_and(|chart| self.triage.overridden.contains(chart));
        // `ci/` values switch features on without configuring them, and users set their own passwords, tags and probes.
        let is_stand_in = chart.is_some_and(|chart| {
            chart.is_authors
                && ((chart.values_file.is_some()
                    || is_overridden && self.violation.container.is_none())
                    && self.object.is_some()
                    || self.is_of("backup env-var-expansion-undefined secrets")
                    || self.is_of("image-tag-mutable") && self.path.ends_with("values.yaml")
                    || self.is_of("probe-missing readiness-probe-missing")
                        && self.file.offers_probe)
        });
        self.rule
            .file
            .review_only
            .iter()
            .any(|listed| listed == case)
            || is_stand_in
            || self.is_in_foreign_chart()
            || self.is_skeleton()
            || self.is_shelved()
            || self.is_commented_out()
            || self.is_not_deployed()
            || self.is_for_local_cluster()
            || self.triage.is_scripted(ScriptUse::Develops, self.path)
            || self.is_harmless_here(case)
            || self.is_explained()
            || self.is_about_tool()
            || self
                .workload()
                .is_some_and(|workload| self.is_about_helper(workload))
            || self.is_scaffold()
            || self
                .workload()
                .is_some_and(|workload| workload.object.root.has_text("/spec/replicas", "0"))
                && self.is_of("images reliability resources")
            || self.is_unlisted()
            || self.part.is_none()
                && self
                    .object
                    .is_some_and(|object| object.is_live() && object.root.is_filled("status"))
                && !self.is_of("secrets")
            || self.needs_access()
            || self.file.is_copy && chart.is_none() && !self.is_of(NEEDS_UPGRADE)
            || self.is_of("acme-staging-issuer backup ceph monitoring")
                && has_word(self.path, "ci ephemeral preview restore stage staging")
    }

    /// Whether the surroundings remove the risk that this rule warns about.
    fn is_harmless_here(&self, case: &str) -> bool {
        let habits = || self.triage.habits(self.rendered.project);
        match &*self.rule.id {
            "database-backup-missing" | "volume-backup-missing" => self.file.discusses_backups,
            "host-path-volume" | "persistent-volume-host-path" => {
                is_listed(base_name(self.marked()), "cache log logs scratch")
                    || habits().has_one_node
                    || self.workload().is_some_and(chooses_nodes)
            }
            // Its own scrape configuration needs the permission.
            "rbac-node-proxy-granted" => self.file.uses_node_proxy,
            // A post-renderer gets its resources from Helm.
            "kustomize-patch-unmatched" => ancestors(self.path)
                .take(3)
                .any(|directory| self.triage.charts.contains(directory)),
            "monitoring-storage-ephemeral" => self.file.has_short_retention,
            "topology-spread-invalid" => self
                .workload()
                .is_some_and(|workload| self.has_one_pod(workload)),
            // If Flux or Argo CD depends on this server, `gitops-source-in-cluster` reports it.
            "forge-in-cluster" => self.rendered.has_releases,
            "rwo-volume-rolling-update" => case == "hangs" && habits().has_local_storage,
            _ => self.is_of("resources") && has_word(self.path, "qa sandbox"),
        }
    }

    fn has_one_pod(&self, workload: Workload<'_, 't>) -> bool {
        workload
            .object
            .root
            .text_at("/spec/replicas")
            .is_none_or(|count| count == "1")
            && self.set.graph().autoscalers_of(workload).next().is_none()
    }

    /// Whether it is in a chart that is deprecated, or that another project maintains.
    fn is_in_foreign_chart(&self) -> bool {
        let is_copy = |directory: &str| {
            let parent = directory
                .rsplit_once("charts/")
                .map(|(parent, _)| parent.trim_end_matches('/'));

            (self.rendered.has_releases
                || has_word(directory, "external mirror mirrors vendor vendored")
                || parent.is_some_and(|parent| self.triage.charts.contains(parent)))
                && self.triage.foreign.contains(directory)
        };
        self.part.is_some_and(|part| part.unit.owner.is_none())
            && ancestors(self.path)
                .any(|directory| self.triage.unmaintained.contains(directory) || is_copy(directory))
    }

    /// Whether the manifests are next to the configuration of a kind cluster, and nothing else deploys them.
    fn is_for_local_cluster(&self) -> bool {
        let has_kind = |directory: &str| {
            ["kind-cluster", "kind-config"].iter().any(|name| {
                self.rendered
                    .project
                    .read(&format!("{directory}/{name}.yaml"))
                    .is_ok()
            })
        };
        self.part.is_none_or(|part| {
            part.unit.owner.is_none() && !part.starts_at_chart && !part.file.contains("prod")
        }) && !self.path.contains("prod")
            && ancestors(self.path)
                .skip(1)
                .any(|directory| !directory.is_empty() && has_kind(directory))
    }

    /// Whether its directory is for experiments, exports, scripts or retired files, and neither Flux nor Argo CD deploys it.
    fn is_shelved(&self) -> bool {
        let mut directories = self.path.rsplit('/').skip(1);
        self.part.is_none_or(|part| part.unit.owner.is_none())
            && !self.is_of("secrets")
            && directories.any(|name| is_listed(name.trim_start_matches('_'), SHELVES))
    }

    /// Whether a kustomization further up has `# - app`, where `app` contains the file that deploys the object.
    fn is_commented_out(&self) -> bool {
        let file = self
            .part
            .map_or(self.path, |part| self.triage.relative(&part.file));
        let disabled = self.triage.disabled(self.rendered.project);
        self.part.is_none_or(|part| part.unit.parent.is_none())
            && !self.is_of("secrets")
            && ancestors(file).any(|path| disabled.contains(path))
    }

    /// Whether Flux or Argo CD deploys much of the repository, but not this object.
    pub(super) fn is_not_deployed(&self) -> bool {
        self.rendered.is_gitops
            && self.set.appliers.is_empty()
            && self.object.is_some()
            && !self.is_of("bootstrap control-plane")
            && self
                .part
                .is_none_or(|part| part.unit.owner.is_none() && !part.starts_at_chart)
    }

    /// Whether it is about the permissions of a program that manages the cluster.
    fn needs_access(&self) -> bool {
        let names = [self.path, self.object.map_or("", |object| &object.name)];
        // The guides of dashboards create such an account to log in with.
        let is_login = names[1] == "admin-user"
            || has_word(names[1], "admin") && has_word(self.path, "dashboard headlamp");
        self.is_of("rbac")
            && !self.is_of("rbac-rule-ineffective")
            && (is_login || names.iter().any(|name| has_word(name, PRIVILEGED_TOOLS)))
    }

    /// Whether a sentence stands next to the setting. In the values of a chart, every setting has one.
    fn is_explained(&self) -> bool {
        let is_trade_off = self.violation.missing.is_none()
            && self.is_of(TRADE_OFFS)
            && !self.is_of(NEEDS_UPGRADE)
            && !self.path.ends_with("values.yaml");
        self.comments()
            .any(|comment| is_trade_off && is_sentence(comment) || has_word(comment, REASONS))
    }

    /// Whether the object is for debugging or for trying something out.
    fn is_about_tool(&self) -> bool {
        let is_tool = |object: &Object| {
            object.is("", "Pod") && !self.is_of("control-plane")
                || has_word(&object.name, TOOL_NAMES)
        };
        self.object.is_some_and(is_tool)
            || has_word(self.path, TOOL_NAMES)
            || self.path.ends_with("-values.yaml") && has_word(self.path, "ci")
            || self
                .workload()
                .is_some_and(|workload| workload.is_helm_test())
    }

    /// Whether it is in the project of an operator, in a file that its users do not install as it is.
    fn is_scaffold(&self) -> bool {
        self.is_generated_by_kubebuilder()
            && (!self.triage.charts.is_empty()
                || self.is_of("deprecation image-tag-mutable kustomize"))
            || self.path.ends_with(".clusterserviceversion.yaml")
            || ["deploy/cr.", "deploy/cr-"]
                .iter()
                .any(|sample| self.path.starts_with(sample))
    }

    /// Whether it asks to tune a short job, an autoscaled workload, or a container that only assists the main one.
    fn is_about_helper(&self, workload: Workload<'_, 't>) -> bool {
        let name = self.violation.container.as_deref();
        let mut containers = workload.pod.containers().take(64).enumerate();
        let Some((index, container)) = containers.find(|(_, it)| Some(&*it.name()) == name) else {
            return false;
        };
        let mut command = container
            .node
            .items_at("command")
            .chain(container.node.items_at("args"))
            .take(4);
        let is_idle = command.any(|word| {
            ["infinity", "-f /dev/null"].iter().any(|end| {
                word.raw()
                    .trim_end_matches(['"', '\'', ' ', '\n'])
                    .ends_with(end)
            })
        });
        let image = container.node.text_or_empty("image");
        let name = image
            .rsplit('/')
            .next()
            .and_then(|name| name.split([':', '@']).next())
            .unwrap_or_default();
        let is_shell = is_listed(name, SHELL_IMAGES);
        // An operator completes the pod template of its custom resource.
        let is_partial = !workload.object.is_builtin()
            && !is_listed(&workload.object.kind, "DeploymentConfig Rollout Service");
        match &*self.rule.id {
            _ if is_idle && self.is_of("images monitoring reliability resources") => true,
            _ if is_partial && self.is_of("reliability resources") => true,
            "cpu-request-missing" | "memory-request-missing" | "memory-limit-missing" => {
                let is_sidecar =
                    index > 0 && workload.pod.spec.is_filled("/containers/0/resources");
                // A team that requests memory has probably omitted the rest on purpose.
                let is_policy = container.node.at("/resources/requests/memory").is_some();
                let mut scalers = self
                    .set
                    .graph()
                    .autoscalers_of(workload)
                    .filter(|scaler| scaler.axis == Axis::Vertical);
                let is_sized = scalers.any(|scaler| {
                    !scaler
                        .object
                        .root
                        .has_text("/spec/updatePolicy/updateMode", "Off")
                });
                !workload.is_long_running()
                    || container.name() == "pause"
                    || container.node.is_true("tty")
                    || is_shell
                    || is_sidecar
                    || is_policy
                    || is_sized
            }
            "probe-missing" | "readiness-probe-missing" => {
                index > 0
                    || workload.object.kind == "DaemonSet"
                    || container.node.is_filled("startupProbe")
                    || has_word(&workload.object.name, WORKERS)
                    || has_word(&workload.object.name, "memcached redis valkey")
                        && workload
                            .pod
                            .volumes()
                            .all(|volume| volume.get("persistentVolumeClaim").is_none())
                        && workload.object.kind == "Deployment"
            }
            "image-tag-mutable" => {
                let follows_own_builds = self.triage.is_mentioned_in(&image)
                    && (container.node.has_text("imagePullPolicy", "Always")
                        || has_word(self.path, "stage staging"));
                // The release pipeline sets the `appVersion` in `Chart.yaml`.
                is_shell
                    || container.node.has_text("imagePullPolicy", "Never")
                    || image.starts_with("localhost/")
                    || self.path.ends_with("Chart.yaml")
                    || workload.runs_once()
                    || self.triage.is_updated(self.rendered.project, name)
                    || self.is_updated_by_argo()
                    || follows_own_builds
                    || self.triage.sets_images
                        && self.triage.is_mentioned_in(&image)
                        && self.part.is_none_or(|part| part.unit.owner.is_none())
            }
            _ => false,
        }
    }

    /// Whether Argo CD Image Updater sets the tags of the Application.
    fn is_updated_by_argo(&self) -> bool {
        let owner = self.part.and_then(|part| part.unit.owner.as_ref()?.root());
        owner.is_some_and(|owner| {
            owner.is_filled("/metadata/annotations/argocd-image-updater.argoproj.io~1image-list")
        })
    }

    fn workload(&self) -> Option<Workload<'_, 't>> {
        self.set.workload(self.violation.object?)
    }
}

pub(super) fn discusses_backups(text: &str) -> bool {
    let mut comments = text.lines().filter_map(|line| line.split_once("# "));
    comments.any(|(_, comment)| {
        is_sentence(comment)
            && has_word(
                comment,
                "backed backup backups disposable reproducible volsync",
            )
    })
}

fn is_sentence(comment: &str) -> bool {
    comment.split_whitespace().count() >= 4 && !has_word(comment, NOT_REASONS)
}

/// Whether the author has chosen nodes by a label of their own.
fn chooses_nodes(workload: Workload) -> bool {
    let mut labels = workload
        .pod
        .spec
        .entries_at("nodeSelector")
        .filter_map(|label| label.key_text());
    labels.any(|label| !label.contains('/') && !label.contains("pool"))
}

/// The rules that are resolved by taking a newer release.
const NEEDS_UPGRADE: &str =
    "api-version-removed component-retired image-registry-retired kubernetes-version-unsupported";

/// The groups whose findings can have a good reason.
const TRADE_OFFS: &str =
    "backup bootstrap images network rbac registry reliability resources security storage";

/// Words of comments that admit a problem, or that are meant for a program.
const NOT_REASONS: &str = "fixme renovate seaworthy todo";

/// Words of comments that accept a problem.
const REASONS: &str =
    "deliberate deliberately disposable dummy ignores intentional intentionally throwaway";

/// Words in the names of workloads that fetch their work, so that no request waits for them.
const WORKERS: &str = "agent agents async bot celery collector consumer controller exporter operator queue runner scheduler sidekiq worker workers";

/// Words in the names of programs that need broad access for their work.
const PRIVILEGED_TOOLS: &str = "agent applier argo argocd authproxy backup bootstrap controller crossplane deployer flux install installer janitor operator provider runner upgrade velero";

const TOOL_NAMES: &str = "benchmark busybox debug demo devcontainer dnsutils dummy e2e echo echoserver example guestbook hello helloworld httpbin iperf iperf3 loadtest \
    mailhog mailpit mock netshoot podinfo sample sim simulator smoke test testing tests toolbox whoami wip";

/// Names of directories whose files are not part of what runs.
const SHELVES: &str = "experiment experimental experiments exports inactive legacy old scripts";

/// Images that only provide a shell and basic commands, which hardly change.
const SHELL_IMAGES: &str = "alpine bash busybox curl pause ubi ubi-minimal";
