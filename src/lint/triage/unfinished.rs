//! Recognises text that a user or script completes before it reaches a cluster. Its errors cannot be proved.
//!
//! A hidden error costs more than a false one, so every case needs a sign that an everyday mistake does not have.

use super::{Evidence, has_word, is_listed};
use crate::lint::rendered::Part;
use crate::manifest::Object;
use crate::render::BUILD_FAILED;
use crate::source::ScriptUse;
use crate::value::{path, placeholder};

impl Evidence<'_, '_> {
    /// Whether the marked text evidently does not reach a cluster as it is written.
    pub(in crate::lint) fn is_not_applied(&self) -> bool {
        match self.part {
            _ if self.is_stand_in() => true,
            _ if self.is_of("build-failed helm") && self.is_skeleton() => true,
            _ if self.is_of("gitops-dependency-broken")
                && self.is_named_template()
                && self
                    .part
                    .is_some_and(|part| part.unit.parent.is_none() && !part.starts_at_chart) =>
            {
                true
            }
            // Samples are alternatives, even if one kustomization collects them.
            _ if self.is_of("resource-duplicate") && self.purpose.is_sample => true,
            Some(part) if part.starts_at_chart => self.awaits_values(part),
            Some(part) if part.unit.owner.is_some() => {
                // `flux-variable-undefined` reports the cause, which is less certain than an error.
                let is_variable = self.line().contains("${")
                    && self
                        .violation
                        .missing
                        .as_deref()
                        .is_some_and(|field| self.whole_line().trim_start().starts_with(field));
                self.is_gap()
                    && (self.violation.missing.is_some() || self.is_empty())
                    && (is_variable || self.is_merged())
            }
            Some(part) if *self.rule.id == *BUILD_FAILED => self.awaits_files(part),
            Some(part) => {
                self.is_placeholder()
                    || part.unit.rendering.is_partial && self.is_gap()
                    || self.is_base_marker(part)
                    || self.violation.missing.is_some()
                        && self.is_gap()
                        && (has_word(&part.file, "common components shared")
                            || self.awaits_namespace())
            }
            None if self.is_in_form() => true,
            // The API server has accepted an object that was exported from it.
            None if self.is_of("object-invalid")
                && self.object.is_some_and(|object| {
                    object.is_controlled() && (object.is_live() || object.root.is_filled("status"))
                }) =>
            {
                true
            }
            None if self.rule.id.starts_with("yaml-") => {
                self.file.is_foreign
                    || self.has_variable()
                    || self.file.is_template && !self.set.is_unbuilt
            }
            // An overlay adds the volumes and settings of a component.
            None if self.set.is_unbuilt
                && self.is_of("database-storage-ephemeral database-volume-misses-data-dir") =>
            {
                self.violation.case.as_deref() != Some("hidden")
            }

            // Samples in one directory are alternatives.
            None if self.is_of("network references resources") => {
                self.purpose.is_sample && !self.violation.labels.is_empty()
            }
            None => {
                self.is_placeholder()
                    || self.is_fragment()
                    || self.awaits_namespace()
                    || self.is_gap() && self.is_sketch()
            }
        }
    }

    /// Whether server-side apply merges a partial manifest into an object that the cluster or an operator has created.
    fn is_merged(&self) -> bool {
        let name = path::base_name(self.path);
        let is_resource = || {
            self.sibling("kustomization.yaml").is_some_and(|bytes| {
                let text = String::from_utf8_lossy(&bytes[..bytes.len().min(MAX_KUSTOMIZATION)]);
                !text.contains("patchesStrategicMerge")
                    && text
                        .lines()
                        .any(|line| line.trim_matches([' ', '-', '.', '/']) == name)
            })
        };
        let is_partial = |object: &Object| {
            // <https://fluxcd.io/flux/components/kustomize/kustomizations/#kustomizetoolkitfluxcdiossa>
            let mode = object.annotation("kustomize.toolkit.fluxcd.io/ssa");
            mode.is_some_and(|mode| mode.eq_ignore_ascii_case("merge"))
                || object.is("", "PersistentVolumeClaim") && has_only_metadata(object)
                || object.namespace.as_deref() == Some("kube-system") && self.is_fragment()
        };
        self.object.is_some_and(is_partial) || has_word(name, "patch ssa") && is_resource()
    }

    /// Whether the object, its CRD or the marked path only stands for a real one.
    fn is_stand_in(&self) -> bool {
        let is_stub_crd = |object| {
            (self.violation.message.ends_with("has no field `spec`")
                || Object::is(object, "template.openshift.io", "Template")
                    && self.is_of("field-unknown"))
                && self.set.has_crd(object)
        };
        // `oc process`, Backstage, Grafana and kpt read these kinds from files.
        let is_never_stored = |object: &Object| {
            object.kind == "Template"
                || [".grafana.app", "backstage.io", "kpt.dev"]
                    .iter()
                    .any(|end| object.group().ends_with(end))
        };
        self.file.is_stub && self.is_of("schema")
            || self.is_gap()
                && self
                    .object
                    .is_some_and(|object| object.kind == "ClusterServiceVersion")
            || self
                .marked()
                .trim_start_matches("./")
                .starts_with("path/to/")
            || self.object.is_some_and(|object| {
                is_stub_crd(object)
                    || self.is_of("resource-name-invalid") && is_never_stored(object)
            })
    }

    /// Whether a kustomization is not built alone, or lacks a file that is made just before the build.
    fn awaits_files(&self, part: &Part) -> bool {
        let missing = self
            .violation
            .message
            .strip_suffix("` does not exist")
            .map(|path| path.trim_start_matches('`'));
        let is_made = |path: &str| {
            let name = path::base_name(path);
            let is_manifest = name.ends_with(".yaml") || name.ends_with(".yml");
            !is_manifest
                && name.contains('.')
                && has_word(name, "credentials crt env key pem secret secrets")
                || is_listed(
                    name,
                    "all.yaml flux-system generated.yaml manifest.yaml manifests.yaml rendered.yaml secret.yaml secrets.yaml",
                )
                || name.ends_with(".clusterserviceversion.yaml")
                || self.has_template(self.marked())
                || self.triage.is_scripted(ScriptUse::Creates, path)
        };
        match missing {
            Some(path) => is_made(path),
            None => {
                part.unit.rendering.is_partial
                    || self
                        .violation
                        .message
                        .ends_with("has no `kustomization.yaml`")
                        && self.has_template(&format!("{}/kustomization.yaml", self.marked()))
                    || self.is_generated_by_kubebuilder() && !self.path.contains("config/default/")
            }
        }
    }

    /// Whether there is a file such as `web.yaml.example` or `templates/web.tpl.yaml` for `web.yaml`.
    fn has_template(&self, file: &str) -> bool {
        let (stem, extension) = file.rsplit_once('.').unwrap_or((file, ""));
        let mut names = ["example", "in", "j2", "template", "tmpl", "tpl"]
            .iter()
            .flat_map(|word| {
                [
                    format!("{file}.{word}"),
                    format!("{stem}.{word}.{extension}"),
                ]
            });
        names.any(|name| {
            self.sibling(&name)
                .or_else(|| self.sibling(&format!("templates/{name}")))
                .is_some()
        })
    }

    /// Whether a file shows by its place or its use that it is not applied as it is.
    fn is_sketch(&self) -> bool {
        self.purpose.is_sample
            || self.is_named_template()
            || self.file.is_template
            || self.object.is_some_and(is_hollow)
            || self.set.is_unbuilt && self.violation.missing.is_some()
            || self.is_unlisted()
            || has_word(self.path, "patch patches reference tasks")
            || self.triage.is_scripted(ScriptUse::Completes, self.path)
    }

    /// Whether only a namespace is missing, which Flux or Argo CD sets once it deploys the object.
    fn awaits_namespace(&self) -> bool {
        self.violation.missing.as_deref() == Some("namespace") && self.is_not_deployed()
    }

    fn is_named_template(&self) -> bool {
        self.purpose.is_template || has_word(path::base_name(self.path), "template tmpl")
    }

    /// Whether a base has a name in capitals, which its overlays replace.
    fn is_base_marker(&self, part: &Part) -> bool {
        self.is_of(ABOUT_VALUES)
            && self.violation.message.starts_with("`metadata.")
            && has_word(&part.file, "base")
            && self.marked().bytes().all(|byte| byte.is_ascii_uppercase())
    }

    /// Whether filling in a value would resolve the violation. A misspelled field or a wrong type stays wrong.
    pub(super) fn is_gap(&self) -> bool {
        self.is_of(ABOUT_VALUES)
            && (self.violation.missing.is_some()
                || !self.is_of("schema-violated")
                || self.is_empty()
                || self.violation.message.ends_with("base64"))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.marked().is_empty()
            || ["has no value", "must not be empty"]
                .iter()
                .any(|words| self.violation.message.contains(words))
    }

    /// Whether the marked value, or a comment next to it, asks to be replaced.
    pub(super) fn is_placeholder(&self) -> bool {
        let value = Some(self.marked()).filter(|value| {
            self.violation.missing.is_none() && value.len() < 200 && !value.contains("{{")
        });
        let is_note = |value: &str| {
            let is_variable = value.split(['-', '.', '/', ':', '|']).any(|word| {
                word.starts_with('$') || matches!(word, "APP" | "ENV" | "IMAGE" | "NAME")
            });
            is_variable
                || value.contains('<') && value.contains('>')
                || value.contains("[%")
                || value.contains("__")
                || value.starts_with('_') && value.ends_with('_')
                || value.starts_with("xxx")
                || has_word(value, NOTES)
                || placeholder::is_blank(value)
        };
        let is_request = |comment: &str| {
            comment.contains("kpt-set:")
                || comment.contains("<your")
                || self.is_gap() && has_word(comment, "fill insert replace supply")
        };
        self.is_of(ABOUT_VALUES) && (value.is_some_and(is_note) || self.comments().any(is_request))
    }

    /// Whether a required field is missing in an object that only sets annotations, or in a workload without selector and images.
    fn is_fragment(&self) -> bool {
        let is_partial = |object: &Object| {
            let has = |pointer| object.root.at(pointer).is_some();
            has_only_metadata(object) && has("/metadata/annotations")
                || object.group() == "apps"
                    && has("/spec")
                    && !has("/spec/selector")
                    && !has("/spec/template/spec/containers/0/image")
        };
        self.is_gap() && self.violation.missing.is_some() && self.object.is_some_and(is_partial)
    }
}

/// Whether a workload has an empty selector and an empty image, which the code of an operator sets.
fn is_hollow(object: &Object) -> bool {
    !object.root.is_filled("/spec/selector")
        && object.group() == "apps"
        && object
            .root
            .has_text("/spec/template/spec/containers/0/image", "")
}

fn has_only_metadata(object: &Object) -> bool {
    object.root.len() == 3
        && object
            .root
            .get("metadata")
            .is_some_and(|metadata| metadata.has_any(&["annotations", "labels"]))
}

/// How many bytes of a kustomization are searched for each finding.
const MAX_KUSTOMIZATION: usize = 8192;

/// The rules that a manifest violates until it is filled in.
const ABOUT_VALUES: &str = "image-missing image-reference-invalid label-invalid object-invalid resource-name-invalid schema-violated \
    volume-mount-invalid volume-source-missing";

/// Words of values that ask to be replaced.
const NOTES: &str =
    "base64 changeme encoded here kustomize placeholder replace replaced replaceme todo your";
