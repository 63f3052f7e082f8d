//! Unbuilt kustomizations.

use seaworthy_base::finding::Outcome;
use seaworthy_project::source::{Excludes, SourceKind, discover};

use crate::Disk;

const OVERLAY: &str = "\
resources: [../base, extra.yaml, both.yaml]
components: [../monitoring]
patches:
  - path: patch.yaml
  - patch: |-
      - {op: remove, path: /spec/replicas}
    target: {kind: Deployment}
  - path: both.yaml
patchesStrategicMerge:
  - old.yaml
  - |-
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
patchesJson6902: [{path: json/patch.json, target: {kind: Pod}}]
configurations: [names.yaml]
replacements: [{path: replacement.yaml}]
configMapGenerator:
  - name: config
    files: [app.yaml, dashboard.json=boards/main.json]
helmCharts:
  - {name: redis, valuesFile: redis.yaml, additionalValuesFiles: [redis-prod.yaml]}
";

fn disk() -> Disk {
    let disk = Disk::new(&[
        "base/pod.yaml",
        "prod/extra.yaml",
        "prod/both.yaml",
        "prod/patch.yaml",
        "prod/old.yaml",
        "prod/json/patch.json",
        "prod/names.yaml",
        "prod/replacement.yaml",
        "prod/app.yaml",
        "prod/boards/main.json",
        "prod/redis.yaml",
        "prod/redis-prod.yaml",
        "monitoring/patch.yaml",
    ]);
    disk.write("prod/kustomization.yaml", OVERLAY);
    disk.write("base/kustomization.yml", "resources: [pod.yaml]\n");
    let component = "kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\nPatches: [{path: patch.yaml}]\n";
    disk.write("monitoring/Kustomization", component);
    disk
}

#[test]
fn listed_patches_are_not_objects() {
    let disk = disk();
    let found = disk.discover();
    let kinds = [
        ("base/kustomization.yml", SourceKind::Kustomization),
        ("base/pod.yaml", SourceKind::Manifest),
        ("monitoring/Kustomization", SourceKind::Kustomization),
        ("monitoring/patch.yaml", SourceKind::Patch),
        ("prod/both.yaml", SourceKind::Manifest),
        ("prod/extra.yaml", SourceKind::Manifest),
        ("prod/json/patch.json", SourceKind::Patch),
        ("prod/kustomization.yaml", SourceKind::Kustomization),
        ("prod/names.yaml", SourceKind::Patch),
        ("prod/old.yaml", SourceKind::Patch),
        ("prod/patch.yaml", SourceKind::Patch),
        ("prod/redis-prod.yaml", SourceKind::Values),
        ("prod/redis.yaml", SourceKind::Values),
        ("prod/replacement.yaml", SourceKind::Patch),
    ];
    assert_eq!(
        disk.kinds(&found),
        kinds.map(|(name, kind)| (name.to_owned(), kind)).into()
    );
}

#[test]
fn a_patch_can_be_a_legacy_path() {
    let disk = Disk::new(&["web.yaml", "overlays/web.yaml"]);
    let old = "resources: [./web.yaml]\npatches:\n- overlays/web.yaml\n";
    disk.write("kustomization.yaml", old);
    let kinds = [
        ("kustomization.yaml", SourceKind::Kustomization),
        ("overlays/web.yaml", SourceKind::Patch),
        ("web.yaml", SourceKind::Manifest),
    ];
    assert_eq!(
        disk.kinds(&disk.discover()),
        kinds.map(|(name, kind)| (name.to_owned(), kind)).into()
    );
}

/// As in <https://github.com/kubeflow/manifests>, where patches are commented out.
#[test]
fn generator_inputs_are_skipped() {
    let disk = disk();
    let skipped = disk.skipped(&disk.discover());
    let skipped: Vec<_> = skipped
        .iter()
        .map(|(path, outcome, _)| (&**path, *outcome))
        .collect();
    assert_eq!(
        skipped,
        [
            ("prod/app.yaml", Outcome::Empty),
            ("prod/boards/main.json", Outcome::Empty)
        ]
    );
}

#[test]
fn a_patch_that_is_named_is_recognised_by_the_kustomization_above_it() {
    let disk = disk();
    disk.write(".git/HEAD", "");
    let found = disk.discover_at(&["prod/json/patch.json", "prod/extra.yaml"], &[]);
    let kinds = [
        ("prod/extra.yaml", SourceKind::Manifest),
        ("prod/json/patch.json", SourceKind::Patch),
    ];
    assert_eq!(
        disk.kinds(&found),
        kinds.map(|(name, kind)| (name.to_owned(), kind)).into()
    );
    assert_eq!(disk.skipped(&found), []);
    assert_eq!(
        disk.discover_at(&["prod/json"], &[]).sources[0].kind,
        SourceKind::Patch
    );
    let buffer = disk.path("prod/patch.yaml");
    let stdin = discover(&["-".into()], &Excludes::default(), Some(&buffer)).unwrap();
    assert_eq!(stdin.sources[0].kind, SourceKind::Patch);
    assert!(stdin.sources[0].is_stdin());
}

#[test]
fn a_flux_object_is_not_a_kustomization_file() {
    let disk = Disk::new(&["patch.yaml"]);
    let flux = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\npatches: [{path: patch.yaml}]\n";
    disk.write("kustomization.yaml", flux);
    let found = disk.discover();
    assert!(
        found
            .sources
            .iter()
            .all(|source| source.kind == SourceKind::Manifest)
    );
    assert_eq!(found.skipped, []);
}

#[test]
fn a_broken_kustomization_is_still_recognised() {
    let disk = Disk::new(&["a.yaml"]);
    disk.write(
        "kustomization.yaml",
        "resources: [a.yaml\npatches: {{ x }}\n\t",
    );
    let found = disk.discover();
    assert_eq!(
        disk.kinds(&found)["kustomization.yaml"],
        SourceKind::Kustomization
    );
    assert_eq!(disk.kinds(&found)["a.yaml"], SourceKind::Manifest);
}
