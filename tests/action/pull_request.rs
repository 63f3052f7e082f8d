//! The action on a pull request, in a shallow clone of its merge commit, as `actions/checkout` makes it.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use seaworthy_testing::needs_program;

use super::Runner;
use super::api::{Api, TOKENS};

const BOT: &str = "github-actions[bot]";

impl Runner {
    /// `main` has the Pod with its error. The branch has `change`, and `main` has moved on since then.
    fn for_pull_request(change: &str) -> (Self, Api) {
        let (mut runner, api) = (Self::new(), Api::start());
        runner.api.clone_from(&api.address);
        runner.event.extend([
            ("base_ref", "main".to_owned()),
            ("event.pull_request.number", "7".to_owned()),
            ("token", TOKENS[0].to_owned()),
        ]);
        runner.shell(
            "mv work origin; cd origin; git init -qb main; git add .; git commit -qm first; git branch topic
            printf 'apiVersion: v1\\nkind: Namespace\\nmetadata: {name: of-others}\\n' >shop/others.yaml
            git add .; git commit -qm others",
        );
        runner.push(change);
        (runner, api)
    }

    fn push(&self, change: &str) {
        self.shell(&format!(
            "cd origin; git checkout -q topic; {change}; git add .; git commit -qm change
            git checkout -q --detach main; git merge -q --no-ff -m merge topic; git update-ref refs/pull/7/merge HEAD
            cd ..; rm -rf work; git init -q work; cd work; git remote add origin \"file://$PWD/../origin\"
            git fetch -q --depth=1 origin refs/pull/7/merge; git checkout -q FETCH_HEAD"
        ));
    }

    fn shell(&self, script: &str) -> String {
        let mut shell = Command::new("sh");
        shell.args(["-ec", script]).current_dir(&self.home);
        shell
            .env("GIT_CONFIG_GLOBAL", "")
            .env_remove("GIT_DIR")
            .env_remove("GIT_INDEX_FILE");
        for name in [
            "AUTHOR_NAME",
            "AUTHOR_EMAIL",
            "COMMITTER_NAME",
            "COMMITTER_EMAIL",
        ] {
            shell.env(format!("GIT_{name}"), "a@b.example");
        }
        let done = shell.output().unwrap();
        assert!(done.status.success(), "{done:?}");
        String::from_utf8(done.stdout).unwrap()
    }

    /// Puts a script on the path of the jobs.
    fn install(&self, name: &str, script: &str) {
        let file = self.file("bin").join(name);
        fs::create_dir_all(self.file("bin")).unwrap();
        fs::write(&file, format!("#!/bin/sh -e\n{script}\n")).unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o755)).unwrap();
        fs::write(
            self.file("path"),
            format!("{}\n", self.file("bin").display()),
        )
        .unwrap();
    }
}

const ADD_ERROR: &str =
    "sed 's/name: web}/name: api}/; s/hostPID/hostIPC/' shop/pod.yaml >shop/api.yaml";

#[needs_program("jq")]
#[test]
fn only_new_findings_are_reported_and_one_comment_follows_the_branch() {
    let (runner, api) = Runner::for_pull_request(ADD_ERROR);
    (0..100).for_each(|_| api.add("reviewer", "looks good"));
    let job = runner.run(&[("comment", "true")]);
    assert_eq!(
        job.failed.as_deref(),
        Some("Fail on findings"),
        "{}",
        job.log
    );
    assert!(job.log.contains("::error file=shop/api.yaml") && !job.log.contains("host-pid"));
    let head = runner.shell("git -C work rev-parse HEAD");
    let link = format!(
        "(https://github.example/shop/shop/blob/{}/shop/api.yaml#L4)",
        head.trim()
    );
    assert!(job.summary.contains(&link), "{}", job.summary);
    assert!(job.summary.contains("+  hostIPC: true") && !job.summary.contains("of-others"));
    let first = api.comments_of(BOT);
    assert!(
        first.len() == 1 && first[0].ends_with(&job.summary),
        "{first:?} {}",
        job.log
    );

    runner.push("git rm -q shop/api.yaml");
    assert_eq!(runner.run(&[("comment", "true")]).failed, None);
    let second = api.comments_of(BOT);
    assert!(
        second.len() == 1 && second[0].contains("no new findings"),
        "{second:?}"
    );
}

#[needs_program("jq")]
#[test]
fn a_comment_is_written_only_where_it_belongs() {
    let (runner, api) = Runner::for_pull_request("echo hello >README");
    assert_eq!(runner.run(&[("comment", "true")]).failed, None);
    assert_eq!(api.comments_of(BOT), [""; 0], "nothing has changed");

    runner.push(ADD_ERROR);
    let job = runner.run(&[
        ("comment", "true"),
        ("fail-on", "never"),
        ("token", TOKENS[1]),
    ]);
    assert_eq!(job.failed, None);
    assert!(
        job.log
            .contains("::warning title=seaworthy::cannot comment"),
        "{}",
        job.log
    );

    // For the bot, this is a stranger's comment with the same marker.
    for token in [TOKENS[2], TOKENS[0], TOKENS[2]] {
        let job = runner.run(&[("comment", "true"), ("token", token)]);
        assert!(!job.log.contains(token));
    }
    assert_eq!(
        [BOT, "maintainer"].map(|login| api.comments_of(login).len()),
        [1, 1]
    );
}

#[test]
fn without_a_release_the_checkout_is_built_once_and_downloads_are_cached() {
    let (mut runner, _) = Runner::for_pull_request("echo hello >README");
    runner.shell(&format!(
        "mkdir -p action/crates action/rules action/src; cd '{}'; cp -R packaging action.yml Cargo.toml Cargo.lock \"$OLDPWD/action\"
        printf '## [Unreleased]\\n\\n- More.\\n' >\"$OLDPWD/action/CHANGELOG.md\"",
        runner.checkout.display()
    ));
    runner.checkout = runner.file("action");
    // The program that this `cargo` installs leaves a download behind.
    let program = format!(
        "#!/bin/sh\nmkdir -p \"$SEAWORTHY_CACHE_DIR\"; ls \"$SEAWORTHY_CACHE_DIR\"; touch \"$SEAWORTHY_CACHE_DIR/chart.tgz\"\nexec '{}' \"$@\"\n",
        env!("CARGO_BIN_EXE_seaworthy")
    );
    fs::write(runner.file("program"), program).unwrap();
    let cargo = format!(
        "[ \"$1 $2 $3 $4 $5\" = 'install --locked --path . --root' ]; [ -f action.yml ]; mkdir -p \"$6/bin\"; install '{}' \"$6/bin/seaworthy\"",
        runner.file("program").display()
    );
    runner.install("cargo", &cargo);
    let [first, second] = [(); 2].map(|()| runner.run(&[("releases", "")]));
    assert_eq!(
        (&first.failed, &second.failed),
        (&None, &None),
        "{}",
        first.log
    );
    for step in ["Build seaworthy", "Save the build", "Save the downloads"] {
        let has = |steps: &[String]| steps.iter().any(|name| name == step);
        assert!(has(&first.steps) && !has(&second.steps), "{step}");
    }
    assert!(!first.log.contains("chart.tgz") && second.log.contains("chart.tgz"));

    runner.shell("printf '## [Unreleased]\\n\\n## [0.1.0]\\n\\n- All.\\n' >action/CHANGELOG.md");
    runner.install("curl", "exit 22");
    let released = runner.run(&[("releases", "")]).log;
    let address = "cannot download https://github.example/shop/shop/releases/download/v";
    assert!(released.contains(address), "{released}");
}

#[test]
fn the_workflow_in_the_readme_has_ten_lines_and_known_inputs() {
    let readme = fs::read_to_string("README.md").unwrap();
    let mut blocks = readme
        .split("```yaml\n")
        .filter_map(|rest| rest.split("```").next());
    let text = blocks.find(|block| block.starts_with("on:")).unwrap();
    assert!(text.lines().count() <= 10);
    let [workflow, action]: [serde_yaml::Value; 2] =
        [text, include_str!("../../action.yml")].map(|text| serde_yaml::from_str(text).unwrap());
    let with = &workflow["jobs"]["seaworthy"]["steps"][1]["with"];
    let mut inputs = with.as_mapping().unwrap().keys();
    assert!(inputs.all(|name| action["inputs"].get(name).is_some()));
}
