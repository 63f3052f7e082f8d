//! Compares RBAC evaluation with Kubernetes' authorizer. `oracle/rbac/main.go` recorded its results in `verdicts.tsv`.

use seaworthy_base::span::SourceId;
use seaworthy_model::access::{Access, Request};
use seaworthy_model::{ObjectSet, objects};
use seaworthy_yaml::{Syntax, Tree};

const VERDICTS: &str = include_str!("oracle/rbac/verdicts.tsv");
const CLUSTER: &str = include_str!("oracle/rbac/cluster.yaml");

#[test]
fn rules_and_bindings_grant_what_the_authorizer_does() {
    let mut tree = Tree::default();
    tree.parse(CLUSTER, Syntax::Yaml);
    let mut set = ObjectSet::default();
    let source = SourceId::default();
    for document in tree.documents() {
        set.objects.extend(objects(source, document, None));
    }
    let access = Access::of(&set);
    let (mut asked, mut wrong) = (0, Vec::new());
    let mut about = "";
    for line in VERDICTS.lines().filter(|line| !line.starts_with('#')) {
        let (word, text) = line.split_once('\t').unwrap();
        if matches!(word, "rule" | "who") {
            about = line;
            continue;
        }
        let (kind, from) = about.split_once('\t').unwrap();
        let request = request(text);
        let granted = match kind {
            "rule" => is_granted_by(from, request),
            _ => is_allowed(&access, from, request),
        };
        asked += 1;
        if granted != (word == "yes") {
            wrong.push(format!("{about}: {line}"));
        }
    }
    assert!(asked > 1000, "{asked} verdicts");
    let all = wrong.join("\n");
    assert!(wrong.is_empty(), "{} of {asked}:\n{all}", wrong.len());
}

/// A verb, and a path, or a group, a resource and perhaps a name.
fn request(text: &str) -> Request<'_> {
    let words: Vec<_> = text.split(' ').collect();
    match words[..] {
        [verb, path] => Request::Path { verb, path },
        [verb, group, resource, ref name @ ..] => Request::Object {
            verb,
            group: if group == "core" { "" } else { group },
            resource,
            name: name.first().copied().unwrap_or_default(),
        },
        _ => panic!("{text}"),
    }
}

fn is_granted_by(rule: &str, request: Request<'_>) -> bool {
    let mut tree = Tree::default();
    tree.parse(rule, Syntax::Json);
    let document = tree.documents().next().unwrap();
    request.is_granted_by(document.root().unwrap())
}

/// A user, their groups, and the request's namespace.
fn is_allowed(access: &Access<'_, '_>, who: &str, request: Request<'_>) -> bool {
    let words: Vec<_> = who.split(' ').collect();
    let (Some((user, groups)), Some(namespace)) = (
        words[..words.len() - 1].split_first(),
        words.last().filter(|_| words.len() > 1),
    ) else {
        panic!("{who}");
    };
    let is_page = matches!(request, Request::Path { .. });
    let namespace = Some(*namespace).filter(|it| *it != "-" && !is_page);
    access.allows(user, groups, namespace, request)
}
