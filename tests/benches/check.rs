//! Measures the CPU time of a run relative to only reading the files: `cargo bench --bench check [-- --files N]`.
//! `--files 0` measures only the reference corpus.
//!
//! All stages run interleaved on one thread, and the fastest round counts. An external generator writes the files.

#![expect(clippy::print_stdout, reason = "what it measures is what it says")]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use std::{env, fs, hint, io};

use clock::cpu;
use seaworthy::config::Selection;
use seaworthy::lint::{self, Input, Linter};
use seaworthy_base::span::SourceId;
use seaworthy_engine::Rule;
use seaworthy_model::{Object, objects};
use seaworthy_project::source::{self, Excludes, SourceKind};
use seaworthy_report::{Format, View};
use seaworthy_testing::clock;
use seaworthy_yaml::{Document, Syntax, Tree};

const ROUNDS: usize = 7;

fn main() {
    let Some(generator) = seaworthy_testing::find_shared("bench/gen_manifests.py") else {
        return;
    };
    let files = files_wanted();
    let disk = tempfile::tempdir().expect("a folder for the files");
    let folder = disk.path().join("manifests");
    lint::use_threads(1).expect("one thread");
    first_objects();
    if files != "0" {
        generate(&generator, &["--files", &files], &folder);
        ratios(&folder);
        one_namespace(&generator, disk.path());
        cycles();
    }
    if let Some(corpus) = seaworthy_testing::find_shared("corpus") {
        parse_speed("corpus", &corpus);
        schema_checks(&corpus);
    }
}

/// Writes the same manifests for the same options.
fn generate(generator: &Path, options: &[&str], to: &Path) {
    let mut python = Command::new("python3");
    let status = python
        .arg(generator)
        .args(["--seed", "1"])
        .args(options)
        .arg(to)
        .status();
    assert!(
        status.is_ok_and(|status| status.success()),
        "python3 writes the files"
    );
}

/// Prints what the first object of a version of Kubernetes costs, tables included.
fn first_objects() {
    let text = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: web}]}}";
    let mut tree = Tree::default();
    tree.parse(text, Syntax::Yaml);
    let root = tree.documents().next().and_then(Document::root);
    let root = root.expect("it is a pod");
    let first = (seaworthy_api::OLDEST..=seaworthy_api::NEWEST).map(|minor| {
        let cost = cpu(|| {
            hint::black_box(seaworthy_api::verdict(root, "v1", "Pod", minor));
        });
        cost.as_secs_f64() * 1e3
    });
    let most = first.fold(0.0, f64::max);
    println!("{most:6.3} ms at most for the first object of a version");
}

fn files_wanted() -> String {
    let mut arguments = env::args().skip_while(|argument| argument != "--files");
    arguments.nth(1).unwrap_or_else(|| "10000".to_owned())
}

/// Prints the cost of each stage. Stages are interleaved so that machine load affects them equally.
fn ratios(folder: &Path) {
    let paths = sources(folder);
    let rules = seaworthy_rules::rules().expect("every rule loads");
    let selection = Selection::default_of(&rules);
    let all = Selection::new(&rules, &["all".to_owned()], &[]).expect("there are rules");
    let mut best = [Duration::MAX; 5];
    let mut bytes = 0;
    for _ in 0..ROUNDS {
        let costs = [
            cpu(|| bytes = read(&paths)),
            cpu(|| discover(folder)),
            cpu(|| read_and_parse(&paths)),
            cpu(|| whole_run(folder, &rules, &selection)),
            cpu(|| whole_run(folder, &rules, &all)),
        ];
        for (best, cost) in best.iter_mut().zip(costs) {
            *best = cost.min(*best);
        }
    }
    println!(
        "{} files, {:.1} MB, {} rules",
        paths.len(),
        bytes as f64 / 1e6,
        rules.len()
    );
    let stages = [
        "read",
        "find",
        "read + parse",
        "find + read + parse + lint + report",
        "the same with every rule",
    ];
    for (stage, cost) in stages.iter().zip(best) {
        let ratio = cost.as_secs_f64() / best[0].as_secs_f64();
        println!(
            "{ratio:6.2} × reading  {:8.1} ms  {stage}",
            cost.as_secs_f64() * 1e3
        );
    }
    parse_speed("generated", folder);
}

/// Prints how fast text in memory is parsed.
fn parse_speed(name: &str, folder: &Path) {
    let texts: Vec<_> = sources(folder)
        .iter()
        .filter_map(|path| fs::read_to_string(path).ok())
        .collect();
    let bytes: usize = texts.iter().map(String::len).sum();
    let mut tree = Tree::default();
    let mut parse = || {
        for text in &texts {
            tree.parse(text, Syntax::Yaml);
            hint::black_box(&tree);
        }
    };
    let best = (0..ROUNDS)
        .map(|_| cpu(&mut parse))
        .min()
        .unwrap_or_default();
    println!(
        "{:6.0} MB/s parsed     {:8.1} ms  {name}, {:.1} MB",
        bytes as f64 / 1e6 / best.as_secs_f64(),
        best.as_secs_f64() * 1e3,
        bytes as f64 / 1e6
    );
}

/// Prints the cost of API server validation relative to parsing, file by file as in a real run.
fn schema_checks(corpus: &Path) {
    let texts = sources(corpus).into_iter();
    let texts: Vec<_> = texts
        .filter_map(|path| fs::read_to_string(path).ok())
        .collect();
    let mut tree = Tree::default();
    let mut best = [Duration::MAX; 2];
    let mut count = 0;
    for _ in 0..ROUNDS {
        let mut costs = [Duration::ZERO; 2];
        count = 0;
        for text in &texts {
            costs[0] += cpu(|| tree.parse(text, Syntax::Yaml));
            let documents = tree.documents();
            let read = documents.filter(|document| document.error().is_none());
            let objects: Vec<_> = read
                .flat_map(|document| objects(SourceId::default(), document, None))
                .collect();
            count += objects.len();
            costs[1] += cpu(|| objects.iter().for_each(ask_server));
        }
        for (best, cost) in best.iter_mut().zip(costs) {
            *best = cost.min(*best);
        }
    }
    let [parsed, checked] = best.map(|cost| cost.as_secs_f64() * 1e3);
    println!(
        "{:6.2} × parsing       {checked:8.1} ms  schema and validation of {count} objects",
        checked / parsed,
    );
}

fn ask_server(object: &Object<'_>) {
    let (api, kind) = (&*object.api_version, &*object.kind);
    hint::black_box(seaworthy_api::verdict(
        object.root,
        api,
        kind,
        seaworthy_api::NEWEST,
    ));
}

/// The number of applications in one namespace. Each has two or three objects.
const NAMESPACES: &[usize] = &[375, 3_750, 37_500];

/// Prints the cost per object in one large namespace, which reveals quadratic rules.
fn one_namespace(generator: &Path, disk: &Path) {
    let rules = seaworthy_rules::rules().expect("every rule loads");
    let default = Selection::default_of(&rules);
    let all = Selection::new(&rules, &["all".to_owned()], &[]).expect("there are rules");
    let stream = disk.join("stream.yaml");
    for &applications in NAMESPACES {
        generate(
            generator,
            &["--stream", "--files", &applications.to_string()],
            &stream,
        );
        let text = fs::read_to_string(&stream).expect("it is written");
        let text = text.replace("namespace: team-", "namespace: team # ");
        let objects = text.lines().filter(|line| *line == "---").count();
        for (name, selection) in [("default rules", &default), ("every rule", &all)] {
            let linter = Linter::new(&rules, selection);
            let best = cheapest(|| hint::black_box(linter.lint_texts(vec![manifest(&text)])));
            print_share(
                best,
                objects,
                &format!("{objects} objects of one namespace, {name}"),
            );
        }
    }
}

/// The number of services in a dependency cycle. Each has four objects.
const RINGS: &[usize] = &[6_250, 12_500, 25_000];

/// Prints the cost per object in one long dependency cycle. It must not grow with the set.
fn cycles() {
    let rules = seaworthy_rules::rules().expect("every rule loads");
    let wanted = ["bootstrap-cycle".to_owned()];
    let selection = Selection::new(&rules, &wanted, &[]).expect("the rule is there");
    let linter = Linter::new(&rules, &selection);
    for &services in RINGS {
        let text: String = (0..services).map(|at| in_ring(at, services)).collect();
        let best = cheapest(|| {
            let report = linter.lint_texts(vec![manifest(&text)]);
            assert_eq!(report.findings.len(), 1, "one circle");
        });
        let objects = services * 4;
        print_share(best, objects, &format!("one circle of {objects} objects"));
    }
}

fn manifest(text: &str) -> Input {
    Input {
        path: "manifest.yaml".into(),
        kind: SourceKind::Manifest,
        purpose: Default::default(),
        syntax: seaworthy_yaml::Syntax::Yaml,
        text: Ok(text.into()),
    }
}

/// The least CPU time of three tries.
fn cheapest<T>(mut lint: impl FnMut() -> T) -> Duration {
    let tries = (0..3).map(|_| cpu(|| drop(lint())));
    tries.min().unwrap_or_default()
}

fn print_share(cost: Duration, objects: usize, what: &str) {
    println!(
        "{:6.2} µs an object    {:8.1} ms  {what}",
        cost.as_secs_f64() * 1e6 / objects as f64,
        cost.as_secs_f64() * 1e3
    );
}

/// A service that waits for a Secret which is filled from the next one.
fn in_ring(at: usize, services: usize) -> String {
    let next = (at + 1) % services;
    format!(
        "---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: s{at}, namespace: ring}}
spec:
  template:
    metadata: {{labels: {{app: s{at}}}}}
    spec: {{containers: [{{name: app, image: app, envFrom: [{{secretRef: {{name: s{at}}}}}]}}]}}
---
apiVersion: v1
kind: Service
metadata: {{name: s{at}, namespace: ring}}
spec: {{selector: {{app: s{at}}}, ports: [{{port: 80}}]}}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {{name: s{at}, namespace: ring}}
spec: {{secretStoreRef: {{kind: SecretStore, name: s{at}}}}}
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata: {{name: s{at}, namespace: ring}}
spec: {{provider: {{vault: {{server: \"http://s{next}.ring.svc\"}}}}}}
"
    )
}

/// Every YAML file below a directory.
fn sources(folder: &Path) -> Vec<PathBuf> {
    let walk = walkdir::WalkDir::new(folder)
        .sort_by_file_name()
        .into_iter()
        .flatten();
    let is_yaml = |path: &Path| {
        path.extension()
            .is_some_and(|extension| extension == "yaml" || extension == "yml")
    };
    walk.map(walkdir::DirEntry::into_path)
        .filter(|path| is_yaml(path))
        .collect()
}

fn read(paths: &[PathBuf]) -> usize {
    paths
        .iter()
        .map(|path| hint::black_box(fs::read(path)).map_or(0, |bytes| bytes.len()))
        .sum()
}

fn discover(folder: &Path) {
    let found = source::discover(&[folder.to_owned()], &Excludes::default(), None);
    hint::black_box(found.expect("the folder is there"));
}

fn read_and_parse(paths: &[PathBuf]) {
    let mut tree = Tree::default();
    for text in paths
        .iter()
        .filter_map(|path| fs::read_to_string(path).ok())
    {
        tree.parse(&text, Syntax::Yaml);
        hint::black_box(&tree);
    }
}

fn whole_run(folder: &Path, rules: &[Rule], selection: &Selection) {
    let discovery = source::discover(&[folder.to_owned()], &Excludes::default(), None)
        .expect("the folder is there");
    let linter = Linter::new(rules, selection);
    let report = linter.lint(&discovery, &|_| ());
    seaworthy_report::write(Format::Concise, &report, &View::default(), &mut io::sink())
        .expect("a sink takes everything");
}
