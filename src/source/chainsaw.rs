//! Finds the files that Chainsaw tests compare with the cluster. They contain partial objects, which are never applied.

use std::path::{Path, PathBuf};

use rustc_hash::FxHashSet;

use super::Source;
use super::path::lexical;
use crate::yaml::Tree;

/// Marks the assertions of all tests as test data.
pub(super) fn mark(sources: &mut [Source]) {
    let is_test =
        |source: &&Source| source.path.contains("chainsaw-test.y") && !source.purpose.is_unapplied;
    let partial: FxHashSet<_> = sources
        .iter()
        .filter(is_test)
        .flat_map(partial_files)
        .collect();
    for source in sources.iter_mut().filter(|_| !partial.is_empty()) {
        source.purpose.is_unapplied |= partial.contains(&lexical(Path::new(&*source.path)));
    }
}

/// <https://kyverno.github.io/chainsaw/latest/operations/>.
fn partial_files(test: &Source) -> Vec<PathBuf> {
    let text = test.read().unwrap_or_default();
    let tree = Tree::from_yaml(&text);
    let roots = tree.documents().filter_map(|document| document.root());
    let operations = roots
        .flat_map(|root| root.items_at("/spec/steps"))
        .flat_map(|step| step.items_at("try"));
    let pointers = ["/assert/file", "/error/file", "/patch/file"];
    let files = operations.take(1024).filter_map(|operation| {
        pointers
            .iter()
            .find_map(|pointer| operation.text_at(pointer))
    });
    files
        .map(|file| lexical(&Path::new(&*test.path).with_file_name(&*file)))
        .collect()
}
