//! `--since` and `--diff-base`, in repositories that git itself has made.

use std::fs;
use std::path::Path;
use std::process::Command;

use seaworthy_testing::shell::Ran;
use tempfile::TempDir;

use super::seaworthy;

/// A repository, and its work tree.
pub(crate) struct Repository(TempDir);

impl Repository {
    /// With one commit, which has these files.
    pub(crate) fn of(files: &[(&str, &str)]) -> Self {
        let repository = Self::new();
        repository.write(files);
        repository.commit("first");
        repository
    }

    fn new() -> Self {
        Self::with_hashes("sha1")
    }

    fn with_hashes(format: &str) -> Self {
        let repository = Self(tempfile::tempdir().unwrap());
        let format = format!("--object-format={format}");
        repository.git(&["init", "--quiet", "--initial-branch", "main", &format]);
        repository
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    pub(crate) fn write(&self, files: &[(&str, &str)]) {
        for (name, text) in files {
            let path = self.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
    }

    pub(crate) fn edit(&self, name: &str, from: &str, to: &str) {
        let path = self.path().join(name);
        let text = fs::read_to_string(&path).unwrap();
        assert!(text.contains(from), "`{from}` is not in {name}");
        fs::write(path, text.replace(from, to)).unwrap();
    }

    pub(crate) fn commit(&self, message: &str) {
        self.git(&["add", "--all"]);
        self.git(&["commit", "--quiet", "--allow-empty", "--message", message]);
    }

    #[track_caller]
    pub(crate) fn git(&self, args: &[&str]) -> String {
        git(self.path(), args)
    }

    /// `check` in the work tree.
    pub(crate) fn check(&self, args: &[&str]) -> Ran {
        check(self.path(), args, &[])
    }

    /// The same, as pre-commit does it.
    pub(crate) fn hook(&self) -> Ran {
        check(self.path(), &["--since", "HEAD"], &[("PRE_COMMIT", "1")])
    }
}

/// Runs Git without any user configuration.
#[track_caller]
fn git(folder: &Path, args: &[&str]) -> String {
    let mut command = Command::new("git");
    command.current_dir(folder).args(args);
    for (name, _) in
        std::env::vars_os().filter(|(name, _)| name.to_string_lossy().starts_with("GIT_"))
    {
        command.env_remove(name);
    }
    for role in ["AUTHOR", "COMMITTER"] {
        command.env(format!("GIT_{role}_NAME"), "somebody");
        command.env(format!("GIT_{role}_EMAIL"), "somebody@acme.example");
    }
    command
        .env("GIT_CONFIG_GLOBAL", "")
        .env("GIT_CONFIG_NOSYSTEM", "1");
    // Submodules are cloned from directories here.
    command.env("GIT_CONFIG_COUNT", "1");
    command.env("GIT_CONFIG_KEY_0", "protocol.file.allow");
    command.env("GIT_CONFIG_VALUE_0", "always");
    let output = command.output().unwrap();
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    assert!(
        output.status.success(),
        "git {args:?}: {}",
        text(&output.stderr)
    );
    text(&output.stdout)
}

fn check(folder: &Path, args: &[&str], env: &[(&str, &str)]) -> Ran {
    let format = ["--format", "concise"]
        .into_iter()
        .filter(|_| !args.contains(&"--format"));
    let mut typed = seaworthy().args(["check"]).args(args).args(format);
    typed.0.env_remove("PRE_COMMIT");
    for (name, value) in env {
        typed.0.env(name, value);
    }
    typed.inside(folder).run()
}

const WEB: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: registry.example/web:1.4.2
";

const SERVICE: &str = "\
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80}]
";

const POD: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: tool}
spec:
  hostPID: true
  containers:
    - name: tool
      image: registry.example/tool:1.4.2
";

const PID: &str = "error host-pid";

/// A web server and its Service, each in a file of its own.
fn shop() -> Repository {
    Repository::of(&[("web.yaml", WEB), ("service.yaml", SERVICE)])
}

#[test]
fn a_renamed_label_breaks_a_service_in_an_unchanged_file() {
    let shop = shop();
    shop.edit("web.yaml", "app: web", "app: shop");
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(1)
        .says("service.yaml:5:")
        .says("error service-selector-unmatched");
    shop.git(&["add", "web.yaml"]);
    shop.check(&["--since", "HEAD"])
        .says("service-selector-unmatched");
    shop.hook().says("service-selector-unmatched");
    shop.commit("renamed");
    shop.check(&["--since", "HEAD~1"])
        .says("service-selector-unmatched");
    shop.check(&["--since", "HEAD"])
        .keeps_quiet_about("service-selector-unmatched");
}

/// A full run reports this only as `info`, because the pods might be defined elsewhere.
#[test]
fn a_reference_broken_by_the_change_is_certain() {
    let rendered = |text: &str| format!("---\n# Source: shop/templates/all.yaml\n{text}");
    let other = WEB.replace("web", "search");
    let all = [WEB, SERVICE, &other].map(rendered).concat();
    let shop = Repository::of(&[("all.yaml", &all)]);
    let wanted = "service-selector-unmatched";
    // Remove the Service's pods from the file that has both.
    shop.write(&[("all.yaml", &[SERVICE, &other].map(rendered).concat())]);
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(1).says(&format!("error {wanted}"));
    shop.check(&[]).exits(0).keeps_quiet_about(wanted);
    // A new Service might have its pods elsewhere.
    shop.write(&[("all.yaml", &all)]);
    let more = rendered(&SERVICE.replace("web", "more"));
    shop.write(&[("more.yaml", &more)]);
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(0).keeps_quiet_about(wanted);
}

#[test]
fn existing_findings_are_not_reported() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    tools.check(&[]).exits(1).says(PID);
    tools.edit(
        "tool.yaml",
        "spec:\n  hostPID: true\n  containers:",
        "# moved\nspec:\n  containers:",
    );
    let text = fs::read_to_string(tools.path().join("tool.yaml")).unwrap();
    fs::write(
        tools.path().join("tool.yaml"),
        format!("{text}  hostPID: true\n"),
    )
    .unwrap();
    let ran = tools.check(&["--since", "HEAD"]);
    ran.exits(0)
        .keeps_quiet_about(PID)
        .says("existing with 1 error");
    tools
        .check(&["--since", "HEAD", "--show", "existing"])
        .exits(0)
        .says("hidden: existing, because it existed at `HEAD`");
    tools.edit(
        "tool.yaml",
        "  hostPID: true\n",
        "  hostPID: true\n  hostIPC: true\n",
    );
    let ran = tools.check(&["--since", "HEAD"]);
    ran.exits(1).says("error host-ipc").keeps_quiet_about(PID);
    let quiet = tools.check(&["--since", "HEAD", "--quiet"]);
    assert_eq!(quiet.stderr, "");
}

#[test]
fn moving_a_file_adds_no_findings() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    fs::create_dir(tools.path().join("deploy")).unwrap();
    tools.git(&["mv", "tool.yaml", "deploy/pod.yaml"]);
    tools
        .check(&["--since", "HEAD"])
        .exits(0)
        .keeps_quiet_about(PID);
}

#[test]
fn a_copy_of_an_existing_finding_is_new() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    tools.write(&[("other.yaml", &POD.replace("name: tool", "name: other"))]);
    let ran = tools.check(&["--since", "HEAD"]);
    ran.exits(1)
        .says("other.yaml:5:")
        .keeps_quiet_about("tool.yaml:");
}

#[test]
fn no_changes_exits_early_and_still_writes_reports() {
    let shop = Repository::of(&[("tool.yaml", POD), ("notes.txt", "one\n")]);
    shop.write(&[("notes.txt", "two\n")]);
    let ran = shop.check(&["--since", "HEAD", "--output", "sarif=out.sarif"]);
    ran.exits(0)
        .complains("no manifest has changed since `HEAD`");
    let sarif = fs::read_to_string(shop.path().join("out.sarif")).unwrap();
    let sarif: serde_json::Value = serde_json::from_str(&sarif).unwrap();
    assert_eq!(sarif["runs"][0]["results"], serde_json::json!([]));
    fs::write(shop.path().join("tool.yaml"), POD).unwrap();
    shop.check(&["--since", "HEAD"])
        .complains("no manifest has changed");
}

#[test]
fn deleting_an_object_breaks_references_elsewhere() {
    let pod = POD.replace("  hostPID: true\n", "").replace(
        "1.4.2\n",
        "1.4.2\n      envFrom: [{configMapRef: {name: settings}}]\n",
    );
    let settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {a: b}\n";
    let other = settings.replace("settings", "others");
    let complete = "clusters: [{name: shop, paths: ['**'], complete: true}]\n";
    let files = [
        ("pod.yaml", &*pod),
        ("settings.yaml", settings),
        ("others.yaml", &other),
        ("seaworthy.yaml", complete),
    ];
    let shop = Repository::of(&files);
    shop.git(&["rm", "--quiet", "settings.yaml"]);
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(1)
        .says("pod.yaml:8:")
        .says("error config-map-ref-not-found");
    // Untracked files are not part of the commit.
    shop.write(&[("settings.yaml", settings)]);
    shop.check(&["--since", "HEAD"])
        .keeps_quiet_about("config-map-ref-not-found");
    shop.hook().exits(1).says("config-map-ref-not-found");
}

#[test]
fn a_hook_checks_only_tracked_files() {
    let shop = shop();
    shop.write(&[("tool.yaml", POD)]);
    shop.check(&["--since", "HEAD"]).exits(1).says(PID);
    shop.hook().exits(0).complains("no manifest has changed");
    shop.git(&["add", "tool.yaml"]);
    shop.hook().exits(1).says(PID);
}

#[test]
fn before_the_first_commit_everything_is_new() {
    let shop = Repository::new();
    shop.write(&[("tool.yaml", POD)]);
    shop.check(&["--since", "HEAD"]).exits(1).says(PID);
    shop.git(&["add", "--all"]);
    shop.hook().exits(1).says(PID);
}

#[test]
fn a_branch_reports_only_its_own_findings() {
    let shop = shop();
    shop.git(&["switch", "--quiet", "--create", "topic"]);
    shop.write(&[("topic.yaml", &POD.replace("hostPID", "hostIPC"))]);
    shop.commit("topic");
    shop.git(&["switch", "--quiet", "main"]);
    // Main has fixed a finding that the branch still has.
    shop.edit("web.yaml", "1.4.2", "1.4.3");
    shop.write(&[("tool.yaml", POD)]);
    shop.commit("main");
    shop.git(&["switch", "--quiet", "topic"]);
    for args in [["--diff-base", "main"], ["--since", "main"]] {
        let ran = shop.check(&args);
        ran.exits(1).says("error host-ipc").keeps_quiet_about(PID);
    }
    shop.write(&[("tool.yaml", POD)]);
    shop.check(&["--diff-base", "main"])
        .says("error host-ipc")
        .says(PID);
    shop.check(&["--since", "main"])
        .says("error host-ipc")
        .keeps_quiet_about(PID);
}

#[test]
fn any_revision_syntax_works() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    tools.git(&["tag", "--annotate", "v1", "--message", "one"]);
    let hash = tools.git(&["rev-parse", "HEAD"]);
    tools.write(&[("other.yaml", &POD.replace("tool", "other"))]);
    tools.commit("second");
    tools.git(&["gc", "--quiet"]);
    for name in [
        "v1",
        hash.trim(),
        &hash[..8],
        "HEAD~1",
        "HEAD^",
        "main~1",
        "@~",
    ] {
        let ran = tools.check(&["--since", name]);
        ran.exits(1)
            .says("other.yaml")
            .keeps_quiet_about("tool.yaml:");
    }
}

#[test]
fn the_current_configuration_applies() {
    let opt_in = "select: [default, image-digest-missing]\nfail-on: warning\n";
    let shop = shop();
    shop.write(&[("seaworthy.yaml", opt_in)]);
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(0).keeps_quiet_about("image-digest-missing");
}

#[test]
fn removing_a_suppression_makes_a_finding_new() {
    let marked = POD.replace(
        "hostPID: true",
        "hostPID: true # seaworthy: ignore[host-pid] it is a tool",
    );
    let tools = Repository::of(&[("tool.yaml", &marked)]);
    tools.edit(
        "tool.yaml",
        " # seaworthy: ignore[host-pid] it is a tool",
        "",
    );
    tools.check(&["--since", "HEAD"]).exits(1).says(PID);
}

#[test]
fn sha256_repositories_work() {
    let tools = Repository::with_hashes("sha256");
    tools.write(&[("tool.yaml", &POD.replace("hostPID: true", "hostPID: false"))]);
    tools.commit("first");
    tools.check(&["--since", "HEAD"]).exits(0);
    tools.write(&[("tool.yaml", POD)]);
    tools.check(&["--since", "HEAD"]).exits(1).says(PID);
    tools.git(&["checkout", "--quiet", "-b", "more"]);
    tools.commit("second");
    tools.git(&["gc", "--quiet"]);
    tools.check(&["--diff-base", "main"]).exits(1).says(PID);
}

#[test]
fn a_baseline_also_applies() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    tools.write(&[("other.yaml", &POD.replace("tool", "other"))]);
    tools.check(&["--write-baseline"]).exits(0);
    let ran = tools.check(&["--since", "HEAD", "--baseline", "seaworthy-baseline.json"]);
    ran.exits(0).keeps_quiet_about(PID);
    let both = tools.check(&["--since", "HEAD", "--write-baseline"]);
    both.exits(2);
}

#[test]
fn paths_limit_the_report_from_any_directory() {
    let shop = Repository::of(&[("a/tool.yaml", POD), ("b/web.yaml", WEB)]);
    shop.edit(
        "a/tool.yaml",
        "hostPID: true",
        "hostPID: true\n  hostIPC: true",
    );
    shop.check(&["a", "--since", "HEAD"])
        .exits(1)
        .says("a/tool.yaml:6:");
    shop.check(&["b", "--since", "HEAD"])
        .exits(0)
        .keeps_quiet_about("host-ipc");
    let below = check(&shop.path().join("b"), &["../a", "--since", "HEAD"], &[]);
    below
        .exits(1)
        .says("../a/tool.yaml:6:")
        .keeps_quiet_about(PID);
    let absolute = shop.path().join("a").to_string_lossy().into_owned();
    let outside = check(Path::new("/"), &[&absolute, "--since", "HEAD"], &[]);
    outside.exits(1).says("host-ipc").keeps_quiet_about(PID);
    // A new directory has no earlier findings.
    shop.write(&[("c/tool.yaml", &POD.replace("tool", "third"))]);
    shop.check(&["c", "--since", "HEAD"]).exits(1).says(PID);
}

#[test]
fn old_revisions_are_classified_by_their_own_files() {
    let kustomization = "resources: [web.yaml]\npatches: [{path: patch.yaml}]\n";
    let patch =
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 2}\n";
    let shop = Repository::of(&[
        (".gitignore", "out/\n"),
        ("k/kustomization.yaml", kustomization),
        ("k/web.yaml", WEB),
        ("k/patch.yaml", patch),
        (
            "chart/Chart.yaml",
            "apiVersion: v2\nname: c\nversion: 0.1.0\n",
        ),
        ("chart/templates/pod.yaml", POD),
        ("link/real.yaml", POD),
    ]);
    #[cfg(unix)]
    std::os::unix::fs::symlink("../link", shop.path().join("k/linked")).unwrap();
    shop.commit("linked");
    let before = shop.check(&[]);
    shop.edit(
        "k/web.yaml",
        "image: registry",
        "workingDir: /\n          image: registry",
    );
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(0);
    let errors = |text: &str| text.lines().filter(|line| line.contains(" error ")).count();
    assert!(
        errors(&before.stdout) > 0 && errors(&ran.stdout) == 0,
        "{}",
        ran.stdout
    );
    // The template becomes a manifest with the findings that the chart had.
    shop.git(&["rm", "--quiet", "chart/Chart.yaml"]);
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(0);
    shop.check(&[]).says("chart/templates/pod.yaml:5:");
    // The directory is no longer ignored.
    shop.commit("no chart");
    shop.write(&[("out/pod.yaml", POD), (".gitignore", "")]);
    shop.check(&["--since", "HEAD"])
        .exits(1)
        .says("out/pod.yaml:5:");
}

#[test]
fn comparison_errors_include_help() {
    let shop = shop();
    let unknown = shop.check(&["--since", "release"]);
    unknown
        .exits(2)
        .complains("`release` is not a known revision")
        .complains("help:");
    let unknown = shop.check(&["--since", "origin/main"]);
    unknown.complains("fetch it: `git fetch origin main`");
    let input = shop.check(&["-", "--since", "HEAD"]);
    input
        .exits(2)
        .complains("`--since` and `--diff-base` do not work with standard input");
    let elsewhere = tempfile::tempdir().unwrap();
    fs::write(elsewhere.path().join("pod.yaml"), POD).unwrap();
    let none = check(elsewhere.path(), &["--since", "HEAD"], &[]);
    none.exits(2).complains("`.` is not in a Git repository");
    let other = elsewhere
        .path()
        .join("pod.yaml")
        .to_string_lossy()
        .into_owned();
    shop.check(&[".", &other, "--since", "HEAD"])
        .exits(2)
        .complains("is outside the Git repository");
    shop.git(&["switch", "--quiet", "--orphan", "alone"]);
    shop.write(&[("tool.yaml", POD)]);
    shop.commit("alone");
    let ran = shop.check(&["--diff-base", "main"]);
    ran.exits(2)
        .complains("`main` and `HEAD` have no commit in common")
        .complains("--since main");
    let both = shop.check(&["--diff-base", "main", "--since", "main"]);
    both.exits(2);
}

/// A clone of a repository, through its transport, so that options such as `--depth` count.
fn clone(of: &Repository, options: &[&str]) -> (TempDir, String) {
    let folder = tempfile::tempdir().unwrap();
    let address = format!("file://{}", of.path().display());
    let args = [&["clone", "--quiet"], options, &[&address, "clone"]].concat();
    git(folder.path(), &args);
    let path = folder.path().join("clone").to_string_lossy().into_owned();
    (folder, path)
}

#[test]
fn a_shallow_clone_says_how_to_deepen_it() {
    let shop = shop();
    shop.git(&["switch", "--quiet", "--create", "topic"]);
    shop.write(&[("tool.yaml", POD)]);
    shop.commit("topic");
    shop.git(&["switch", "--quiet", "main"]);
    shop.write(&[("other.yaml", &POD.replace("tool", "other"))]);
    shop.commit("main");
    let (_folder, path) = clone(
        &shop,
        &["--depth", "1", "--no-single-branch", "--branch", "topic"],
    );
    let path = Path::new(&path);
    let ran = check(path, &["--since", "HEAD~1"], &[]);
    ran.exits(2)
        .complains("the clone is shallow")
        .complains("git fetch --unshallow")
        .complains("fetch-depth: 0");
    let ran = check(path, &["--diff-base", "origin/main"], &[]);
    ran.exits(2).complains("the clone is shallow");
    let ran = check(path, &["--since", "origin/main"], &[]);
    ran.exits(1).says("tool.yaml:5:");
    let ran = check(path, &["--since", "main"], &[]);
    ran.exits(2).complains("the clone is shallow");
    git(path, &["fetch", "--quiet", "--unshallow"]);
    check(path, &["--diff-base", "origin/main"], &[])
        .exits(1)
        .says("tool.yaml:5:")
        .keeps_quiet_about("other.yaml");
    check(path, &["--since", "main"], &[])
        .exits(2)
        .complains("there is `origin/main`");
}

#[test]
fn a_partial_clone_says_what_to_fetch() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    tools.git(&["config", "uploadpack.allowFilter", "true"]);
    tools.edit(
        "tool.yaml",
        "hostPID: true",
        "hostPID: true\n  hostIPC: true",
    );
    tools.commit("second");
    let (_folder, path) = clone(&tools, &["--filter=blob:none"]);
    let path = Path::new(&path);
    let ran = check(path, &["--since", "HEAD~1"], &[]);
    ran.exits(2)
        .complains("`tool.yaml`")
        .complains("the clone is partial")
        .complains("git fetch --refetch");
    check(path, &["--since", "HEAD"], &[])
        .exits(0)
        .complains("no manifest has changed");
}

#[test]
fn a_linked_work_tree_shares_the_history() {
    let tools = Repository::of(&[("tool.yaml", POD)]);
    let folder = tempfile::tempdir().unwrap();
    let tree = folder.path().join("tree");
    tools.git(&["worktree", "add", "--quiet", &tree.to_string_lossy()]);
    check(&tree, &["--since", "HEAD"], &[])
        .exits(0)
        .complains("no manifest has changed");
    fs::write(tree.join("other.yaml"), POD.replace("tool", "other")).unwrap();
    let ran = check(&tree, &["--since", "HEAD"], &[]);
    ran.exits(1)
        .says("other.yaml:5:")
        .keeps_quiet_about("tool.yaml:");
}

#[test]
fn a_sparse_checkout_also_limits_the_old_revision() {
    let shop = Repository::of(&[("a/tool.yaml", POD), ("b/web.yaml", WEB)]);
    shop.git(&["sparse-checkout", "set", "a"]);
    assert!(!shop.path().join("b/web.yaml").exists());
    shop.check(&["--since", "HEAD"])
        .exits(0)
        .complains("no manifest has changed");
}

#[test]
fn a_submodule_is_read_at_its_old_revision() {
    let library = Repository::of(&[("tool.yaml", POD)]);
    let shop = shop();
    let address = format!("file://{}", library.path().display());
    shop.git(&["submodule", "--quiet", "add", &address, "library"]);
    shop.commit("library");
    shop.check(&["--since", "HEAD"])
        .exits(0)
        .complains("no manifest has changed");
    library.write(&[("other.yaml", &POD.replace("tool", "other"))]);
    library.commit("other");
    let checked_out = shop.path().join("library");
    git(&checked_out, &["pull", "--quiet"]);
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(1)
        .says("library/other.yaml:5:")
        .keeps_quiet_about("tool.yaml:");
    shop.git(&["add", "library"]);
    shop.hook().exits(1).says("library/other.yaml:5:");
    shop.commit("pulled");
    let (_folder, path) = clone(&shop, &["--recurse-submodules", "--shallow-submodules"]);
    let ran = check(Path::new(&path), &["--since", "HEAD~1"], &[]);
    ran.exits(2)
        .complains("submodule `library` was at commit ")
        .complains("git -C library fetch");
    let (_folder, path) = clone(&shop, &[]);
    check(Path::new(&path), &["--since", "HEAD~1"], &[]).exits(0);
}

#[test]
fn lfs_files_are_read_from_their_store() {
    let name = "4d7a214614ab2935c943f9e0ff69d22eadbb8f32b1258daaa5e2ca24d17e2393";
    let pointer = format!(
        "version https://git-lfs.github.com/spec/v1\noid sha256:{name}\nsize {}\n",
        POD.len()
    );
    let tools = Repository::of(&[("tool.yaml", &pointer)]);
    // Simulates the Git LFS checkout filter.
    tools.write(&[("tool.yaml", &POD.replace("spec:", "# new\nspec:"))]);
    let ran = tools.check(&["--since", "HEAD"]);
    ran.exits(2)
        .complains("`tool.yaml`: object 4d7a2146 of Git LFS is missing")
        .complains("git lfs fetch");
    let store = format!(".git/lfs/objects/4d/7a/{name}");
    tools.write(&[(&store, POD)]);
    let ran = tools.check(&["--since", "HEAD"]);
    ran.exits(0).keeps_quiet_about(PID);
}

#[test]
fn unreadable_input_is_reported() {
    let shop = shop();
    fs::write(shop.path().join(".git/index"), "no index").unwrap();
    let ran = shop.check(&["--since", "HEAD"]);
    ran.exits(2)
        .complains("cannot be read")
        .complains("git status");
}

#[test]
fn a_finding_is_new_when_it_spreads_to_another_overlay() {
    use super::rendering::{BASE, NORTH, PINNED, WEB};
    let repository = Repository::of(&[BASE, ("base/web.yaml", WEB), NORTH, PINNED]);
    repository.edit(PINNED.0, "1.0.0", "1.0.1");
    repository.hook().keeps_quiet_about("image-tag-mutable");
    repository.write(&[(PINNED.0, "resources: [../base]\n")]);
    repository.hook().says("base/web.yaml:11:39");
}

#[test]
fn a_changed_base_shows_what_it_breaks_in_an_overlay() {
    use super::rendering::{BASE, WEB};
    let overlay = "resources: [../base]\nreplicas: [{name: web, count: 3}]\n";
    let repository = Repository::of(&[
        BASE,
        ("base/web.yaml", WEB),
        ("north/kustomization.yaml", overlay),
    ]);
    repository.edit("base/web.yaml", "name: web", "name: shop");
    repository
        .hook()
        .exits(1)
        .says("north/kustomization.yaml:2:");
}

#[test]
fn the_input_of_a_generator_counts_as_a_change() {
    let kustomization = "configMapGenerator: [{name: web, envs: [web.env]}]\n";
    let repository = Repository::of(&[("kustomization.yaml", kustomization), ("web.env", "A=1\n")]);
    repository.write(&[("web.env", "A=1\nA=2\n")]);
    repository.hook().exits(1).says("web.env:2:");
}

#[test]
fn a_changed_helper_leads_to_the_releases_of_its_chart() {
    let release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web}\nspec:\n  chart: {spec: {chart: ./web, sourceRef: {kind: GitRepository, name: shop}}}\n";
    let template = super::rendering::WEB.replace("latest", "{{ include \"tag\" . }}");
    let repository = Repository::of(&[
        ("release.yaml", release),
        (
            "web/Chart.yaml",
            "apiVersion: v2\nname: web\nversion: 1.0.0\n",
        ),
        ("web/templates/web.yaml", &template),
        (
            "web/templates/_tag.tpl",
            "{{ define \"tag\" }}1.0.0{{ end }}",
        ),
    ]);
    repository.edit("web/templates/_tag.tpl", "1.0.0", "latest");
    repository
        .hook()
        .says("image-tag-mutable")
        .keeps_quiet_about("cpu-request-missing");
}
