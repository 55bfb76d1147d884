//! Parses and loads the configuration files of an application.

use std::{
    collections::BTreeMap,
    io::ErrorKind,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    layout::{ResourceLayout, is_yaml},
    required,
    siblings::{self, ProfileFile},
};
use crate::{
    base::source::{Source, is_utf16},
    input::{
        assembly::Files,
        client::Client,
        document::{Change, Comment, Document, EmbeddedText, Entry, GapKind, NewEntry, Syntax, embed},
        layout::BuildFiles,
        syntax::{
            properties,
            yaml::{self, Leaf, Shape},
        },
    },
};

/// A `.properties` or YAML file with one entry for each property.
pub(crate) struct ConfigFile {
    pub(crate) document: Document,
    /// The section, path and shape of each entry in the document.
    leaves: Vec<Leaf>,
    /// The standalone document and its span mapping, if the file is embedded in another.
    embedded: Option<(Document, Arc<dyn EmbeddedText>)>,
}

impl ConfigFile {
    /// Returns the file as a plain client would read it.
    pub(crate) fn as_client(&self) -> Client {
        self.document.clone().into()
    }

    pub(crate) fn parse(source: &Source, is_yaml: bool) -> Self {
        let is_yaml = is_yaml || yaml::is_unnamed_yaml(source);
        Self::of(if is_yaml { yaml::read_properties(source) } else { read_properties(source) })
    }

    fn of((document, leaves): (Document, Vec<Leaf>)) -> Self {
        Self { document, leaves, embedded: None }
    }

    /// Parses a file that is embedded in another, such as a value in a ConfigMap.
    pub(crate) fn parse_embedded(outer: &Source, name: &str, text: Arc<dyn EmbeddedText>) -> Self {
        let inner = Self::parse(&Source::new(name, text.text().into()), is_yaml(name.as_ref()));
        let document = embed(outer, inner.document.clone(), Arc::clone(&text));
        Self { document, leaves: inner.leaves, embedded: Some((inner.document.clone(), text)) }
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = (Entry<'_>, &Leaf)> {
        self.document.entries().zip(&self.leaves)
    }

    /// Returns the number of `---`-separated documents in the file.
    pub(crate) fn section_count(&self) -> usize {
        self.leaves.last().map_or(1, |leaf| leaf.section + 1)
    }

    /// Whether reading stopped at a limit, so that any property may follow.
    pub(crate) fn exceeds_limit(&self) -> bool {
        self.document.gaps().iter().any(|gap| gap.kind == GapKind::LIMIT)
    }

    /// Whether all of the file could be parsed.
    pub(crate) fn is_complete(&self) -> bool {
        matches!(self.document.syntax(), Syntax::Properties | Syntax::Yaml)
            && !self.document.has_parse_error()
    }

    /// Returns an edit that inserts a property into a section. `neighbours` are the indices of the section's
    /// entries, and `after` is the entry to insert after, if any.
    pub(super) fn insert(
        &self,
        neighbours: &[usize],
        after: Option<usize>,
        path: &[String],
        new: NewEntry<'_>,
    ) -> Option<Change> {
        let document = self.embedded.as_ref().map_or(&self.document, |(inner, _)| inner);
        let change = if document.syntax() == Syntax::Yaml {
            yaml::insert_nested(
                document.source(),
                neighbours.iter().map(|&index| document.entry(index)),
                path,
                new,
            )?
        } else {
            let has_sections =
                document.comments().any(|comment| is_separator(&document.source().text(comment.span)));
            let after = if after.is_none() && has_sections { neighbours.last().copied() } else { after };
            document.with_entry(
                after.map(|index| document.entry(index)),
                NewEntry { key: &join_path(path), ..new },
            )?
        };

        match &self.embedded {
            Some((_, text)) => text.outer_change(change),
            None => Some(change),
        }
    }
}

/// Joins path segments into a property name such as `a.b[c.d]`.
pub(super) fn join_path(path: &[String]) -> String {
    path.join(".").replace(".[", "[")
}

fn read_properties(source: &Source) -> (Document, Vec<Leaf>) {
    let document = properties::read(source.clone());
    let separators = separator_lines(&document);
    let leaf = |entry: Entry<'_>| Leaf {
        section: separators.partition_point(|line| *line < entry.line),
        path: Vec::new(),
        shape: Shape::Text,
    };
    let leaves = document.entries().map(leaf).collect();
    (document, leaves)
}

/// Returns the lines that start a new section. Spring Boot's `OriginTrackedPropertiesLoader` ignores a
/// separator that is followed by a comment, or preceded by one with the same comment marker.
fn separator_lines(document: &Document) -> Vec<usize> {
    let lines: Vec<usize> = document.entries().map(|entry| entry.line).collect();
    let next_entry = |comment: &Comment| lines.partition_point(|line| *line < comment.line);
    let marker = |comment: &Comment| document.source().bytes().get(comment.span.start);
    let comments: Vec<Comment> = document.comments().collect();
    let separators = comments.chunk_by(|a, b| next_entry(a) == next_entry(b)).filter_map(|run| {
        let (last, before) = run.split_last()?;
        let follows_comment = before.last().is_some_and(|other| {
            marker(other) == marker(last) && !is_separator(&document.source().text(other.span))
        });
        (is_separator(&document.source().text(last.span)) && !follows_comment).then_some(last.line)
    });
    separators.collect()
}

fn is_separator(comment: &str) -> bool {
    matches!(comment.trim_end(), "#---" | "!---")
}

/// A directory tree from which configuration files can be loaded.
pub(crate) trait ConfigFiles {
    fn load(&self, path: &Path, is_yaml: bool) -> Result<Arc<ConfigFile>, ErrorKind>;

    fn file_names(&self, directory: &Path) -> Vec<String>;

    /// Returns the profiles that requirements name for an application.
    fn required_profiles(&self, _layout: &ResourceLayout) -> Vec<String> {
        Vec::new()
    }

    /// Finds the configuration files for a profile in the build's other modules.
    fn sibling_profile_files(&self, _module: &Path, _profile: &str) -> Vec<ProfileFile> {
        Vec::new()
    }
}

impl ConfigFiles for Files {
    fn load(&self, path: &Path, is_yaml: bool) -> Result<Arc<ConfigFile>, ErrorKind> {
        let source = self.source(path).map_err(|error| match error.kind() {
            ErrorKind::NotADirectory => ErrorKind::NotFound,
            kind => kind,
        })?;
        // The general reader converts YAML in UTF-16.
        let converted = if is_utf16(source.bytes()) { self.parsed(path).ok() } else { None };
        Ok(self.cached(path, || {
            let source = converted.as_ref().map_or(&source, |file| file.source());
            if is_yaml && source.contains_any(&["\\${"]) && is_expanded_by_build(path, self) {
                ConfigFile::of(yaml::read_expanded_properties(source))
            } else {
                ConfigFile::parse(source, is_yaml)
            }
        }))
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.list(directory).iter().map(|entry| entry.name().to_owned()).collect()
    }

    fn required_profiles(&self, layout: &ResourceLayout) -> Vec<String> {
        required::profiles(layout, self).into_iter().collect()
    }

    fn sibling_profile_files(&self, module: &Path, profile: &str) -> Vec<ProfileFile> {
        siblings::profile_files(module, profile, self)
    }
}

/// Whether a build above a resource may run it through a template engine.
fn is_expanded_by_build(path: &Path, files: &Files) -> bool {
    let mut directories = files.ancestors(path.parent().unwrap_or(path));
    directories.any(|directory| BuildFiles::of(directory, files).expands_resources())
}

/// Already parsed configuration files, such as those in a ConfigMap, keyed by path.
pub(crate) type LoadedFiles = BTreeMap<PathBuf, Arc<ConfigFile>>;

impl ConfigFiles for LoadedFiles {
    fn load(&self, path: &Path, _: bool) -> Result<Arc<ConfigFile>, ErrorKind> {
        self.get(path).cloned().ok_or(ErrorKind::NotFound)
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        let children = self.keys().filter(|path| path.parent() == Some(directory));
        children.filter_map(|path| Some(path.file_name()?.to_str()?.to_owned())).collect()
    }
}
