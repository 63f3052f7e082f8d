//! Neovim and Helix, with the settings in `docs/editors.md`.

use std::io::{Read, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

use seaworthy_testing::{needs_program, needs_success};

use super::{CHART, TEMPLATE, project};

#[needs_success("nvim --clean -es +if!has('nvim-0.11')|cquit|endif +quit")]
#[test]
fn neovim_marks_a_template_and_fixes_it() {
    let chart = project(&CHART);
    let home = project(&[
        ("init.lua", documented("lua")),
        ("test.lua", include_str!("neovim.lua")),
    ]);
    let mut neovim = command("nvim", chart.path(), home.path());
    neovim
        .args(["--headless", "-u"])
        .arg(home.path().join("init.lua"))
        .arg("-l")
        .arg(home.path().join("test.lua"));
    let output = neovim.output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    assert_eq!(
        String::from_utf8_lossy(&output.stdout),
        "scalar-type-ambiguous 8080"
    );
    let fixed = fs::read_to_string(chart.path().join("templates/settings.yaml")).unwrap();
    assert_eq!(fixed, TEMPLATE.replace("8080", "\"8080\""));
}

#[needs_program("hx")]
#[needs_success("script --version")]
#[test]
fn helix_shows_the_finding_under_the_cursor() {
    let (chart, home) = (
        project(&CHART),
        project(&[("helix/languages.toml", documented("toml"))]),
    );
    // `script` provides the terminal.
    let mut script = command("script", chart.path(), home.path());
    script.args([
        "-qc",
        "stty cols 200 rows 40; timeout --foreground 60 hx templates/settings.yaml:7:21",
        "/dev/null",
    ]);
    let mut helix = script
        .env("TERM", "xterm")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let (mut screen, mut chunk) = (String::new(), [0; 4096]);
    while !screen.contains("scalar-type-ambiguous") {
        let length = helix.stdout.as_mut().unwrap().read(&mut chunk).unwrap();
        assert!(length > 0, "{screen:?}");
        screen += &String::from_utf8_lossy(&chunk[..length]);
    }
    helix.stdin.as_ref().unwrap().write_all(b":q!\r").unwrap();
    helix.wait_with_output().unwrap();
}

/// Returns the first code block in a language.
fn documented(language: &str) -> &'static str {
    let mut blocks = include_str!("../../docs/editors.md").split("```");
    blocks
        .find_map(|block| block.strip_prefix(language))
        .unwrap()
}

fn command(program: &str, directory: &Path, home: &Path) -> Command {
    let built = Path::new(env!("CARGO_BIN_EXE_seaworthy")).parent().unwrap();
    let mut command = Command::new(program);
    command.current_dir(directory).env(
        "PATH",
        format!("{}:{}", built.display(), env::var("PATH").unwrap()),
    );
    command.envs(["HOME", "XDG_CONFIG_HOME"].map(|name| (name, home)));
    command
}
