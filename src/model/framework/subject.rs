//! What a file configures → its clients on any release: the one that reads it, or those that a framework
//! makes.

use super::file::{File, Ignored};
use crate::{
    classify::{Classification, View},
    document::{Document, Syntax},
    effective::{By, Effective, Reason, Written, handed_on, resolve},
    kafka::Role,
    version::Version,
};

/// A file, or a part of it, as one client reads it, or one framework with clients of its own.
pub struct Subject<'a> {
    /// The file, or its part.
    pub document: &'a Document,
    /// The client or the framework.
    pub role: Role,
    /// The name of the connector that it is, where the file has several.
    connector: Option<&'a str>,
    written: Vec<Written<'a>>,
    complete: bool,
    /// Why nothing of the file arrives, and what its reader throws.
    unreadable: Option<(Reason, &'static str)>,
    /// Which of the flows of a file it is.
    flow: usize,
    file: Option<File<'a>>,
}

/// A client on one release.
pub struct Configured<'a> {
    /// Who it is, where a framework makes it.
    pub inner: Option<InnerName<'a>>,
    /// What of the file is written for it and kept from it by its framework.
    pub ignored: Vec<Ignored>,
    /// What it runs with.
    pub effective: Effective<'a>,
}

/// A client among those that a framework makes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InnerName<'a> {
    /// The flow or connector that it is for, where the file has several.
    pub among: Option<&'a str>,
    /// Its name, unique in its framework or flow.
    pub name: &'a str,
    /// Whose it is.
    pub of: &'a str,
}

impl InnerName<'_> {
    /// Its name, unique in the file.
    pub fn unique(&self) -> String {
        self.among.map_or_else(|| self.name.to_owned(), |among| format!("{among} {}", self.name))
    }
}

impl<'a> Subject<'a> {
    /// Everything that a file configures. With `complete` it is all that the clients get.
    pub fn all(document: &'a Document, file: &Classification, complete: bool) -> Vec<Self> {
        let is_one_of_several = document.parts().len() > 1;
        let mut subjects = Vec::new();
        for (document, part) in file.each(document) {
            let connector = document.last("name").filter(|_| is_one_of_several).map(|entry| entry.value);
            let unreadable = unreadable(document);
            let complete = complete || document.client().is_some_and(|client| client.is_complete);
            // In UTF-16 nothing of it reaches a client.
            for view in part.views.iter().filter(|_| document.meant().is_none()) {
                let written = written(view, document);
                let subject = |flow, file| Self {
                    document,
                    role: view.role,
                    connector,
                    written: written.clone(),
                    complete,
                    unreadable,
                    flow,
                    file,
                };
                if view.role.client().is_some() {
                    subjects.push(subject(0, None));
                } else {
                    let files = File::of_document(view.role, document, &written).into_iter().enumerate();
                    subjects.extend(files.map(|(flow, file)| subject(flow, Some(file))));
                }
            }
        }
        subjects
    }

    /// Whether what a release does with it was measured; else it is presumed to do as its neighbours.
    pub fn is_measured(&self, version: Version) -> bool {
        self.file.as_ref().is_none_or(|file| file.is_measured(version))
    }

    /// Its clients on a release.
    pub fn on(&self, version: Version) -> Vec<Configured<'_>> {
        let mut clients = Vec::new();
        self.each(version, |_| true, |client| clients.push(client));
        clients
    }

    /// What one of its clients runs with on a release; `None` where there is none.
    pub fn one(&self, inner: Option<InnerName<'_>>, version: Version) -> Option<Effective<'_>> {
        let mut found = None;
        self.each(
            version,
            |name| inner.is_none_or(|inner| inner.name == name),
            |client| found = Some(client.effective),
        );
        found
    }

    fn each<'s>(
        &'s self,
        version: Version,
        wanted: impl Fn(&str) -> bool,
        mut take: impl FnMut(Configured<'s>),
    ) {
        let read = |effective: Effective<'s>| {
            let is_malformed =
                |entry| self.document.entries_from(entry).next().is_some_and(|entry| entry.is_malformed);
            match self.unreadable {
                Some((reason, exception)) => effective.of_unreadable_file(reason, exception, is_malformed),
                None => effective.with_start_of(self.document.client()),
            }
        };
        let Some(file) = &self.file else {
            if let Some(effective) =
                resolve(self.role, version, &handed_on(self.document, &self.written, version), self.complete)
                    .map(read)
            {
                take(Configured { inner: None, ignored: Vec::new(), effective });
            }
            return;
        };
        let Some(inside) = file.on(version, self.complete) else { return };
        for client in inside.clients.iter().filter(|client| wanted(client.name)) {
            let Some(effective) = inside.resolve(client).map(read) else { continue };
            let inner = Some(InnerName {
                among: file.qualifier().or(self.connector),
                name: client.name,
                of: client.of,
            });
            take(Configured { inner, ignored: client.ignored.clone(), effective });
        }
    }

    /// What stands in the file before the keys that one of its clients reads: nothing, `producer.`. Of
    /// several prefixes the one that wins on all of these releases.
    pub fn prefix(&self, inner: Option<InnerName<'_>>, on: &[Version]) -> String {
        if let (Some(file), Some(inner)) = (&self.file, inner) {
            return file.prefix(inner.name, on);
        }
        let prefixes = self.written.iter().filter_map(|written| {
            let key = self.document.entry(written.by.entry()?).key;
            key.strip_suffix(written.key)
        });
        prefixes.into_iter().find(|prefix| !prefix.is_empty()).unwrap_or_default().to_owned()
    }

    /// The same with further lines, each with its whole key, and without some of its entries.
    pub fn with<'b>(&self, lines: &'b [(String, String)], without: &[usize], prefix: &str) -> Subject<'b>
    where
        'a: 'b,
    {
        let kept = self
            .written
            .iter()
            .filter(|written| written.by.entry().is_none_or(|entry| !without.contains(&entry)));
        // They count as the file's, behind its last entry: frameworks treat their own otherwise.
        let first = self.document.entries().len();
        let lines = lines.iter().enumerate().map(|(index, (key, value))| {
            let by = By::Entry(first + index);
            let key = if self.file.is_some() { key } else { key.strip_prefix(prefix).unwrap_or(key) };
            Written { key, value, by }
        });
        let written: Vec<Written<'b>> = kept.copied().chain(lines).collect();
        let file = self
            .file
            .as_ref()
            .and_then(|_| File::of_document(self.role, self.document, &written).into_iter().nth(self.flow));
        let Self { document, role, connector, complete, unreadable, flow, .. } = *self;
        Subject { document, role, connector, written, complete, unreadable, flow, file }
    }
}

#[cfg(feature = "lsp")]
impl<'a> Subject<'a> {
    /// `None` for a plain client.
    pub(crate) fn framework(&self) -> Option<super::table::Framework> {
        self.file.as_ref().map(File::framework)
    }

    /// The settings that it receives, without the prefix that an application removes.
    pub(crate) fn received(&self) -> &[Written<'a>] {
        &self.written
    }

    /// The prefixes under which one of its clients takes any key.
    pub(crate) fn prefixes(&self, inner: Option<InnerName<'_>>, version: Version) -> Vec<String> {
        let own = self.file.as_ref().zip(inner);
        own.map_or_else(|| vec![String::new()], |(file, inner)| file.prefixes(inner.name, version))
    }
}

fn written<'a>(view: &View, document: &'a Document) -> Vec<Written<'a>> {
    let written = view.seen.iter().map(|seen| {
        let entry = document.entry(seen.entry);
        Written::by_entry(&entry.key[seen.prefix..], entry.value, seen.entry)
    });
    written.collect()
}

/// Why the reader of a file takes nothing of it, and what it throws: `java.util.Properties`, Jackson or
/// SnakeYAML.
fn unreadable(document: &Document) -> Option<(Reason, &'static str)> {
    if document.malformed().is_some() {
        return Some((Reason::MalformedEscape, "IllegalArgumentException"));
    }
    let exception = if document.syntax() == Syntax::Yaml { "YAMLException" } else { "JsonParseException" };
    document.is_broken_off().then_some((Reason::BrokenSyntax, exception))
}
