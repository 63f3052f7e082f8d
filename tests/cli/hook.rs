//! The hooks of `.pre-commit-hooks.yaml`, run by the real pre-commit with the program that is already built.

use std::path::Path;
use std::{env, iter};

use seaworthy_testing::needs_program;
use seaworthy_testing::shell::{Ran, typed};
use tempfile::TempDir;

use super::SOUND;
use super::since::Repository;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  hostPID: true\n  containers: [{name: web, image: 'web:1.0.0'}]\n";

/// A repository that uses the hooks.
struct Hooked {
    shop: Repository,
    _hooks: Repository,
    home: TempDir,
}

impl Hooked {
    fn new() -> Self {
        let hooks = Repository::of(&[(
            ".pre-commit-hooks.yaml",
            include_str!("../../.pre-commit-hooks.yaml"),
        )]);
        let (path, commit) = (hooks.path(), hooks.git(&["rev-parse", "HEAD"]));
        let configuration = format!(
            "repos: [{{repo: {path:?}, rev: '{}', hooks: [{{id: seaworthy-system}}, {{id: seaworthy-all-system}}]}}]\n",
            commit.trim()
        );
        Self {
            shop: Repository::of(&[
                (".pre-commit-config.yaml", &configuration),
                ("app/sound.yaml", SOUND),
            ]),
            _hooks: hooks,
            home: tempfile::tempdir().unwrap(),
        }
    }

    fn run(&self, args: &[&str]) -> Ran {
        let built = Path::new(env!("CARGO_BIN_EXE_seaworthy")).parent().unwrap();
        let path = env::var_os("PATH").unwrap();
        let path = env::join_paths(iter::once(built.to_owned()).chain(env::split_paths(&path)));
        let mut command = typed("pre-commit").inside(self.shop.path());
        command
            .0
            .env("PATH", path.unwrap())
            .env("PRE_COMMIT_HOME", self.home.path());
        command.args(["run"]).args(args).run()
    }

    fn stage(&self, files: &[(&str, &str)]) {
        self.shop.write(files);
        self.shop.git(&["add", "--all"]);
    }
}

#[needs_program("pre-commit")]
#[test]
fn a_new_error_stops_the_commit_and_an_old_one_is_not_passed_in_silence() {
    let hooked = Hooked::new();
    hooked.stage(&[("app/pod.yaml", POD)]);
    hooked.run(&["seaworthy-system"]).exits(1).says("host-pid");
    hooked.shop.commit("error");
    hooked
        .run(&["seaworthy-system", "--all-files"])
        .exits(0)
        .says("nothing was compared");
    hooked
        .run(&["seaworthy-all-system", "--all-files"])
        .exits(1)
        .says("host-pid");
}

#[needs_program("pre-commit")]
#[test]
fn a_range_of_commits_is_checked_even_if_its_end_is_not_checked_out() {
    let hooked = Hooked::new();
    let range = |from, to| hooked.run(&["seaworthy-system", "--from-ref", from, "--to-ref", to]);
    hooked
        .shop
        .git(&["switch", "--quiet", "--create", "change"]);
    hooked.stage(&[("app/pod.yaml", POD)]);
    hooked.shop.commit("error");
    hooked.stage(&[("app/more.yaml", &SOUND.replace("settings", "more"))]);
    hooked.shop.commit("harmless");
    range("main", "HEAD").exits(1).says("host-pid");
    range("HEAD~", "HEAD")
        .exits(0)
        .keeps_quiet_about("host-pid");
    hooked.shop.git(&["switch", "--quiet", "main"]);
    range("main", "change").exits(1).says("app/pod.yaml:5:");
    range("change~", "change")
        .exits(0)
        .keeps_quiet_about("host-pid");
}

#[needs_program("pre-commit")]
#[test]
fn changed_files_that_cannot_be_checked_are_named() {
    let hooked = Hooked::new();
    let template = "apiVersion: v1\nkind: {{ kind }}\n";
    hooked.stage(&[
        ("old/pod.yaml.j2", template),
        (
            "chart/Chart.yaml",
            "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
        ),
        ("chart/templates/a.yaml", "{{ fail \"set a host\" }}\n"),
    ]);
    hooked.shop.commit("old gaps");
    hooked.stage(&[("app/pod.yaml.j2", template)]);
    hooked
        .run(&["seaworthy-system"])
        .says("not checked: app/pod.yaml.j2")
        .keeps_quiet_about("old/")
        .keeps_quiet_about("chart");
    hooked.shop.commit("new gap");
    hooked.stage(&[(
        "chart/templates/a.yaml",
        "{{ fail \"set a host\" }}\nkind: Pod\n",
    )]);
    hooked
        .run(&["seaworthy-system"])
        .says("not checked: `chart`");
}
