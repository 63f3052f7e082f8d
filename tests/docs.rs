//! The documentation shows real output.
//!
//! Reruns every `console` block in `README.md` and `docs/`, and redraws the README's picture. `SEAWORTHY_WRITE=1`
//! updates the files instead of failing.

use std::ffi::OsString;
use std::fs;
use std::path::PathBuf;

use assert_cmd::Command;

#[cfg(unix)]
use seaworthy_testing::shell;

fn pages() -> Vec<PathBuf> {
    let mut pages =
        Vec::from(["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md"].map(PathBuf::from));
    pages.extend(
        fs::read_dir("docs")
            .unwrap()
            .map(|entry| entry.unwrap().path()),
    );
    pages.retain(|page| page.extension().is_some_and(|extension| extension == "md"));
    pages.sort();
    pages
}

#[test]
fn links_lead_to_files() {
    let mut broken = Vec::new();
    for page in pages() {
        let text = fs::read_to_string(&page).unwrap();
        let links = text
            .split("](")
            .skip(1)
            .filter_map(|rest| rest.split_once(')'));
        for (link, _) in links.filter(|(link, _)| !link.contains("://")) {
            let target = page.parent().unwrap().join(link.split('#').next().unwrap());
            if !target.exists() {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

/// Every `seaworthy` command in a code block must parse.
#[test]
fn commands_are_understood() {
    let mut wrong = Vec::new();
    let mut seen = 0;
    for page in pages() {
        let text = fs::read_to_string(&page).unwrap();
        let blocks = text.split("```").skip(1).step_by(2);
        for line in blocks
            .filter(|block| !block.starts_with("console"))
            .flat_map(str::lines)
        {
            for mut typed in commands(line) {
                // The parser requires this path to exist.
                if let Some(flag) = typed.iter().position(|word| *word == "--schema-location") {
                    typed[flag + 1] = "fixtures/widgets/schemas";
                }

                seen += 1;
                if let Err(failure) = seaworthy::cli::parse(typed.iter().map(OsString::from)) {
                    wrong.push(format!("{}: {typed:?}: {failure:?}", page.display()));
                }
            }
        }
    }
    assert!(
        seen > 10 && wrong.is_empty(),
        "{seen}: {}",
        wrong.join("\n")
    );
}

/// Returns the arguments of each `seaworthy` command in a line, up to a comment or shell operator.
fn commands(line: &str) -> Vec<Vec<&str>> {
    let words: Vec<_> = line
        .split_whitespace()
        .map(|word| word.trim_matches(['\'', '"']))
        .collect();
    let starts = words.windows(2).enumerate().filter(|(_, words)| {
        let known = [
            "check",
            "diff",
            "survey",
            "explain",
            "rules",
            "test",
            "completions",
            "man",
            "import",
            "init",
            "render",
            "download",
            "server",
        ];
        words[0].ends_with("seaworthy") && known.contains(&words[1])
    });
    starts
        .map(|(at, _)| {
            let rest = words[at..].iter().copied();
            rest.take_while(|word| !["|", "||", "&&", ">", "#"].contains(word))
                .collect()
        })
        .collect()
}

/// The manifests that a page shows as examples to follow have no findings.
#[test]
fn recipe_manifests_have_no_findings() {
    let page = fs::read_to_string("docs/ci.md").unwrap();
    let manifests: Vec<_> = page
        .split("```yaml\n")
        .skip(1)
        .map(|rest| rest.split("```").next().unwrap())
        .filter(|block| block.contains("apiVersion: "))
        .collect();
    assert!(!manifests.is_empty());
    for manifest in manifests {
        let ran = Command::new(env!("CARGO_BIN_EXE_seaworthy"))
            .args([
                "check",
                "--fail-on",
                "info",
                "--stdin-filename",
                "docs/ci.md",
                "-",
            ])
            .write_stdin(manifest)
            .output()
            .unwrap();
        assert!(
            ran.status.success(),
            "{}",
            String::from_utf8_lossy(&ran.stdout)
        );
    }
}

/// The format's keys and facts come from the types that parse it.
#[test]
fn every_rule_key_is_documented() {
    let page = fs::read_to_string("docs/rules.md").unwrap();
    let format = fs::read_to_string("crates/engine/src/file/mod.rs").unwrap();
    let mut words: Vec<_> = format
        .lines()
        .filter_map(|line| line.trim().strip_prefix("pub ")?.split_once(": "))
        .map(|(field, _)| field.trim_start_matches("r#").replace('_', "-"))
        .filter(|field| field != "this")
        .collect();
    let facts = format
        .split_once("pub enum Predicate {")
        .unwrap()
        .1
        .split_once("\n}")
        .unwrap()
        .0;
    let variants = facts
        .lines()
        .filter_map(|line| line.trim().strip_suffix(','));
    words.extend(variants.filter(|variant| !variant.contains(' ')).map(kebab));
    assert!(words.len() > 30, "{words:?}");
    words.retain(|word| !page.contains(&format!("`{word}`")));
    assert!(words.is_empty(), "docs/rules.md does not explain {words:?}");
}

fn kebab(variant: &str) -> String {
    let mut word = String::new();
    for letter in variant.chars() {
        if letter.is_uppercase() && !word.is_empty() {
            word.push('-');
        }
        word.extend(letter.to_lowercase());
    }
    word
}

/// Runs the multi-repository script against local repositories.
#[cfg(unix)]
#[test]
fn the_fleet_is_linted_repository_by_repository() {
    let page = fs::read_to_string("docs/ci.md").unwrap();
    let script = page
        .split("```sh\n")
        .find(|block| block.starts_with("# lint-fleet.sh"));
    let script = script.unwrap().split("```").next().unwrap();
    let home = tempfile::TempDir::new().unwrap();
    let here = home.path().display();
    fs::write(home.path().join("lint-fleet.sh"), script).unwrap();
    let names = ["one/web", "two/web", "two/gone", "two/empty"];
    let addresses = names.map(|name| format!("https://forge.example/{name}.git\n"));
    fs::write(home.path().join("repositories"), addresses.concat()).unwrap();

    let program = PathBuf::from(env!("CARGO_BIN_EXE_seaworthy"));
    let steps = format!(
        r#"
        export GIT_CONFIG_GLOBAL={here}/gitconfig GIT_CONFIG_NOSYSTEM=1 PATH={}:$PATH
        git config --global url.file://{here}/forge/.insteadOf https://forge.example/
        git config --global user.name ci
        git config --global user.email ci@example.org
        for name in one/web two/web two/empty; do
          git init --quiet {here}/forge/$name.git
          [ $name = two/empty ] || cp -r fixtures/store {here}/forge/$name.git/deploy
          git -C {here}/forge/$name.git add .
          git -C {here}/forge/$name.git commit --quiet --allow-empty --message first
        done
        mkdir {here}/reports {here}/scratch
        cd {here}/scratch
        for shard in 0 1 2; do sh -eu ../lint-fleet.sh $shard 3 ../reports; done
        "#,
        program.parent().unwrap().display()
    );
    let ran = shell::typed("sh").args(["-euc", &steps]).run();
    assert_eq!(ran.code, Some(0), "{}", ran.stderr);

    let report = |name: &str| fs::read_to_string(home.path().join("reports").join(name)).unwrap();
    for name in ["one/web", "two/web"] {
        let lines = report(&format!("{}.jsonl", name.replace('/', ".")));
        let path = format!("\"path\":\"{name}/deploy/builder.yaml\"");
        assert!(lines.contains(&path), "{lines}");
    }
    assert_eq!(report("two.empty.jsonl"), "");
    assert_eq!(report("failed.0"), addresses[2]);
}

/// The commands are those of a Unix shell.
#[cfg(unix)]
mod real_output {
    use std::path::Path;
    use std::{env, fs};

    use super::pages;
    use seaworthy_testing::shell;

    #[test]
    fn console_blocks_show_real_output() {
        let wrong: Vec<_> = pages()
            .iter()
            .filter_map(|page| compare(page, &typed_anew(&fs::read_to_string(page).unwrap())))
            .collect();
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    /// The page with the output of every command that follows a `$ ` in a `console` block.
    fn typed_anew(page: &str) -> String {
        let mut anew = String::new();
        let mut in_console = false;
        for line in page.split_inclusive('\n') {
            if line.starts_with("```") {
                in_console = line.trim_end() == "```console";
                anew.push_str(line);
            } else if let Some(command) = line.strip_prefix("$ ").filter(|_| in_console) {
                anew.push_str(line);
                anew.push_str(&output(command.trim_end()));
            } else if !in_console {
                anew.push_str(line);
            }
        }
        anew
    }

    /// Returns the output of a command in the project's directory.
    fn output(command: &str) -> String {
        let program = Path::new(env!("CARGO_BIN_EXE_seaworthy")).parent().unwrap();
        let path = format!("PATH={}:$PATH; {command}", program.display());
        let ran = shell::typed("sh")
            .inside(env!("CARGO_MANIFEST_DIR"))
            .args(["-c", &format!("exec 2>&1; {path}")])
            .run();
        assert!(
            ran.code.is_some() && ran.stderr.is_empty(),
            "{}",
            ran.stderr
        );
        ran.stdout
    }

    #[test]
    fn the_index_lists_every_rule() {
        let table = output("seaworthy rules --format markdown");
        let page = format!(
            "# Rule index\n\nSearch this page for a field or topic. `seaworthy explain ID` shows a rule's page.\n\n{table}"
        );
        assert_eq!(compare(Path::new("docs/rule-index.md"), &page), None);
    }

    #[test]
    fn the_picture_is_drawn_from_real_output() {
        let command = "seaworthy check fixtures/shop/wiki";
        let painted = output(&format!("{command} --format full --color always"));
        let screen = format!("$ {command}\n{painted}");
        let plain = output(&format!("{command} --format full"));
        let longest = plain
            .lines()
            .map(|line| line.chars().count())
            .max()
            .unwrap();
        let picture = anstyle_svg::Term::new()
            // Some monospace fonts are wider than the library assumes.
            .min_width_px(longest * 9 + 40)
            .palette(anstyle_svg::WIN10_CONSOLE)
            .render_svg(&screen);
        assert_eq!(compare(Path::new("docs/seaworthy.svg"), &picture), None);
    }

    /// Reports an outdated file, unless it was just rewritten.
    fn compare(file: &Path, expected: &str) -> Option<String> {
        let text = fs::read_to_string(file).unwrap_or_default();
        if text == expected {
            return None;
        }
        if env::var_os("SEAWORTHY_WRITE").is_some() {
            fs::write(file, expected).unwrap();
            return None;
        }
        let changed = |(shown, real): &(&str, &str)| shown != real;
        let lines = text.lines().zip(expected.lines()).find(changed);
        Some(format!(
            "{} does not show what is printed, which `SEAWORTHY_WRITE=1 cargo test --test program docs::` changes; first in: {lines:?}",
            file.display()
        ))
    }
}
