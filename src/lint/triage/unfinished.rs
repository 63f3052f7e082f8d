//! Recognises text that a user or script completes before it reaches a cluster. Its errors cannot be proved.
//!
//! A hidden error costs more than a false one, so every case needs a sign that an everyday mistake does not have.

use super::{Evidence, has_word, is_listed, rest_of_line};
use crate::lint::rendered::Part;
use crate::manifest::Object;
use crate::render::{BUILD_FAILED, RENDER_FAILED};
use crate::source::ScriptUse;
use crate::value::{path, placeholder};

impl Evidence<'_, '_> {
    /// Whether the marked text evidently does not reach a cluster as it is written.
    pub(in crate::lint) fn is_not_applied(&self) -> bool {
        let is_kubernetes_own =
            |object: &Object| object.namespace.as_deref() == Some("kube-system");
        // <https://fluxcd.io/flux/components/kustomize/kustomizations/#kustomizetoolkitfluxcdiossa>
        let is_merged = |object: &Object| {
            object
                .annotation("kustomize.toolkit.fluxcd.io/ssa")
                .is_some_and(|mode| mode.eq_ignore_ascii_case("merge"))
        };
        match self.part {
            _ if self.is_stand_in() => true,
            _ if self.is_of("build-failed helm") && self.is_skeleton() => true,

            Some(part) if part.starts_at_chart => self.awaits_values(part),
            // The cluster comes with these workloads, so a partial manifest is merged into them.
            Some(part) if part.unit.owner.is_some() => {
                self.is_fragment() && self.object.is_some_and(is_kubernetes_own)
                    || self.is_gap()
                        && self.violation.missing.is_some()
                        && self.object.is_some_and(is_merged)
            }
            Some(part) if *self.rule.id == *BUILD_FAILED => self.awaits_files(part),
            Some(part) => {
                self.is_placeholder()
                    || self.violation.missing.is_some()
                        && self.is_gap()
                        && has_word(&part.file, "common components shared")
            }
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
            // Samples in one directory are alternatives.
            None if self.is_of("network references resources") => {
                self.purpose.is_sample && !self.violation.labels.is_empty()
            }
            None => {
                self.is_placeholder() || self.is_fragment() || self.is_gap() && self.is_sketch()
            }
        }
    }

    /// Whether the object, its CRD or the marked path only stands for a real one.
    fn is_stand_in(&self) -> bool {
        let is_stub_crd = |object| {
            (self.violation.message.ends_with("has no field `spec`")
                || Object::is(object, "template.openshift.io", "Template")
                    && self.is_of("field-unknown"))
                && self.set.has_crd(object)
        };
        // `oc process`, Backstage and Grafana read these kinds from files.
        let is_never_stored = |object: &Object| {
            object.kind == "Template"
                || [".grafana.app", "backstage.io"]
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

    /// Whether a chart lacks something that the values of its users or of its parent provide.
    fn awaits_values(&self, part: &Part) -> bool {
        let chart = part.unit.rendering.directory.as_deref().unwrap_or_default();
        let is_overridden = self.triage.overridden.contains(chart);
        let says = |words| self.violation.message.contains(words);
        match &*self.rule.id {
            RENDER_FAILED => {
                let mut values = self
                    .whole_line()
                    .split([' ', '(', ')', '{', '}', '|'])
                    .filter_map(|word| word.split_once(".Values."));
                says("is not set")
                    && (is_overridden
                        || self.rendered.has_releases
                        || values
                            .any(|(_, path)| self.triage.sets_value(self.rendered.project, path)))
                    || is_overridden && says("template") && says("not defined")
            }
            "hpa-metric-request-missing" | "hpa-range-empty" => true,
            "gitops-dependency-broken" => self.is_filled_by_action(),
            // The result depends on the values, or on the name of the release.
            "schema-violated" | "selector-labels-mismatched"
                if is_overridden && self.whole_line().contains("{{") =>
            {
                true
            }
            // The namespace of the release is only assumed.
            "resource-duplicate" => {
                self.object
                    .is_some_and(|object| object.namespace.as_deref() == Some("default"))
                    && part.unit.owner.is_none()
                    && self.rendered.has_releases
            }
            _ if is_overridden
                && self.path.ends_with("values.yaml")
                && self.is_of("chart-default-credential images registry storage") =>
            {
                true
            }
            _ => {
                self.is_placeholder()
                    || self.is_default_to_replace()
                    || self.is_gap() && self.is_filled_by_action()
            }
        }
    }

    /// Whether an invalid default of a chart is a note such as `yourSecretName` or `Set the tag`.
    fn is_default_to_replace(&self) -> bool {
        let is_note = |value: &str| {
            let is_example = |start| {
                value
                    .strip_prefix(start)
                    .is_some_and(|rest| rest.starts_with(char::is_uppercase))
            };
            value.contains("__")
                || value.starts_with(char::is_uppercase) && value.split(' ').count() > 2
                || ["my", "some", "your"].into_iter().any(is_example)
        };
        // An image consists of several values, of which only one is marked.
        let image = self
            .violation
            .message
            .split('`')
            .nth(1)
            .filter(|_| self.is_of("image-reference-invalid"));
        self.rule.id.ends_with("-invalid")
            && self.violation.missing.is_none()
            && !self.path.contains("templates/")
            && is_note(image.unwrap_or(self.marked()))
    }

    /// Whether the marked line has a variable such as `{{NAMESPACE}}`, which only a script can replace.
    fn has_variable(&self) -> bool {
        let mut names = self
            .line()
            .split(['{', '}'])
            .map(str::trim)
            .filter(|name| name.len() > 2);
        self.line().contains("}}")
            && names.any(|name| {
                name.bytes()
                    .all(|byte| byte.is_ascii_uppercase() || byte == b'_')
            })
    }

    /// The line that the marked text starts in.
    fn whole_line(&self) -> &str {
        let start = self.violation.location.span.start as usize;
        let mut before = self
            .text
            .as_bytes()
            .get(..start)
            .unwrap_or_default()
            .iter()
            .rev()
            .take(super::REACH);
        rest_of_line(
            self.text,
            start - before.position(|byte| *byte == b'\n').unwrap_or_default(),
        )
    }

    /// The line from the marked text on.
    fn line(&self) -> &str {
        rest_of_line(self.text, self.violation.location.span.start as usize)
    }

    /// Whether an empty or incomplete field gets its content from an action in the marked line, or from one that starts the next.
    fn is_filled_by_action(&self) -> bool {
        let start = self.violation.location.span.start as usize;
        let line = self.line();
        let next = rest_of_line(self.text, start + line.len() + 1);
        let is_block = line.trim_end().ends_with(':') && next.trim_start().starts_with("{{");
        match self.violation.missing.as_deref() {
            Some("selector") => false,
            Some(field) => {
                is_block
                    || line.starts_with(field)
                    || self.path.ends_with("values.yaml") && line.contains("{}")
            }
            None => self.is_empty() || self.rendered.has_releases && line.contains("}}"),
        }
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
                    "all.yaml generated.yaml manifest.yaml manifests.yaml rendered.yaml secret.yaml secrets.yaml",
                )
                || name.ends_with(".clusterserviceversion.yaml")
                || self
                    .sibling(&format!("{}.example", self.marked()))
                    .is_some()
                || self.triage.is_scripted(ScriptUse::Creates, path)
        };
        match missing {
            Some(path) => is_made(path),
            None => {
                part.unit.rendering.is_partial
                    || self.is_generated_by_kubebuilder() && !self.path.contains("config/default/")
            }
        }
    }

    /// Whether a file shows by its place or its use that it is not applied as it is.
    fn is_sketch(&self) -> bool {
        self.purpose.is_sample
            || self.purpose.is_template
            || self.file.is_template
            || self.set.is_unbuilt && self.violation.missing.is_some()
            || self.is_unlisted()
            || has_word(self.path, "patch patches reference tasks")
            || self.triage.is_scripted(ScriptUse::Completes, self.path)
    }

    /// Whether filling in a value would resolve the violation. A misspelled field or a wrong type stays wrong.
    fn is_gap(&self) -> bool {
        self.is_of(ABOUT_VALUES)
            && (self.violation.missing.is_some()
                || !self.is_of("schema-violated")
                || self.is_empty()
                || self.violation.message.ends_with("base64"))
    }

    fn is_empty(&self) -> bool {
        self.marked().is_empty()
            || ["has no value", "must not be empty"]
                .iter()
                .any(|words| self.violation.message.contains(words))
    }

    /// Whether the marked value, or a comment next to it, asks to be replaced.
    fn is_placeholder(&self) -> bool {
        let value = Some(self.marked()).filter(|value| {
            self.violation.missing.is_none() && value.len() < 200 && !value.contains("{{")
        });
        let is_note = |value: &str| {
            let is_variable = value
                .split(['-', '.', '/', ':'])
                .any(|word| word.starts_with('$') || matches!(word, "APP" | "ENV" | "NAME"));
            is_variable
                || value.contains('<') && value.contains('>')
                || value.contains("[%")
                || value.contains("__")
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
            !has("/spec") && has("/metadata/annotations") && object.root.len() == 3
                || object.group() == "apps"
                    && has("/spec")
                    && !has("/spec/selector")
                    && !has("/spec/template/spec/containers/0/image")
        };
        self.is_gap() && self.violation.missing.is_some() && self.object.is_some_and(is_partial)
    }

    fn marked(&self) -> &str {
        self.text
            .get(self.violation.location.span.range())
            .unwrap_or_default()
            .trim_matches(['"', '\''])
    }
}

/// The rules that a manifest violates until it is filled in.
const ABOUT_VALUES: &str = "image-missing image-reference-invalid label-invalid object-invalid resource-name-invalid schema-violated \
    volume-mount-invalid volume-source-missing";

/// Words of values that ask to be replaced.
const NOTES: &str =
    "base64 changeme encoded here kustomize placeholder replace replaced replaceme todo your";
