//! Decides whether a rewritten kustomization still builds the same objects.

use std::sync::Arc;

use rayon::prelude::*;
use seaworthy_base::budget::Budget;
use seaworthy_base::files::{Download, ProjectFiles, ReadError, Remote};

use super::Renderer;
use super::job::{Job, JobInputs};
use super::shares::Reserve;

/// A new text for one file.
#[derive(Debug, Hash)]
pub struct Rewrite {
    /// The path of the file in the project.
    pub path: String,
    /// Its new contents.
    pub text: String,
    /// The directories of the kustomizations that must not change.
    pub directories: Vec<String>,
}

impl Renderer<'_> {
    /// Returns for each rewrite whether its kustomizations build the same objects with it. `false` if that is over the budget.
    #[must_use]
    pub fn keep_objects(&self, rewrites: &[Rewrite]) -> Vec<bool> {
        let share = Reserve::new(self.files).for_input() / rewrites.len().max(1);
        let keeps = |rewrite: &Rewrite| {
            let budget = Budget::new(share);
            rewrite.directories.iter().all(|directory| {
                let old = self.kustomization(directory, &budget);
                let new = self.cached((directory, rewrite), &budget, |files, budget| {
                    let (files, inputs) = (Rewritten { files, rewrite }, JobInputs::default());
                    let options = self.settings.kustomize_options();
                    let mut job = Job::new(self, &files, &inputs, budget, options);
                    let objects = job.build_directory(directory);
                    job.finish(objects)
                });
                !budget.is_exhausted() && old.output.text == new.output.text
            })
        };
        rewrites.par_iter().map(keeps).collect()
    }
}

/// The files of the project with one of them replaced.
struct Rewritten<'f> {
    files: &'f dyn ProjectFiles,
    rewrite: &'f Rewrite,
}

impl ProjectFiles for Rewritten<'_> {
    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        match path == self.rewrite.path {
            true => Ok(self.rewrite.text.as_bytes().into()),
            false => self.files.read(path),
        }
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        self.files.list(path)
    }

    fn download(&self, remote: &Remote) -> Download {
        self.files.download(remote)
    }

    fn is_created_locally(&self, path: &str) -> bool {
        self.files.is_created_locally(path)
    }
}
