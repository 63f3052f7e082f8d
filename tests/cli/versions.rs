//! Target versions of Kubernetes.

use super::{folder, seaworthy};

const BUDGET: &str =
    "apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: { name: web }\n";

#[test]
fn the_command_line_sets_the_version() {
    let folder = folder(&[("pdb.yaml", BUDGET)]);
    let check = |version: &[&str]| {
        let check = seaworthy()
            .inside(folder.path())
            .check(["--select", "deprecation"]);
        check.args(version).run()
    };
    check(&[]).exits(1).says("api-version-removed");
    check(&["--kubernetes-version", "1.25"])
        .exits(1)
        .says("was removed in Kubernetes 1.25");
    check(&["--kubernetes-version", "v1.24.3"])
        .exits(0)
        .says("will be removed in Kubernetes 1.25");
    check(&["--kubernetes-version", "1.20"]).exits(0);
    check(&["--kubernetes-version", "1.20,1.24..1.26"])
        .exits(1)
        .says("api-version-removed");
    check(&["--kubernetes-version", "1.20", "--kubernetes-version=1.25"])
        .exits(1)
        .says("api-version-removed");
}

#[test]
fn the_command_line_overrides_configured_versions() {
    let configuration =
        "kubernetes: '1.20'\nclusters: [{name: old, paths: ['**'], kubernetes: '1.19'}]\n";
    let folder = folder(&[("pdb.yaml", BUDGET), ("seaworthy.yaml", configuration)]);
    let check = || {
        seaworthy()
            .inside(folder.path())
            .check(["--select", "deprecation"])
    };
    check().run().exits(0);
    check()
        .args(["--kubernetes-version", "1.30"])
        .run()
        .exits(1)
        .says("api-version-removed");
}

/// Helm refuses to install a chart outside its `kubeVersion` range.
#[test]
fn chart_output_targets_the_charts_kube_version() {
    const OUTPUT: &str = "---\n# Source: shop/templates/report.yaml\napiVersion: batch/v1beta1\nkind: CronJob\nmetadata: { name: report }\n";
    let said = |files: &[(&str, &str)], args: &[&str]| {
        let folder = folder(files);
        let check = seaworthy().inside(folder.path()).given(OUTPUT);
        let check = check.check(["--select", "deprecation"]);
        check.args(args.iter().copied()).run()
    };
    let (old, new) = (
        "name: shop\nkubeVersion: '>=1.20.0-0 <1.25.0-0'\n",
        "name: shop\nkubeVersion: '>=1.20.0-0'\n",
    );
    let removed = "was removed in Kubernetes 1.25";
    for place in ["Chart.yaml", "shop/Chart.yaml", "charts/shop/Chart.yaml"] {
        said(&[(place, new)], &["-"]).exits(1).says(removed);
        // The oldest target version lacks the replacement.
        said(&[(place, old)], &["-"])
            .exits(0)
            .keeps_quiet_about("CronJob");
        said(&[(place, old)], &["-", "--isolated"])
            .exits(1)
            .says(removed);
        said(&[(place, old)], &["-", "--kubernetes-version", "1.30"])
            .exits(1)
            .says(removed);
    }
    said(
        &[("Chart.yaml", "name: other\nkubeVersion: <1.25\n")],
        &["-"],
    )
    .exits(1);
    // A rendered file next to its chart.
    let files = [("shop/Chart.yaml", old), ("rendered/shop.yaml", OUTPUT)];
    said(&files, &["."]).exits(0);
}

#[test]
fn an_invalid_version_exits_2() {
    for (version, why) in [
        ("latest", "`latest` is not a version such as `1.34`"),
        ("1.", "`1.` is not a version such as `1.34`"),
        (
            "1.30..1.28",
            "version range `1.30..1.28` starts after its end",
        ),
        ("1.0..1.60000", "version range `1.0..1.60000` is too wide"),
    ] {
        let ran = seaworthy()
            .check(["--kubernetes-version", version, "fixtures/store"])
            .run();
        ran.exits(2).complains(why);
    }
}

#[test]
fn an_unsupported_version_is_reported() {
    let check = |version| seaworthy().check(["--kubernetes-version", version, "fixtures/upgrade"]);
    check("1.99")
        .run()
        .complains("Kubernetes 1.99 is not supported");
    let quiet = check("1.99").args(["--quiet"]).run();
    assert_eq!(quiet.stderr, "");
    let known = check("1.11..1.37").run();
    assert_eq!(known.stderr, "");
}
