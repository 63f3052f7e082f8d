//! Custom resources: built-in schemas, their precedence, removed versions, references and pod templates.

use std::fs;
use std::process::Command;

use seaworthy_api::{CustomKinds, Fault, NEWEST, Operator, OperatorKind, lifecycles};
use seaworthy_testing::{needs_shared, shared};
use seaworthy_yaml::{Syntax, Tree};
use serde_json::Value;

/// Returns each finding as `rule severity confidence server pointer`, and standard error.
fn run(files: &[(&str, &str)], args: &str) -> (Vec<String>, String) {
    let directory = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = directory.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let output = Command::new(env!("CARGO_BIN_EXE_seaworthy"))
        .args(["check", "--format", "json", "--show", "possible"])
        .args(args.split(' '))
        .current_dir(&directory)
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).expect(&stderr);
    let findings = report["findings"].as_array().unwrap().iter();
    let keys = ["rule", "severity", "confidence", "server", "pointer"];
    let findings = findings
        .filter(|it| it["severity"] != "info")
        .map(|it| keys.map(|key| it[key].as_str().unwrap_or("-")).join(" "));
    (findings.collect(), stderr)
}

fn check(text: &str, rules: &str) -> Vec<String> {
    run(&[("a.yaml", text)], &format!("--select {rules} .")).0
}

/// `name` is `API_VERSION KIND NAME`.
fn object(name: &str, spec: &str) -> String {
    let [api, kind, name]: [&str; 3] = Vec::from_iter(name.split(' ')).try_into().unwrap();
    format!(
        "---\napiVersion: {api}\nkind: {kind}\nmetadata: {{name: {name}, namespace: shop}}\nspec: {{{spec}}}\n"
    )
}

fn certificate(version: &str, fields: &str) -> String {
    let spec = format!("secretName: tls, issuerRef: {{name: ca}}, {fields}");
    object(&format!("cert-manager.io/{version} Certificate web"), &spec)
}

/// A CRD for `cert-manager.io/v1` Certificate with these keywords in the schema of `spec`.
fn crd(spec: &str) -> String {
    let schema = format!("{{type: object, properties: {{spec: {{type: object, {spec}}}}}}}");
    let spec = format!(
        "group: cert-manager.io, scope: Namespaced, names: {{kind: Certificate, plural: certificates}}, \
         versions: [{{name: v1, served: true, storage: true, schema: {{openAPIV3Schema: {schema}}}}}]"
    );
    object(
        "apiextensions.k8s.io/v1 CustomResourceDefinition certificates.cert-manager.io",
        &spec,
    )
}

#[test]
fn built_in_schemas_warn_only_about_probable_mistakes() {
    for (version, fields, expected) in [
        ("v1", "dnsNames: [a.example]", ""),
        ("v1", "isCA: '${CA}'", ""),
        (
            "v1",
            "dnsName: [a]",
            "field-unknown warning likely refuses /spec/dnsName",
        ),
        (
            "v1",
            "quantumSafe: true",
            "field-unknown warning possible refuses /spec/quantumSafe",
        ),
        (
            "v1",
            "dnsNames: a",
            "schema-violated warning likely refuses /spec/dnsNames",
        ),
        (
            "v1",
            "commonName: 1",
            "scalar-type-ambiguous warning likely refuses /spec/commonName",
        ),
        (
            "v1",
            "usages: [Signing]",
            "schema-violated warning likely refuses /spec/usages/0",
        ),
        (
            "v1",
            "usages: [teleport]",
            "schema-violated warning possible refuses /spec/usages/0",
        ),
        (
            "v2",
            "",
            "schema-not-found warning possible refuses /apiVersion",
        ),
        (
            "V1",
            "",
            "schema-not-found warning likely refuses /apiVersion",
        ),
    ] {
        assert_eq!(
            check(&certificate(version, fields), "schema").join("\n"),
            expected
        );
    }
}

#[test]
fn a_crd_or_json_schema_replaces_the_built_in_schema() {
    let crd = crd("properties: {size: {type: integer}}");
    let json = r#"{"properties": {"spec": {"properties": {"size": {"type": "integer"}}}}}"#;
    let object = object("cert-manager.io/v1 Certificate web", "size: large");
    for (schema, args) in [
        (("s/crd.yaml", &*crd), "."),
        (
            ("s/deep/crd.yaml", &crd),
            "--isolated app --schema-location s",
        ),
        (
            ("s/crd.yaml", &crd),
            "--isolated app --schema-location s/crd.yaml",
        ),
        (
            ("s/cert-manager.io/certificate_v1.json", json),
            "--isolated app --schema-location s",
        ),
    ] {
        let (found, stderr) = run(
            &[schema, ("app/a.yaml", &object)],
            &format!("--select schema {args}"),
        );
        assert_eq!(
            found,
            ["schema-violated error certain refuses /spec/size"],
            "{args}"
        );
        assert!(!stderr.contains("no schema in"), "{stderr}");
    }
}

#[test]
fn an_unusable_schema_location_is_reported() {
    for (file, expected) in [
        (("s/package.json", "{}"), "no schema in `s`"),
        (
            ("s/a.yaml", "kind: CustomResourceDefinition\na: b: c\n"),
            "`s/a.yaml`: syntax error on line 2",
        ),
    ] {
        let (_, stderr) = run(
            &[file, ("a.yaml", &certificate("v1", ""))],
            "--isolated a.yaml --schema-location s",
        );
        assert!(stderr.contains(expected), "{stderr}");
    }
}

#[test]
fn defaults_apply_before_any_of() {
    let crd = crd(
        "properties: {id: {type: string}, to: {type: object, properties: {kind: {type: string, default: Service}}}}, \
         anyOf: [{required: [id]}, {properties: {to: {required: [kind], properties: {kind: {enum: [ALLOWED]}}}}}]",
    );
    let object = object("cert-manager.io/v1 Certificate web", "to: {}");
    let count = |allowed| {
        check(
            &(crd.replace("ALLOWED", allowed) + &object),
            "schema-violated",
        )
        .len()
    };
    assert_eq!((count("Service"), count("Pod")), (0, 1));
}

/// cert-manager 1.6 removed `v1alpha2`.
#[test]
fn a_removed_version_is_an_error_if_the_installed_release_lacks_it() {
    let release = |version: &str| {
        let spec = format!("chart: {{spec: {{chart: cert-manager, version: '{version}'}}}}");
        object("helm.toolkit.fluxcd.io/v2 HelmRelease certs", &spec)
    };
    let application = object(
        "argoproj.io/v1alpha1 Application certs",
        "source: {chart: cert-manager, targetRevision: 1.14.*}",
    );
    for (installed, severity) in [
        (String::new(), "warning"),
        (release("v1.5.4"), "warning"),
        (release("1.x"), "warning"),
        (release("<1.7.0"), "warning"),
        (release("v1.5.4") + &application, "warning"),
        (release("v1.6.0"), "error"),
        (release(">=1.12.0 <2.0.0"), "error"),
        (application, "error"),
        (crd(""), "error"),
    ] {
        let files = [
            ("infra/a.yaml", &*installed),
            ("app/a.yaml", &certificate("v1alpha2", "")),
        ];
        let expected = format!("api-version-removed {severity} certain refuses /apiVersion");
        assert_eq!(
            run(&files, "--select api-version-removed .").0,
            [expected],
            "{installed}"
        );
    }
}

#[test]
fn misspelled_references_are_found() {
    for (target, source, spec) in [
        (
            "v1 Secret",
            "source.toolkit.fluxcd.io/v1 GitRepository",
            "secretRef: {name: NAME}",
        ),
        (
            "external-secrets.io/v1 ExternalSecret",
            "monitoring.coreos.com/v1 ServiceMonitor",
            "endpoints: [{basicAuth: {password: {name: NAME}}}]",
        ),
        (
            "v1 ConfigMap",
            "helm.toolkit.fluxcd.io/v2 HelmRelease",
            "valuesFrom: [{kind: ConfigMap, name: NAME}]",
        ),
        (
            "v1 Service",
            "traefik.io/v1alpha1 IngressRoute",
            "routes: [{services: [{name: NAME}]}]",
        ),
        (
            "storage.k8s.io/v1 StorageClass",
            "postgresql.cnpg.io/v1 Cluster",
            "storage: {storageClass: NAME}",
        ),
        (
            "networking.istio.io/v1 Gateway",
            "networking.istio.io/v1 VirtualService",
            "gateways: [mesh, NAME]",
        ),
    ] {
        for (name, count) in [("web-primary", 0), ("web-primry", 1), ("elsewhere", 0)] {
            let text = object(&format!("{target} web-primary"), "")
                + &object(&format!("{source} web"), &spec.replace("NAME", name));
            let found = check(&text, "object-ref-not-found");
            let proven = found
                .iter()
                .filter(|finding| !finding.contains(" possible "));
            assert_eq!(proven.count(), count, "{text}");
        }
    }
}

#[test]
fn every_pod_template_is_checked() {
    let pod = "{hostPID: true, containers: [{image: 'web:1'}]}";
    let spec = format!(
        "head: {{podSpec: {pod}}}, workers: [{{template: {{spec: {pod}}}}}], values: {{spec: {pod}}}"
    );
    let found = check(&object("example.org/v1 Farm web", &spec), "host-pid");
    let pointers: Vec<_> = found
        .iter()
        .filter_map(|it| it.rsplit(' ').next())
        .collect();
    assert_eq!(
        pointers,
        [
            "/spec/head/podSpec/hostPID",
            "/spec/workers/0/template/spec/hostPID"
        ]
    );
    assert!(check(&object("kyverno.io/v1 Policy web", &spec), "host-pid").is_empty());
}

#[test]
fn an_override_of_the_operators_pod_is_not_a_workload() {
    let containers = "[{name: elasticsearch}, {name: exporter, image: 'exporter:1'}]";
    let spec = format!("nodeSets: [{{podTemplate: {{spec: {{containers: {containers}}}}}}}]");
    let text = object("elasticsearch.k8s.elastic.co/v1 Elasticsearch logs", &spec);
    assert!(check(&text, "probe-missing,memory-limit-missing").is_empty());
}

#[test]
fn tables_are_small_documented_and_consistent() {
    let files = fs::read_dir("crates/api/schemas/operators").unwrap();
    let bytes: u64 = files.map(|it| it.unwrap().metadata().unwrap().len()).sum();
    assert!(bytes < 4_000_000, "{bytes} bytes");
    let page = fs::read_to_string("docs/custom-resources.md").unwrap();
    for operator in Operator::all() {
        assert!(
            page.contains(&format!("`{}`", operator.name)),
            "{operator} is not documented"
        );
        assert!(!operator.kinds().is_empty(), "{operator} has no kinds");
    }
    for row in lifecycles().iter().filter(|row| row.removed.is_some()) {
        assert!(
            OperatorKind::find(row.api_version, row.kind).is_none(),
            "still served: {row:?}"
        );
    }
}

/// Corrupts Rook's examples in several ways, and compares the built-in table with the CRDs that it was made from.
#[needs_shared("custom-kinds")]
#[needs_shared("corpus")]
#[test]
fn a_table_finds_the_same_faults_as_its_crds() {
    let (path, examples) = (shared("custom-kinds/crds/rook.yaml"), shared("corpus/rook"));
    let (mut tree, mut crds, mut count) = (Tree::default(), CustomKinds::default(), 0);
    let text = fs::read_to_string(path)
        .unwrap()
        .replace("x-kubernetes-validations", "x-ignored");
    tree.parse(&text, Syntax::Yaml);
    crds.add(&tree);
    let describe = |faults: Vec<Fault>| {
        Vec::from_iter(
            faults
                .iter()
                .map(|it| format!("{} {:?}", it.node.id(), it.problem)),
        )
    };
    for file in [
        "cluster.yaml",
        "filesystem.yaml",
        "object.yaml",
        "pool.yaml",
    ] {
        for (from, to) in [
            ("e:", ":"),
            (": true", ": 7"),
            (": 3", ": -3"),
            (": false", ": []"),
        ] {
            let text = fs::read_to_string(examples.join(file))
                .unwrap()
                .replace(from, to);
            tree.parse(&text, Syntax::Yaml);
            for root in tree.documents().filter_map(|it| it.root()) {
                let known =
                    OperatorKind::find("ceph.rook.io/v1", &root.text_at("kind").unwrap()).unwrap();
                let expected = describe(crds.faults(root, known.api_version, known.kind, NEWEST));
                assert_eq!(describe(known.faults(root, NEWEST)), expected, "{file}");
                count += expected.len();
            }
        }
    }
    assert!(count > 40, "only {count} faults");
}
