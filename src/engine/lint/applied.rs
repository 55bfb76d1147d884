//! The settings that apply to a file, and the releases that its clients are checked against.

use std::{collections::BTreeSet, sync::Arc};

use super::patches::Patches;
use crate::{
    analysis::finding::Severity,
    base::spoken::and_more,
    base::version::{Family, VersionSet},
    input::client::{Client, Library, ReleaseSource},
    input::document::{Document, Reader},
    kafka::Role,
    workspace::project::{Project, Selection, Settings},
};

/// What applies to a file.
#[derive(Clone, Debug)]
pub struct Applied {
    /// The releases that it is read as.
    pub clients: VersionSet,
    /// The partial versions among them that leave patches out.
    pub partial: Vec<Patches>,
    /// Why those.
    pub client_because: Arc<str>,
    /// Who said which releases.
    pub client_from: ClientFrom,
    /// What someone says that it configures, and who.
    pub role: Option<(Role, String)>,
    /// Whether it is all that its client gets.
    pub complete: bool,
    /// From which severity on a finding fails the run.
    pub fail_on: Option<Severity>,
    /// The rules that are asked.
    pub selection: Selection,
    /// The settings, with who says each.
    pub settings: Settings,
    /// Its project.
    pub project: Arc<Project>,
}

/// The releases that a file is read as.
#[derive(Clone, Debug)]
pub struct ReadAs {
    /// The releases.
    pub clients: VersionSet,
    /// Why those.
    pub because: Arc<str>,
    /// Who said so.
    pub from: ClientFrom,
}

impl ReadAs {
    fn of_other_family(client: &Client) -> Option<Self> {
        let from = match client.release_source {
            _ if client.library == Library::LibrdkafkaOrJava => ClientFrom::File,
            ReleaseSource::Requested => ClientFrom::Settings,
            ReleaseSource::Pinned | ReleaseSource::Allowed => ClientFrom::BuildFiles,
            ReleaseSource::Newest => ClientFrom::Nobody,
        };
        let release = client.place.release.as_ref()?;
        Some(Self { clients: release.releases, because: release.because.as_str().into(), from })
    }

    fn union(self, other: &Self) -> Self {
        let is_repeat = self.because.contains(&*other.because);
        Self {
            clients: self.clients.union(other.clients),
            because: if is_repeat {
                self.because
            } else {
                format!("{}; {}", self.because, other.because).into()
            },
            from: if self.from == other.from { self.from } else { ClientFrom::File },
        }
    }
}

/// Who said which releases a file is read as.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum ClientFrom {
    /// A flag or the project's configuration.
    Settings,
    /// The file itself.
    File,
    /// Build files.
    BuildFiles,
    /// Build files, in a way that is not understood.
    Unclear,
    /// Build files, and it is older than all that are known, so that no rule is for it.
    TooOld,
    /// Nobody.
    Nobody,
}

/// So many of the places in a file that name a release are told.
const MOST_NAMED: usize = 3;

impl Applied {
    /// The releases that a file is read as, where it does not name any itself.
    #[must_use]
    pub fn read_as(&self) -> ReadAs {
        ReadAs { clients: self.clients, because: Arc::clone(&self.client_because), from: self.client_from }
    }

    /// The releases that the clients of a file are read as: those that it names for them, if nobody says
    /// another.
    #[must_use]
    pub fn read_as_in(&self, document: &Document) -> ReadAs {
        let has_java = document.parts().iter().any(|part| part.family() == Family::Java);
        let others = document.other_families().filter_map(ReadAs::of_other_family);
        let all = has_java.then(|| self.java_releases_in(document)).into_iter().chain(others);
        all.reduce(|union, next| union.union(&next)).unwrap_or_else(|| self.java_releases_in(document))
    }

    /// Whether nothing pins the release of this part of a file. A broker does not use a client release.
    pub(super) fn is_release_guessed(&self, part: &Document) -> bool {
        let is_guess = |client: &Client| {
            client.release_source.is_assumed() || client.library == Library::LibrdkafkaOrJava
        };
        part.reader() != Some(Reader::Broker)
            && (part.other_families().any(is_guess)
                || matches!(self.read_as_in(part).from, ClientFrom::Nobody | ClientFrom::Unclear))
    }

    /// The releases of a file's clients that are guessed, if any are.
    pub(super) fn guessed_releases(&self, document: &Document) -> Option<ReadAs> {
        let guessed = document
            .parts_or_self()
            .iter()
            .filter(|part| self.is_release_guessed(part))
            .map(|part| self.read_as_in(part));
        guessed.reduce(|union, next| union.union(&next))
    }

    fn java_releases_in(&self, document: &Document) -> ReadAs {
        let asked = self.read_as();
        if matches!(self.client_from, ClientFrom::Settings | ClientFrom::TooOld) {
            return asked;
        }
        let clients = document.parts_or_self().iter().filter(|part| part.reader() != Some(Reader::Broker));
        let (mut named, mut because, mut is_asked) = (VersionSet::NONE, BTreeSet::new(), false);
        for client in clients {
            if let Some(release) = client.release() {
                named = named.union(release.releases);
                because.insert(release.because.as_str());
            } else {
                is_asked = true;
            }
        }
        if because.is_empty() {
            return asked;
        }
        let others = and_more(because.len().saturating_sub(MOST_NAMED));
        let lines: Vec<&str> = because.into_iter().take(MOST_NAMED).collect();
        let because = format!("{}{others}", lines.join(", "));
        if is_asked {
            let because = format!("{because}; for the rest {}", asked.because).into();
            return ReadAs { clients: named.union(asked.clients), because, from: ClientFrom::File };
        }
        ReadAs { clients: named, because: because.into(), from: ClientFrom::File }
    }
}
