//! `download` and `check --download`, with the real `helm`, `git` and `curl` against servers on loopback.

mod charts;
mod hostile;
mod repositories;
mod servers;

use std::fs;
use std::path::PathBuf;

use seaworthy_testing::archive;
use seaworthy_testing::shell::{Ran, Typed, typed};
use tempfile::TempDir;

use servers::WebServer;

/// The Deployment of the chart `web`. It has no resources, which is a warning.
const DEPLOYMENT: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ .Values.replicas | default 2 }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: 'registry.example/web:1.0.0'}]
";

/// A machine with the Git repository `project`, a home directory, a cache, and a server for the directory `served`.
struct Machine {
    directory: TempDir,
    server: WebServer,
}

impl Machine {
    fn new() -> Self {
        let directory = tempfile::tempdir().unwrap();
        let server = WebServer::start(directory.path().join("served"));
        let machine = Self { directory, server };
        let identity = "[user]\nname = a\nemail = a@example.com\n[init]\ndefaultBranch = main\n";
        machine.write("home/.gitconfig", identity);
        machine.write("project/README.md", "");
        machine
    }

    fn path(&self, path: &str) -> PathBuf {
        self.directory.path().join(path)
    }

    fn write(&self, path: &str, bytes: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(path).parent().unwrap()).unwrap();
        fs::write(self.path(path), bytes).unwrap();
    }

    /// Writes a file of the project. `URL` stands for the server.
    fn add(&self, path: &str, text: &str) {
        self.write(
            &format!("project/{path}"),
            text.replace("URL/", &format!("{}/", self.server.url)),
        );
    }

    /// The variables that keep the programs away from the settings of the real user.
    fn variables(&self) -> Vec<(&'static str, String)> {
        let paths = [
            ("HOME", "home"),
            ("XDG_CONFIG_HOME", "home/.config"),
            ("XDG_CACHE_HOME", "home/.cache"),
            ("DOCKER_CONFIG", "home/.docker"),
            ("SEAWORTHY_CACHE_DIR", "cache"),
        ];
        let paths = paths.map(|(name, path)| (name, self.path(path).display().to_string()));
        paths
            .into_iter()
            .chain([("no_proxy", "127.0.0.1".to_owned())])
            .collect()
    }

    fn command(&self, program: &str, directory: &str, arguments: &str) -> Typed {
        let mut command = typed(program).inside(self.path(directory));
        command.0.envs(self.variables());
        command.args(arguments.split(' '))
    }

    fn seaworthy(&self, arguments: &str) -> Typed {
        self.command(env!("CARGO_BIN_EXE_seaworthy"), "project", arguments)
    }

    fn run(&self, arguments: &str) -> Ran {
        self.seaworthy(arguments).run()
    }

    #[track_caller]
    fn tool(&self, directory: &str, line: &str) -> String {
        let (program, arguments) = line.split_once(' ').unwrap();
        let ran = self.command(program, directory, arguments).run();
        ran.exits(0).stdout.clone()
    }

    fn commit(&self, directory: &str) {
        for line in ["git init -q", "git add .", "git commit -qm change"] {
            self.tool(directory, line);
        }
    }

    /// Puts versions of the chart `web`, each with its template, into a chart repository.
    fn publish(&self, repository: &str, versions: &[(&str, &str)]) {
        let directory = format!("served/{repository}");
        for (version, template) in versions {
            self.write(
                &format!("{directory}/web-{version}.tgz"),
                chart(version, template),
            );
        }
        self.tool(&directory, "helm repo index .");
    }
}

fn chart(version: &str, template: &str) -> Vec<u8> {
    let metadata = format!("apiVersion: v2\nname: web\nversion: {version}\n");
    archive(&[
        ("web/Chart.yaml", &metadata),
        ("web/templates/web.yaml", template),
    ])
}

/// A HelmRelease of the chart `web` and its source. The version is in line 8, and the values are in line 10.
fn release(name: &str, url: &str, version: &str, values: &str) -> String {
    format!(
        "apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {{name: {name}, namespace: shop}}
spec:
  chart:
    spec:
      chart: web
      version: {version}
      sourceRef: {{kind: HelmRepository, name: {name}}}
  values: {values}
  interval: 1h
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {{name: {name}, namespace: shop}}
spec: {{url: '{url}', interval: 1h}}
"
    )
}
