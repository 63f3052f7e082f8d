//! Builds kustomizations as `kustomize build` 5.8 does, and records which base, patch or option wrote each field.
//!
//! [`build`] builds a directory. Tools that amend a kustomization first, such as Flux and Argo CD, use a [`Builder`]:
//! they read it as a [`Value`], change it, build it, change the objects, and finish.
//!
//! Nothing is downloaded or executed. Remote bases, remote charts and plugins become gaps.
//!
//! It must not know Helm, rules or the disk. `examples/blame.rs` builds an overlay and asks which patch wrote a field.
#![forbid(unsafe_code)]

mod accumulate;
mod builder;
mod charts;
mod emit;
mod field_path;
mod field_spec;
mod fields;
mod finalize;
mod generate;
mod images;
mod json_patch;
mod load;
mod merge;
mod merge_schema;
mod parse;
mod patch;
mod plugins;
mod references;
mod remote;
mod replace;
mod resource;
mod select;
mod tables;
mod transform;
mod value;
mod vars;

use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::{Location, RenderedText, Span};

pub use builder::Builder;
pub use charts::ChartRequest;
pub use emit::{is_plain, to_json};
pub use fields::is_field;
pub use value::{MappingEntry, ScalarKind, SpelledScalar, Value, ValueContent};

/// Ends the reason of the gap for a file such as `.env`.
pub const NOT_IN_GIT: &str = "is not read, because Git ignores it";

/// The names that a kustomization file can have.
pub const FILE_NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// Builds the kustomization in `directory`.
#[must_use]
pub fn build(files: &dyn ProjectFiles, directory: &str, options: BuildOptions) -> Build {
    let mut builder = Builder::new(files, options);
    let objects = builder.read_kustomization(directory).and_then(|file| {
        let missing = || Error::unplaced(format!("`{directory}` has no `kustomization.yaml`"));
        builder.build(directory, &file.ok_or_else(missing)?, Vec::new())
    });
    builder.finish(objects)
}

/// The flags of a build. The default is `kustomize build` without flags.
#[derive(Clone, Copy, Debug, Default)]
pub struct BuildOptions {
    /// Allows files outside the directory of the kustomization that lists them (`LoadRestrictionsNone`).
    pub load_anywhere: bool,
    /// Keeps objects in the order of their files unless `sortOptions` is set, as Flux does.
    pub keep_order: bool,
}

/// The result of a build. The source of each location is an index into `rendered.files`.
#[derive(Clone, Debug, Default)]
pub struct Build {
    /// The objects. Its text is empty after an error. Its files are all files that were read.
    ///
    /// Each key and each scalar is one range. A `- ` has the origin of its item.
    pub rendered: RenderedText,
    /// Why kustomize refuses the kustomization.
    pub error: Option<Error>,
    /// Mistakes that kustomize accepts.
    pub notes: Vec<Note>,
    /// The fields that patches removed.
    pub removals: Vec<Removal>,
}

/// Why a build failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The location to edit; `None` if the directory to build has no readable kustomization.
    pub location: Option<Location>,
    /// One lower-case clause.
    pub message: String,
    /// The fix, in the imperative.
    pub help: Option<String>,
}

/// A mistake that kustomize accepts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The kind of mistake.
    pub kind: NoteKind,
    /// The location to edit.
    pub location: Location,
    /// One lower-case clause.
    pub message: String,
    /// The fix, in the imperative.
    pub help: Option<String>,
}

/// The kinds of [`Note`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteKind {
    /// A field of the kustomization is deprecated.
    DeprecatedField,
    /// An entry of `images` matches no image.
    UnmatchedImage,
    /// A patch has a directive that kustomize ignores.
    IgnoredDirective,
    /// A list item lacks its merge key, so the merge loses items.
    MissingMergeKey,
    /// The target of a patch matches no object.
    UnmatchedPatch,
}

/// A field that a patch removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Removal {
    /// The mapping that had the field, in the rendered text.
    pub parent: Span,
    /// The key of the field.
    pub key: String,
    /// The `null`, `$patch: delete` or `remove` operation.
    pub location: Location,
}

type Result<T = ()> = std::result::Result<T, Error>;

impl Error {
    fn unplaced(message: String) -> Self {
        Self {
            location: None,
            message,
            help: None,
        }
    }

    fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }

    /// Suggests the candidate that `word` is probably a misspelling of.
    fn suggest<'c>(self, word: &str, candidates: impl IntoIterator<Item = &'c str>) -> Self {
        match seaworthy_base::value::near::nearest(word, candidates) {
            Some(near) if near != word => self.help(format!("did you mean `{near}`?")),
            _ => self,
        }
    }
}
