//! File sets and references between them.

use super::{folder, seaworthy};

/// A pod that runs under an account.
const POD: &str = "apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec:
  serviceAccountName: robot
  containers: [{name: web, image: registry.example/web:1.0.0}]
";

/// That account.
const ACCOUNT: &str =
    "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: robot, namespace: shop}\n";

/// A second account, as evidence that this directory defines accounts.
const OTHER: &str =
    "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: keeper, namespace: shop}\n";

/// Returns the severity and message of the account's finding.
fn said(files: &[(&str, &str)]) -> Vec<String> {
    let folder = folder(files);
    let report = seaworthy()
        .inside(folder.path())
        .check([
            "--format",
            "json",
            "--select",
            "service-account-not-found",
            ".",
        ])
        .run()
        .json();
    let findings = report["findings"].as_array().cloned().unwrap_or_default();
    let words = findings.iter().map(|finding| {
        let (severity, message) = (&finding["severity"], &finding["message"]);
        format!(
            "{}: {}",
            severity.as_str().unwrap_or_default(),
            message.as_str().unwrap_or_default()
        )
    });
    words.collect()
}

#[test]
fn a_missing_object_is_reported_next_to_others_of_its_kind() {
    let nothing: [String; 0] = [];
    let empty = ("seaworthy.yaml", "external: []\n");
    assert_eq!(said(&[empty, ("a/pod.yaml", POD)]), nothing);
    assert_eq!(
        said(&[empty, ("a/pod.yaml", POD), ("a/other.yaml", OTHER)]),
        ["warning: ServiceAccount `robot` is not defined in any checked file"]
    );
}

#[test]
fn another_directory_can_define_it() {
    let empty = ("seaworthy.yaml", "external: []\n");
    let files = [
        empty,
        ("a/pod.yaml", POD),
        ("a/other.yaml", OTHER),
        ("b/account.yaml", ACCOUNT),
    ];
    assert_eq!(said(&files), [] as [&str; 0]);
    let elsewhere = ACCOUNT.replace("namespace: shop", "namespace: bank");
    let files = [files[0], files[1], files[2], ("b/account.yaml", &elsewhere)];
    assert_eq!(said(&files).len(), 1, "of another namespace");
}

#[test]
fn a_complete_cluster_defines_everything_except_external_objects() {
    let cluster = "clusters: [{name: main, paths: ['**'], complete: true}]\n";
    let pod = ("a/pod.yaml", POD);
    assert_eq!(
        said(&[("seaworthy.yaml", cluster), pod]),
        ["warning: ServiceAccount `robot` does not exist in cluster `main`"]
    );
    for (external, findings) in [
        ("ServiceAccount/shop/robot", 0),
        ("ServiceAccount/*/rob*", 0),
        ("*/shop/*", 0),
        ("ServiceAccount/bank/robot", 1),
        ("Secret/shop/robot", 1),
    ] {
        let file = format!("external: ['{external}']\n{cluster}");
        let said = said(&[("seaworthy.yaml", &file), pod]);
        assert_eq!(said.len(), findings, "{external}: {said:?}");
    }
}

/// A cluster has the CRDs that are applied to it. A chart's bundled CRDs might be older.
#[test]
fn crds_apply_globally_but_chart_crds_apply_locally() {
    let definition = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: boats.shop.example}\nspec:\n  group: shop.example\n  scope: Namespaced\n  names: {kind: Boat, plural: boats}\n  versions:\n    - name: v1\n      served: true\n      storage: true\n      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {sails: {type: integer}}}}}}\n";
    let boat = "apiVersion: shop.example/v1\nkind: Boat\nmetadata: {name: gull}\nspec: {oars: 2}\n";
    let check = |files: &[(&str, &str)]| {
        let disk = folder(files);
        let select = ["--select", "field-unknown", "--format", "concise"];
        seaworthy()
            .inside(&disk)
            .args(["check", "."])
            .args(select)
            .run()
    };
    let says = "boat.yaml:4:8: error field-unknown `Boat` has no field `spec.oars`";
    check(&[
        ("api/crds/boat.yaml", definition),
        ("fleet/boat.yaml", boat),
    ])
    .exits(1)
    .says(says);
    let chart = "apiVersion: v2\nname: api\nversion: 1.0.0\n";
    let brought = [("api/Chart.yaml", chart), ("api/crds/crd.yaml", definition)];
    check(&[&brought[..], &[("fleet/boat.yaml", boat)]].concat()).exits(0);
    check(&[&brought[..], &[("api/crds/boat.yaml", boat)]].concat())
        .exits(1)
        .says(says);
}

/// A kustomization's `namespace:` also renames Namespaces:
/// <https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/namespace/>.
#[test]
fn a_name_is_checked_after_kustomize_sets_it() {
    let check = |kustomization: &str| {
        let disk = folder(&[
            ("kustomization.yaml", kustomization),
            (
                "namespace.yaml",
                "apiVersion: v1\nkind: Namespace\nmetadata: {name: _}\n",
            ),
        ]);
        let select = ["--select", "resource-name-invalid", "--format", "concise"];
        seaworthy()
            .inside(&disk)
            .args(["check", "."])
            .args(select)
            .run()
    };
    check("namespace: shop\nresources: [namespace.yaml]\n").exits(0);
    check("kind: Kustomization\n")
        .exits(1)
        .says("namespace.yaml:3:18: error resource-name-invalid");
}

#[test]
fn a_service_can_be_in_another_directory_than_its_pods() {
    let workload = |name: &str| {
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec:\n  template:\n    metadata: {{labels: {{app: {name}}}}}\n    spec: {{containers: [{{name: {name}, image: 'registry.example/{name}:1'}}]}}\n"
        )
    };
    let service = |name: &str| {
        format!(
            "apiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec: {{selector: {{app: {name}}}, ports: [{{port: 80}}]}}\n"
        )
    };
    let folder = folder(&[
        ("first/proxy.yaml", &workload("proxy")),
        ("first/web.yaml", &service("web")),
        ("first/lost.yaml", &service("lost")),
        ("web.yaml", &workload("web")),
        // Pods can have several Services.
        ("inner.yaml", &service("web")),
    ]);
    let select = ["--select", "service-selector-unmatched", "."];
    let ran = seaworthy().inside(folder.path()).check(select).run();
    ran.says("first/lost.yaml:").keeps_quiet_about("web.yaml:");
}

#[test]
fn a_patch_needs_no_kind() {
    let kustomization =
        "resources: [web.yaml]\npatches: [{path: port.yaml, target: {kind: Deployment}}]\n";
    let patch = "kind: Deployment\nmetadata: {name: any}\nspec: {paused: true}\n";
    let folder = folder(&[
        ("kustomization.yaml", kustomization),
        (
            "web.yaml",
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n",
        ),
        ("port.yaml", patch),
        ("lost.yaml", patch),
    ]);
    let select = ["--select", "object-type-missing", "."];
    let ran = seaworthy().inside(folder.path()).check(select).run();
    ran.says("lost.yaml:1:7: ")
        .keeps_quiet_about("port.yaml:1:7: ");
}

/// Without a kustomization, `kubectl apply` sends the directive unchanged, and strict decoding rejects it.
#[test]
fn a_patch_directive_outside_a_patch_is_an_error() {
    const PATCH: &str =
        "apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n$patch: delete\n";
    let check = |files: &[(&str, &str)]| {
        let disk = folder(files);
        let select = ["--select", "schema", "--show", "coverage"];
        seaworthy().inside(&disk).check(["."]).args(select).run()
    };
    check(&[("shop.yaml", PATCH)])
        .exits(1)
        .says("shop.yaml:4:1: error field-unknown `Namespace` has no field `$patch`");
    let kustomization = "resources: [web.yaml]\n";
    let web = "apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: web }\n";
    let files = [
        ("kustomization.yaml", kustomization),
        ("web.yaml", web),
        ("old/shop.yaml", PATCH),
    ];
    check(&files)
        .exits(0)
        .says("patch for an object in another file");
}

#[test]
fn file_sets_are_explained() {
    let config = |name: &str| {
        format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {{a: b}}\n")
    };
    let (one, two) = (config("one"), config("two"));
    let disk = folder(&[
        (
            "seaworthy.yaml",
            "clusters: [{name: shop, paths: [shop/**]}]\n",
        ),
        ("shop/a/one.yaml", &one),
        ("shop/b/one.yaml", &one),
        ("plain/one.yaml", &one),
        ("plain/two.yaml", &two),
        ("either/a.yaml", &one),
        ("either/b.yaml", &one),
        ("base/one.yaml", &one),
        (
            "prod/kustomization.yaml",
            "resources: [../base/one.yaml, ../plain/two.yaml]\n",
        ),
    ]);
    let explain = |args: &[&str]| {
        let typed = seaworthy().inside(&disk).args([
            "check",
            "--explain-set",
            "--format",
            "concise",
            "--quiet",
        ]);
        typed.args(["--select", "host-pid"]).args(args).run()
    };
    let kustomization = "file set: kustomization prod\n  because the kustomization is built from them, and no other one includes it\n  - base/one.yaml\n  - plain/two.yaml\n\n";
    explain(&[])
        // Where nothing was checked, nothing is explained.
        .keeps_quiet_about("seaworthy.yaml")
        .says("file set: cluster shop\n  because they match the cluster's `paths` in the configuration\n  - shop/a/one.yaml\n  - shop/b/one.yaml\n\n")
        .says(kustomization)
        .says("file set: directory plain\n  because they are in one directory")
        .says("\n  - plain/one.yaml\n\n")
        .says(
            "file set: directory either, with each alternative separately\n  because `either/a.yaml` and `either/b.yaml` both define ConfigMap `one`, so they are alternatives\n  - either/a.yaml\n  - \
             either/b.yaml\n\n",
        );
    // The explanation covers the file's whole set.
    let ran = explain(&["base/one.yaml"]);
    assert_eq!(ran.stdout, kustomization);
    let typed = seaworthy()
        .inside(&disk)
        .check(["-", "--explain-set", "--format", "full"]);
    typed
        .given(one.as_str())
        .run()
        .says("file set: one stream\n  because they were read from standard input\n  - <stdin>\n");
}

/// A Flux Kustomization that applies a directory of the repository.
fn delivery(name: &str, path: &str, more: &str) -> String {
    format!(
        "---\napiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {{name: {name}, namespace: flux-system}}\nspec:\n  \
         interval: 1h\n  prune: true\n  path: {path}\n  sourceRef: {{kind: GitRepository, name: flux-system}}\n{more}"
    )
}

/// Two clusters with a base that both have, as in <https://github.com/fluxcd/flux2-kustomize-helm-example>.
#[test]
fn each_flux_cluster_is_one_set() {
    let root = |cluster: &str| delivery("flux-system", &format!("./clusters/{cluster}"), "");
    let apps = |cluster: &str| {
        let account = "  targetNamespace: shop\n";
        delivery("apps", &format!("./apps/{cluster}"), account)
            + &delivery("infrastructure", "./infrastructure", "")
    };
    let pod = POD.replace(", namespace: shop", "");
    let account = ACCOUNT.replace("namespace: shop", "namespace: other");
    let files = [
        ("clusters/one/flux-system/sync.yaml", root("one")),
        (
            "clusters/one/flux-system/kustomization.yaml",
            "resources: [sync.yaml]\n".to_owned(),
        ),
        ("clusters/one/apps.yaml", apps("one")),
        ("clusters/two/flux-system/sync.yaml", root("two")),
        ("clusters/two/apps.yaml", apps("two")),
        ("apps/base/pod.yaml", pod),
        (
            "apps/one/kustomization.yaml",
            "resources: [../base/pod.yaml]\n".to_owned(),
        ),
        (
            "apps/two/kustomization.yaml",
            "resources: [../base/pod.yaml]\n".to_owned(),
        ),
        ("infrastructure/accounts/account.yaml", account),
        ("elsewhere/pod.yaml", POD.to_owned()),
    ];
    let files = files.each_ref().map(|(path, text)| (*path, text.as_str()));
    let disk = folder(&files);
    let ran = seaworthy().inside(&disk).args([
        "check",
        "--explain-set",
        "--format",
        "concise",
        "--quiet",
        "--select",
        "service-account-not-found",
    ]);
    ran.run()
        .says(
            "file set: GitOps root clusters/one\n  because Flux or Argo CD deploys them to one cluster\n  - apps/base/pod.yaml\n  - clusters/one/apps.yaml\n  - clusters/one/flux-system/sync.yaml\n  - \
             infrastructure/accounts/account.yaml\n\n",
        )
        .says("file set: GitOps root clusters/two\n")
        .says("file set: directory elsewhere\n");
}

/// The pod is in the namespace that Flux puts it into, where the account is not.
#[test]
fn gitops_sets_the_namespace() {
    let nothing: [String; 0] = [];
    let pod = POD.replace(", namespace: shop", "");
    let apps = |namespace: &str| {
        delivery(
            "pods",
            "./pods",
            &format!("  targetNamespace: {namespace}\n"),
        ) + &delivery("accounts", "./accounts", "")
    };
    let said = |namespace: &str| {
        said(&[
            ("seaworthy.yaml", "external: []\n"),
            ("cluster/apps.yaml", &apps(namespace)),
            ("pods/pod.yaml", &pod),
            ("accounts/robot.yaml", ACCOUNT),
            ("accounts/keeper.yaml", &OTHER.replace("shop", "bank")),
        ])
    };
    assert_eq!(said("shop"), nothing);
    assert_eq!(
        said("bank"),
        ["warning: ServiceAccount `robot` is in namespace `shop`, not in `bank`"]
    );
}

#[test]
fn credentials_are_also_reported_in_development_directories() {
    let text = "apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: shop}
data: {aws.ini: aws_access_key_id = AKIAQ3EGRZ5J7T2VWXYB}
";
    let folder = folder(&[("clusters/dev/web.yaml", text)]);
    let run = seaworthy().inside(folder.path()).check(["."]).run();
    run.exits(1).says("error credential-literal");
}

#[test]
fn values_that_an_overlay_replaces_are_not_reported() {
    let deployment = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - {name: web, image: 'registry.example/web:latest', resources: {requests: {cpu: 1, memory: 1Gi}}}
        - {name: log, image: 'registry.example/log:latest', resources: {requests: {cpu: 1, memory: 1Gi}}}
";
    let overlay = "resources: [../base]
components: [../limits]
images: [{name: registry.example/web, newTag: 1.0.0}]
";
    let component = "apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |-
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: web, resources: {limits: {memory: 1Gi}}}]}}}
";
    let folder = folder(&[
        ("base/kustomization.yaml", "resources: [web.yaml]\n"),
        ("base/web.yaml", deployment),
        ("production/kustomization.yaml", overlay),
        ("limits/kustomization.yaml", component),
    ]);
    let select = ["--select", "memory-limit-missing,image-tag-mutable", "."];
    let ran = seaworthy().inside(folder.path()).check(select).run();
    ran.says("base/web.yaml:11:61: ")
        .says("image `registry.example/log`")
        .keeps_quiet_about("base/web.yaml:10:");
}

/// A Flux release with values from ConfigMaps.
const RELEASE: &str = "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: metrics}
spec:
  chart: {spec: {chart: kube-prometheus-stack}}
  valuesFrom: [{kind: ConfigMap, name: all}, {kind: ConfigMap, name: own, valuesKey: own-values.yaml}]
";

/// A kustomization that makes ConfigMaps of such values.
const GENERATOR: &str = "resources: [release.yaml]
namespace: monitoring
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator:
  - {name: all, files: [values.yaml=all.yaml]}
  - {name: own, files: [own-values.yaml]}
";

#[test]
fn values_come_from_generated_config_maps() {
    let all = "prometheus:\n  prometheusSpec:\n    storageSpec:\n      emptyDir: {}\n";
    let said = |own: &str| {
        let folder = folder(&[
            ("a/kustomization.yaml", GENERATOR),
            ("a/release.yaml", RELEASE),
            ("a/all.yaml", all),
            ("a/own-values.yaml", own),
        ]);
        let ran = seaworthy().inside(folder.path());
        let rule = "monitoring-storage-ephemeral";
        let ran = ran.check(["--format", "concise", "--select", rule, "."]);
        let stdout = ran.run().stdout;
        stdout.lines().next().unwrap_or_default().to_owned()
    };
    let first = said("grafana: {enabled: false}\n");
    assert!(first.starts_with("a/all.yaml:4:7: "), "{first}");
    let other = "prometheus:\n  prometheusSpec:\n    storageSpec: {emptyDir: null, volumeClaimTemplate: {}}\n";
    let later = said(other);
    assert!(!later.contains("emptyDir"), "{later}");
}

#[test]
fn folders_that_an_application_set_excludes_are_not_applied() {
    let of = |more: &str| {
        format!(
            "apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {{name: apps, namespace: argocd}}
spec:
  generators:
    - git:
        repoURL: https://git.example/operations.git
        revision: HEAD
        directories: [{{path: apps/*}}{more}]
  template:
    metadata: {{name: '{{{{path.basename}}}}'}}
    spec:
      project: default
      source: {{repoURL: https://git.example/operations.git, targetRevision: HEAD, path: '{{{{path}}}}/prod'}}
      destination: {{server: https://kubernetes.default.svc, namespace: shop}}
"
        )
    };
    let apart = "checked together: directory apps/old/prod";
    let is_apart = |more: &str| {
        let folder = folder(&[
            ("argocd/apps.yaml", &of(more)),
            ("apps/web/prod/account.yaml", ACCOUNT),
            ("apps/old/prod/account.yaml", ACCOUNT),
        ]);
        let ran = seaworthy().inside(folder.path());
        let ran = ran.check(["--show", "coverage", "."]).run();
        assert!(ran.stdout.contains("apps/old/prod/account.yaml"));
        ran.stdout.contains(apart)
    };
    assert!(!is_apart(""));
    assert!(is_apart(", {path: apps/old, exclude: true}"));
}

#[test]
fn an_unused_component_is_a_set() {
    let binding = "apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: plugin}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: plugin}]
";
    let component = "apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: shop
resources: [rbac.yaml]
";
    let folder = folder(&[("rbac.yaml", binding), ("kustomization.yaml", component)]);
    let ran = seaworthy().inside(folder.path());
    // Its build gives the account's namespace to the binding.
    ran.check(["--explain-set", "."])
        .run()
        .says("file set: kustomization .")
        .keeps_quiet_about("needs the field `namespace`");
}
