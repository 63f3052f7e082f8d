//! What a change does to the cluster, in repositories that git has made.

use std::fs;
use std::process::Command;

use seaworthy_testing::{needs_shared, shared};
use serde_json::Value;
use tempfile::TempDir;

struct Repository(TempDir);

impl Repository {
    fn new(files: &[(&str, &str)]) -> Self {
        let repository = Self(tempfile::tempdir().unwrap());
        repository.git("init --quiet").write(files).commit();
        repository
    }

    fn git(&self, words: &str) -> &Self {
        let mut git = Command::new("git");
        git.current_dir(&self.0)
            .env("GIT_CONFIG_GLOBAL", "")
            .env_remove("GIT_DIR")
            .env_remove("GIT_INDEX_FILE");
        assert!(
            git.args(["-c", "user.name=a", "-c", "user.email=a@b.example"])
                .args(words.split(' '))
                .status()
                .unwrap()
                .success()
        );
        self
    }

    fn commit(&self) -> &Self {
        self.git("add --all").git("commit --quiet --message next")
    }

    fn write(&self, files: &[(&str, &str)]) -> &Self {
        for (path, text) in files {
            let path = self.0.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        self
    }

    fn edit(&self, path: &str, old: &str, new: &str) -> &Self {
        let text = fs::read_to_string(self.0.path().join(path)).unwrap();
        assert!(text.contains(old), "{path} has no `{old}`");
        self.write(&[(path, &text.replace(old, new))])
    }

    fn check(&self, format: &str, rules: &str) -> String {
        let mut seaworthy = Command::new(env!("CARGO_BIN_EXE_seaworthy"));
        seaworthy.current_dir(&self.0).args([
            "check",
            "--diff-base",
            "HEAD",
            "--select",
            rules,
            "--format",
            format,
            ".",
        ]);
        String::from_utf8(seaworthy.output().unwrap().stdout).unwrap()
    }

    /// `severity rule path:line` of each finding.
    fn findings_of(&self, rules: &str) -> Vec<String> {
        let report: Value = serde_json::from_str(&self.check("json", rules)).unwrap();
        let describe = |finding: &Value| {
            let [severity, rule, path, line] = [
                &finding["severity"],
                &finding["rule"],
                &finding["path"],
                &finding["start"]["line"],
            ];
            format!("{severity} {rule} {path}:{line}").replace('"', "")
        };
        report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .map(describe)
            .collect()
    }

    #[track_caller]
    fn reports(&self, findings: &[&str]) -> &Self {
        assert_eq!(self.findings_of("changes"), findings);
        self
    }

    /// Checks the first two cells of each row of the summary.
    #[track_caller]
    fn lists(&self, rows: &[&str]) -> &Self {
        let markdown = self.check("markdown", "changes");
        let table = markdown
            .lines()
            .skip_while(|line| !line.starts_with("| change |"))
            .skip(2)
            .take_while(|line| !line.is_empty());
        let listed: Vec<_> = table
            .map(|row| row[2..].split(" | ").take(2).collect::<Vec<_>>().join(" "))
            .collect();
        assert_eq!(listed, rows, "{markdown}");
        self
    }
}

const WEB: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tier: front}}
    spec: {containers: [{name: web, image: 'web:1', env: [{name: TOKEN, value: first}]}]}
";
const CLAIM: &str = "apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
";
const FLUX: &str = "apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop, namespace: flux-system}
spec:
  path: ./shop
  prune: true
  interval: 10m
  sourceRef: {kind: GitRepository, name: flux-system}
";
const LIST: &str = "shop/kustomization.yaml";
const LABELS: &str = "labels: [{pairs: {team: a}, includeSelectors: true}]\nresources:";
const DELETED: &str = "deleted PersistentVolumeClaim `shop/data`";

fn shop() -> Repository {
    Repository::new(&[
        ("cluster/shop.yaml", FLUX),
        (LIST, "namespace: shop\nresources: [web.yaml, data.yaml]\n"),
        ("shop/web.yaml", WEB),
        ("shop/data.yaml", CLAIM),
    ])
}

#[test]
fn a_refused_update_points_at_the_option_that_causes_it() {
    shop()
        .edit(LIST, "resources:", LABELS)
        .reports(&["error update-refused shop/kustomization.yaml:2"])
        .lists(&[
            "refused Deployment `shop/web`",
            "changed PersistentVolumeClaim `shop/data`",
        ])
        .edit("cluster/shop.yaml", "prune:", "force: true\n  prune:")
        .reports(&[])
        .edit("shop/data.yaml", "Once", "Many")
        .reports(&["error data-deleted shop/data.yaml:4"]);
}

#[test]
fn dropping_a_claim_is_an_error_unless_its_manifest_is_deleted() {
    shop()
        .edit(LIST, ", data.yaml", "")
        .reports(&["error data-deleted cluster/shop.yaml:5"])
        .lists(&[DELETED])
        .git("rm --quiet shop/data.yaml")
        .reports(&[])
        .lists(&[DELETED]);
}

#[test]
fn without_pruning_a_dropped_claim_stays() {
    shop()
        .edit("cluster/shop.yaml", "prune: true", "prune: false")
        .commit()
        .edit(LIST, ", data.yaml", "")
        .reports(&[])
        .lists(&["orphaned PersistentVolumeClaim `shop/data`"]);
}

#[test]
fn a_new_namespace_deletes_the_claim() {
    shop()
        .edit(LIST, "shop", "store")
        .reports(&["error data-deleted shop/kustomization.yaml:1"]);
}

const RELEASE: &str = "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: shop}
spec:
  releaseName: first
  values: {persistence: true}
  interval: 10m
  chart: {spec: {chart: ./charts/shop, sourceRef: {kind: GitRepository, name: flux-system}}}
";

fn with_chart(path: &str, user: &str) -> Repository {
    let claim = CLAIM.replace("10Gi", "{{ .Values.size }} ");
    Repository::new(&[
        (path, user),
        (
            "charts/shop/Chart.yaml",
            "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
        ),
        ("charts/shop/values.yaml", "size: 1Gi\npersistence: true\n"),
        (
            "charts/shop/templates/data.yaml",
            &["{{ if .Values.persistence }}\n", &claim, "{{ end }}\n"].concat(),
        ),
    ])
}

#[test]
fn a_release_deletes_its_claim_if_it_is_renamed_or_a_value_drops_it() {
    with_chart("cluster/shop.yaml", RELEASE)
        .edit("cluster/shop.yaml", "first", "second")
        .reports(&["error data-deleted cluster/shop.yaml:5"])
        .lists(&[
            "replaced PersistentVolumeClaim `shop/data`",
            "changed HelmRelease `shop/shop`",
        ])
        .commit()
        .edit("cluster/shop.yaml", "true", "false")
        .reports(&["error data-deleted cluster/shop.yaml:6"]);
}

#[test]
fn the_chart_of_a_kustomization_is_compared_and_blames_its_values() {
    with_chart(
        "kustomization.yaml",
        "namePrefix: a-\nhelmCharts:\n- name: shop\n  valuesInline: {size: 9Gi}\n",
    )
    .edit("kustomization.yaml", "9Gi", "5Gi")
    .reports(&["error update-refused kustomization.yaml:4"])
    .lists(&["refused PersistentVolumeClaim `a-data`"]);
}

#[test]
fn an_application_for_another_cluster_prunes_there() {
    let application =
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec:
  source: {repoURL: 'https://git.example/platform.git', path: shop}
  destination: {name: production, namespace: shop}
  syncPolicy: {automated: {prune: true}}\n";
    Repository::new(&[("hub/shop.yaml", application), ("shop/data.yaml", CLAIM)])
        .edit("hub/shop.yaml", "namespace: shop", "namespace: store")
        .reports(&["error data-deleted hub/shop.yaml:6"])
        .lists(&[
            DELETED,
            "changed Application `shop`",
            "created PersistentVolumeClaim `store/data`",
        ]);
}

#[test]
fn new_values_for_a_missing_chart_are_not_called_no_change() {
    let list =
        "helmCharts: [{name: db, repo: 'https://charts.example', valuesFile: values.yaml}]\n";
    let repository = Repository::new(&[(LIST, list), ("shop/values.yaml", "size: 1Gi\n")]);
    let markdown = repository
        .edit("shop/values.yaml", "1Gi", "2Gi")
        .check("markdown", "changes");
    assert!(
        markdown.contains("not fully rendered: `shop`"),
        "{markdown}"
    );
}

#[test]
fn removing_a_copy_of_an_object_deletes_nothing() {
    shop()
        .write(&[(
            "shop/copy.yaml",
            &CLAIM.replace("{name", "{namespace: shop, name"),
        )])
        .commit()
        .git("rm --quiet shop/copy.yaml")
        .lists(&[]);
}

/// Kubernetes 1.34 accepts this update.
#[test]
fn a_job_keeps_the_service_account_that_is_left_out() {
    let job = "apiVersion: batch/v1\nkind: Job\nmetadata: {name: once}
spec: {template: {spec: {serviceAccountName: a, restartPolicy: Never, containers: [{name: a, image: 'a:1'}]}}}\n";
    Repository::new(&[("job.yaml", job)])
        .edit("job.yaml", "serviceAccountName: a, ", "")
        .reports(&[])
        .edit("job.yaml", "a:1", "a:2")
        .reports(&["error update-refused job.yaml:4"]);
}

#[test]
fn a_failed_build_deletes_nothing() {
    let repository = shop();
    repository
        .edit(LIST, "web.yaml", "missing.yaml")
        .reports(&[])
        .lists(&[]);
    assert!(
        repository
            .check("markdown", "changes")
            .contains("might be incomplete")
    );
}

#[test]
fn a_new_overlay_is_not_an_update_of_its_base() {
    Repository::new(&[
        ("base/kustomization.yaml", "resources: [web.yaml]\n"),
        ("base/web.yaml", WEB),
    ])
    .write(&[("prod/kustomization.yaml", &format!("{LABELS} [../base]\n"))])
    .reports(&[])
    .lists(&["created Deployment `web`"]);
}

#[test]
fn a_moved_directory_keeps_its_past() {
    Repository::new(&[("old/web.yaml", WEB), ("other/data.yaml", CLAIM)])
        .git("mv old new")
        .lists(&[])
        .edit("new/web.yaml", "app: web", "app: shop")
        .reports(&["error update-refused new/web.yaml:5"])
        .git("rm --quiet other/data.yaml")
        .lists(&[
            "refused Deployment `web`",
            "deleted PersistentVolumeClaim `data`",
        ]);
}

#[test]
fn alternatives_are_compared_only_with_themselves() {
    Repository::new(&[("large.yaml", CLAIM)])
        .write(&[("a-small.yaml", &CLAIM.replace("10Gi", "1Gi"))])
        .edit("large.yaml", "10Gi", "20Gi")
        .reports(&[])
        .edit("large.yaml", "20Gi", "5Gi")
        .reports(&["error update-refused large.yaml:4"]);
}

#[test]
fn a_claim_grows_if_the_same_change_allows_it() {
    let class = "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: disk}\nprovisioner: disk.example\n";
    Repository::new(&[
        (
            "app/data.yaml",
            &CLAIM.replace("spec: {", "spec: {storageClassName: disk, "),
        ),
        ("class.yaml", class),
    ])
    .edit("app/data.yaml", "10Gi", "20Gi")
    .reports(&["error update-refused app/data.yaml:4"])
    .edit(
        "class.yaml",
        "provisioner",
        "allowVolumeExpansion: true\nprovisioner",
    )
    .reports(&[]);
}

#[test]
fn a_service_that_loses_its_pods_is_one_finding() {
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {tier: front}, ports: [{port: 80}]}\n";
    let repository = Repository::new(&[("service.yaml", service), ("web.yaml", WEB)]);
    let findings = repository
        .edit("web.yaml", "front", "edge")
        .findings_of("changes,service-selector-unmatched");
    assert_eq!(
        findings,
        ["error service-selector-unmatched service.yaml:4"]
    );
}

#[test]
fn replicas_that_are_changed_under_an_autoscaler_are_reported_again() {
    let autoscaler =
        "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}
spec: {maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}\n";
    let repository = Repository::new(&[(
        "web.yaml",
        &format!("{WEB}  replicas: 2\n---\n{autoscaler}"),
    )]);
    let findings = repository
        .edit("web.yaml", "replicas: 2", "replicas: 5")
        .findings_of("changes,hpa-replicas-conflict");
    assert_eq!(findings, ["warning hpa-replicas-conflict web.yaml:9"]);
}

#[test]
fn the_summary_shows_images_as_documented_and_no_password() {
    let repository = shop();
    let documented = include_str!("../docs/cluster-changes.md")
        .lines()
        .find(|line| line.contains('→'))
        .unwrap();
    assert!(
        repository
            .edit("shop/web.yaml", "web:1", "web:2")
            .check("markdown", "changes")
            .contains(documented)
    );
    let markdown = repository
        .edit("shop/web.yaml", "first", "hunter2")
        .check("markdown", "changes");
    assert!(
        markdown.contains("env[0].value") && !markdown.contains("hunter2"),
        "{markdown}"
    );
}

#[test]
fn a_large_change_fits_into_a_comment() {
    let claims: String = (0..800)
        .map(|index| CLAIM.replace("name: data", &format!("name: data-{index}")) + "---\n")
        .collect();
    let markdown = Repository::new(&[("claims.yaml", &claims)])
        .edit("claims.yaml", "10Gi", "1Gi")
        .check("markdown", "changes");
    assert!(
        markdown.contains("800 refused") && markdown.len() < 65_536,
        "{}",
        markdown.len()
    );
}

/// The recorded verdicts of a real API server. Without optimization, only for the kinds that start with `S`.
#[needs_shared("updates")]
#[test]
fn updates_are_refused_as_by_the_api_server() {
    let shared = shared("updates");
    let (crds, only) = if cfg!(debug_assertions) {
        ("", "S*")
    } else {
        ("--schema-location {crds}", "*")
    };
    let command = format!(
        "'{}' check --since HEAD --select changes {crds} --format json .",
        env!("CARGO_BIN_EXE_seaworthy")
    );
    let output = Command::new("python3")
        .arg(shared.join("score.py"))
        .args(["--only", only, "--cmd", &command])
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    let percent = |label| {
        text.split_once(label)
            .unwrap()
            .1
            .split('%')
            .next()
            .unwrap()
            .trim()
            .parse::<f64>()
            .unwrap()
    };
    assert!(
        percent("at the right line") >= 95.0 && percent("accepted: false alarms") <= 0.5,
        "{text}"
    );
}

#[test]
fn removing_a_duplicate_that_broke_the_build_deletes_nothing() {
    let flux = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: flux-system, namespace: flux-system}\nspec: {interval: 1m, path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}\n";
    let namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n";
    let repository = Repository::new(&[
        ("flux/sync.yaml", flux),
        ("apps/a/namespace.yaml", namespace),
        ("apps/b/namespace.yaml", namespace),
    ]);
    repository
        .git("rm --quiet apps/b/namespace.yaml")
        .lists(&[]);
}
