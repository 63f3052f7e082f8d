//! Guesses the purpose of a file from its path.

use std::path::{Component, Path};

use crate::finding::{ProblemKind, Severity};

/// The purpose of a file. Several flags can be set. Without any, it is meant for production.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct FilePurpose {
    /// Test data, vendored code or an archive: it is never applied.
    pub is_unapplied: bool,
    /// A sample, documentation, or a manifest for a development cluster.
    pub is_sample: bool,
    /// A template or the input of another program, so it might not be valid YAML.
    pub is_template: bool,
    /// The same tree has a newer version of it.
    pub is_superseded: bool,
    /// The installation bundle of another project, which is replaced as a whole with each release.
    pub is_vendored: bool,
}

/// Words in the names of directories whose files are not applied as they are.
const NOT_APPLIED: &[&str] = &[
    "archive",
    "archived",
    "archives",
    "assets",
    "attic",
    "bindata",
    "cka",
    "ckad",
    "cks",
    "conformance",
    "deprecated",
    "design",
    "designs",
    "disabled",
    "e2e",
    "exercises",
    "fake",
    "fakes",
    "fixture",
    "fixtures",
    "golden",
    "goldens",
    "graveyard",
    "historical",
    "invalid",
    "mocks",
    "obsolete",
    "poc",
    "podman",
    "proposals",
    "retired",
    "skeleton",
    "superseded",
    "systemtest",
    "systemtests",
    "testdata",
    "testfiles",
    "tests",
    "testsuite",
    "unused",
];

/// Names below `test` that show that it is not a cluster.
const TEST_DATA: &[&str] = &[
    "assets",
    "benchmark",
    "benchmarks",
    "config",
    "conformance",
    "data",
    "files",
    "framework",
    "integration",
    "kustomize",
    "manifests",
    "performance",
    "regression",
    "resources",
    "unit",
    "yaml",
];

/// Words in the names of directories with samples.
const SAMPLES: &[&str] = &[
    "demo",
    "demos",
    "example",
    "examples",
    "playground",
    "quickstart",
    "quickstarts",
    "recipe",
    "recipes",
    "sample",
    "samples",
    "tutorial",
    "tutorials",
    "walkthrough",
    "walkthroughs",
    "workshop",
    "workshops",
];

/// Names of directories with documentation, development clusters or upstream files.
const NOT_PRODUCTION: &[&str] = &[
    "_template",
    "_templates",
    "_tools",
    "benchmark",
    "benchmarks",
    "debug",
    "dev",
    "dev-env",
    "devel",
    "devenv",
    "development",
    "doc",
    "docker-desktop",
    "docs",
    "documentation",
    "getting-started",
    "hack",
    "k3d",
    "kind",
    "kind-cluster",
    "local",
    "minikube",
    "mock",
    "sandbox",
    "scratch",
    "tilt",
    "test",
    "testing",
    "upstream",
];

/// Words in the names of directories and files that another program fills in.
const TEMPLATES: &[&str] = &[
    "boilerplate",
    "cookiecutter",
    "j2",
    "scaffold",
    "skeleton",
    "template",
    "templates",
    "tmpl",
    "tpl",
];

impl FilePurpose {
    /// Judges only the path below the directory that the user named: a named path is checked in full.
    pub(super) fn of(below: &Path) -> Self {
        let names = below.components().filter_map(|part| match part {
            Component::Normal(name) => name.to_str(),
            _ => None,
        });
        let names: Vec<&str> = names.collect();
        let Some((file, directories)) = names.split_last() else {
            return Self::default();
        };
        let mut purpose = Self {
            // `web.golden.yaml`, `web.tpl.yaml`; the first word is the file's own.
            is_unapplied: file.split('.').skip(1).any(|word| word == "golden")
                || file.starts_with("e2e.")
                || file.starts_with("e2e-")
                || file.starts_with("test_")
                || is_assertion(file)
                || is_secret_form(file),
            is_sample: has_sample_name(file),
            is_superseded: false,
            is_vendored: false,
            is_template: file.starts_with('.')
                || file.split('.').skip(1).any(|word| is_in(word, TEMPLATES))
                // A file named `web-template.yaml` might be applied by mistake.
                || file.ends_with("-ansible.yaml"),
        };
        for (at, directory) in directories.iter().enumerate() {
            let above = at.checked_sub(1).and_then(|above| directories.get(above));
            let below = directories.get(at + 1).copied().unwrap_or_default();
            purpose.enter(above.copied(), directory, below);
        }
        purpose
    }

    fn enter(&mut self, above: Option<&str>, directory: &str, below: &str) {
        let own: Vec<_> = directory.split(['-', '_', '.']).collect();
        let has = |words: &[&str]| own.iter().any(|word| is_in(word, words));
        let is_hidden = directory.starts_with('.');
        // `vendor/github.com`, as Go keeps the code of others; `vendor/nginx` may well be applied.
        let is_of_others = directory == "vendor" && below.contains('.')
            || is_in(directory, &["node_modules", "third_party", "third-party"]);
        let is_test_data = is_in(directory, &["test"])
            && (above == Some("src") || is_in(below, TEST_DATA))
            || directory.starts_with(['.', '_']) && has(&["snapshot", "snapshots"])
            || has(&["test"]) && (is_hidden || has(TEST_DATA));
        // Input for the code of a Java program, and for `operator-sdk generate bundle`.
        let is_generator_input = matches!(
            (above, directory, below),
            (Some("src"), "main", "resources") | (Some("config"), "manifests", "bases")
        );
        self.is_unapplied |= is_generator_input
            || directory == "test-chart"
            || is_of_others
            || is_test_data
            || has(NOT_APPLIED)
            || directory.starts_with("testdata");
        // An app that keeps recipes.
        let is_app = is_in(directory, &["recipes"]) && above == Some("apps");
        let is_samples = |end| directory.to_ascii_lowercase().ends_with(end);
        // `.taskfiles`, but `.k8s` and `.argocd`.
        let is_hidden_deploy = ["k8s", "kube", "deploy", "argo", "flux"]
            .into_iter()
            .any(|word| directory.contains(word));
        self.is_sample |= is_hidden && !is_hidden_deploy
            || is_in(directory, NOT_PRODUCTION)
            || has(&["testing"])
            || directory.starts_with("test-")
            || directory.starts_with("dev-")
                && above.is_some_and(|above| is_in(above, &["manifests", "overlays"]))
            || directory.starts_with("minikube")
            || directory.ends_with("_test")
            || has(&["local"])
                && has(&[
                    "cluster",
                    "clusters",
                    "dev",
                    "env",
                    "k8s",
                    "kubernetes",
                    "setup",
                ])
            || directory.ends_with(".template")
            || has(SAMPLES) && !is_app
            || ["examples", "samples"].into_iter().any(is_samples);
        // Go programs keep their code and their templates here.
        let is_code = directory == "pkg";
        self.is_template |= is_hidden || is_code || has(TEMPLATES);
    }

    /// Lowers a severity. An error that breaks a sample stays an error. A finding that matters only in production becomes `info`.
    #[must_use]
    pub fn severity(self, severity: Severity, concern: ProblemKind) -> Severity {
        let is_mild_trial = match concern {
            ProblemKind::Fitness => true,
            ProblemKind::Syntax | ProblemKind::Function => severity < Severity::Error,
            ProblemKind::Disclosure => false,
        };
        let is_mild = self.is_unapplied
            || self.is_vendored && concern != ProblemKind::Disclosure && severity < Severity::Error
            || self.is_superseded && concern != ProblemKind::Disclosure
            || self.is_template && concern == ProblemKind::Syntax
            || self.is_sample && is_mild_trial;
        if is_mild { Severity::Info } else { severity }
    }

    /// Why findings in the file are lowered, for the coverage; `None` if they are not.
    #[must_use]
    pub fn words(self) -> Option<&'static str> {
        if self.is_unapplied {
            return Some("test data or an archive, judging by its path: findings are `info`");
        }
        if self.is_superseded {
            return Some("a newer version exists: findings are `info`");
        }
        self.is_sample
            .then_some("a sample, judging by its path: findings that do not break it are `info`")
    }
}

/// The last words of the names of files to try something out: `cluster-test.yaml`, `web_dev.yaml`.
const SAMPLE_SUFFIXES: &[&str] = &[
    "dev",
    "example",
    "graveyard",
    "minikube",
    "old",
    "sample",
    "test",
];

fn has_sample_name(file: &str) -> bool {
    let stem = file.split('.').next().unwrap_or_default();
    let last = stem.rsplit(['-', '_']).next();
    last.is_some_and(|word| is_in(word, SAMPLE_SUFFIXES))
        || ["demo-", "example-", "example_", "sample-", "test-"]
            .iter()
            .any(|start| file.starts_with(start))
}

fn is_in(word: &str, words: &[&str]) -> bool {
    words.iter().any(|known| word.eq_ignore_ascii_case(known))
}

/// KUTTL and Chainsaw compare the cluster with the partial objects in `00-assert.yaml` and `01-errors.yaml`.
fn is_assertion(file: &str) -> bool {
    let is_step = file.starts_with(|c: char| c.is_ascii_digit());
    let mut words = file.split(['-', '_', '.']);
    words.any(|word| {
        is_in(word, &["assert", "assertion", "assertions"]) || is_step && word == "errors"
    })
}

/// `secret.example.yaml` and `db-secrets-template.yaml` are forms to copy and fill in.
fn is_secret_form(file: &str) -> bool {
    let mut words = file.split(['-', '_', '.']);
    file.contains("secret")
        && words.any(|word| is_in(word, &["dist", "example", "sample"]) || is_in(word, TEMPLATES))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directories_say_what_a_file_is_for() {
        type Is = fn(FilePurpose) -> bool;
        let kept = |purpose: FilePurpose| purpose.is_unapplied;
        let tried = |purpose: FilePurpose| !purpose.is_unapplied && purpose.is_sample;
        let filled = |purpose: FilePurpose| purpose.is_template;
        let applied = |purpose: FilePurpose| purpose == FilePurpose::default();
        let cases: [(&str, Is); 45] = [
            ("tests/web.yaml", kept),
            ("pkg/inject/testdata/web.yaml", kept),
            ("test/e2e/data/web.yaml", kept),
            ("test/data/web.yaml", kept),
            ("api/src/test/resources/web.yaml", kept),
            ("policies/x/.chainsaw-test/pod.yaml", kept),
            ("vendor/k8s.io/api/pod.yaml", kept),
            ("third_party/istio/web.yaml", kept),
            ("inject/web.golden.yml", kept),
            ("deploy/podman/web.yaml", kept),
            ("utils/test_files/web.yaml", kept),
            ("filters/testdata2/web.yaml", kept),
            ("manifests/e2e-class.yaml", kept),
            ("process/testing/web.yaml", tried),
            ("apps/recipes/web.yaml", applied),
            ("apps/archive/web.yaml", kept),
            ("hack/test-resources/web.yaml", kept),
            ("samples/book/web.yaml", tried),
            ("docs/web.yaml", tried),
            ("configsamples/web.yaml", tried),
            (".taskfiles/job.yaml", tried),
            (".k8s/web.yaml", |purpose| !purpose.is_sample),
            (".argocd/web.yaml", |purpose| !purpose.is_sample),
            ("base/upstream/web.yaml", tried),
            ("overlays/dev/web.yaml", tried),
            ("clusters/test/web.yaml", tried),
            ("config/samples/v1_web.yaml", tried),
            ("roles/cni/templates/web.yaml", filled),
            ("minio/web.template.yml", filled),
            (".vscode/settings.json", filled),
            ("operator/install-ansible.yaml", filled),
            ("pkg/daemon/web.yaml", filled),
            ("apps/network/internal/web.yaml", applied),
            (".pre-commit-config.yaml", filled),
            ("ceph/cluster-test.yaml", tried),
            ("values_dev.yaml", tried),
            ("load-tester.yaml", applied),
            ("web.yaml", applied),
            ("template.yaml", applied),
            ("vendor/nginx/web.yaml", applied),
            ("vendor/web.yaml", applied),
            ("clusters/production/latest/web.yaml", applied),
            ("contest/party-shop/web.yaml", applied),
            ("apps/local-path-provisioner/web.yaml", applied),
            ("apps/testkube/web.yaml", applied),
        ];
        for (path, is_so) in cases {
            assert!(is_so(FilePurpose::of(Path::new(path))), "{path}");
        }
    }

    #[test]
    fn errors_of_samples_stay() {
        let purpose = |path| FilePurpose::of(Path::new(path));
        let of = |path, severity| purpose(path).severity(severity, ProblemKind::Function);
        assert_eq!(of("web.yaml", Severity::Warning), Severity::Warning);
        assert_eq!(of("docs/web.yaml", Severity::Error), Severity::Error);
        assert_eq!(of("docs/web.yaml", Severity::Warning), Severity::Info);
        assert_eq!(of("tests/web.yaml", Severity::Error), Severity::Info);
        let fitness = purpose("docs/web.yaml").severity(Severity::Error, ProblemKind::Fitness);
        assert_eq!(fitness, Severity::Info);
        let disclosure =
            purpose("clusters/dev/web.yaml").severity(Severity::Error, ProblemKind::Disclosure);
        assert_eq!(disclosure, Severity::Error);
        let template = purpose("templates/web.yaml");
        let of = |concern| template.severity(Severity::Error, concern);
        assert_eq!(of(ProblemKind::Syntax), Severity::Info);
        assert_eq!(of(ProblemKind::Function), Severity::Error);
    }
}
