//! A file → what applies to it: flags first, then its project's configuration, then its build files.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use ignore::gitignore::Gitignore;

use super::{
    Error, Notices, clients::Clients, files::Input, notices::Detail, patches::Patches, scope::Overrides,
};
use crate::{
    analysis::finding::Severity,
    analysis::rule::Requirement,
    base::source::{Source, escaped, plain},
    base::spoken::and_more,
    base::version::{Family, VersionSet},
    base::vfs::{Disk, FileSystem, Memory},
    input::client::{Client, Library, ReleaseSource},
    input::document::{Document, Reader},
    kafka::Role,
    workspace::build_files::{Detector, Says},
    workspace::project::{self, ALWAYS_ISOLATED, By, Project, Projects, Said, Selection, Settings},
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
        let parts = document.parts().iter().chain(document.parts().is_empty().then_some(document));
        let guessed = parts.filter(|part| self.is_release_guessed(part)).map(|part| self.read_as_in(part));
        guessed.reduce(|union, next| union.union(&next))
    }

    fn java_releases_in(&self, document: &Document) -> ReadAs {
        let asked = self.read_as();
        if matches!(self.client_from, ClientFrom::Settings | ClientFrom::TooOld) {
            return asked;
        }
        let itself = document.parts().is_empty().then_some(document);
        let clients =
            document.parts().iter().chain(itself).filter(|part| part.reader() != Some(Reader::Broker));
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

/// Tells what applies to a file.
#[derive(Clone, Debug)]
pub struct Lookup {
    /// Where the run takes place.
    pub here: PathBuf,
    pub(super) isolated: bool,
    overrides: Overrides,
    pub(super) file_system: Arc<dyn FileSystem>,
    /// The profiles of `--profile`.
    pub(super) profiles: Option<Vec<String>>,
    /// The requested paths, absolute. Files below them count as requested if a client reads them.
    pub(super) roots: Arc<[PathBuf]>,
    /// The patterns of `--exclude`.
    pub(super) exclusions: Arc<Gitignore>,
    pub(super) gate: GateOptions,
    projects: Arc<Projects>,
    pub(super) detector: Arc<Mutex<Detector>>,
    /// The last folder, where the same applies to all files in it.
    last: LastDirectory<Applied>,
    last_project: LastDirectory<Project>,
    said: Arc<Mutex<BTreeSet<String>>>,
}

/// The flags of a check that its released options have no room for.
#[derive(Clone, Debug, Default)]
#[allow(clippy::struct_excessive_bools, reason = "independent flags")]
pub(crate) struct GateOptions {
    pub(crate) required: Option<Arc<Requirement>>,
    pub(crate) fails_on_unchecked: bool,
    /// Whether to disregard the `baseline` of `ackward.toml`.
    #[cfg(feature = "system")]
    pub(crate) ignores_baseline: bool,
    /// Whether to disregard the files that git does not track.
    #[cfg(feature = "system")]
    pub(crate) tracked_only: bool,
    /// Whether to resolve the guarantees of every client.
    pub(crate) lists_clients: bool,
    pub(crate) detail: Detail,
}

/// The answer for the directory that was asked about last. Files come sorted by directory.
type LastDirectory<T> = Arc<Mutex<Option<(PathBuf, Arc<T>)>>>;

impl Lookup {
    /// Reads the configuration that was named, if one was.
    pub fn new(
        here: &Path,
        config: Option<&Path>,
        isolated: bool,
        overrides: Overrides,
    ) -> Result<Self, Error> {
        Self::new_in(Arc::new(Disk), here, config, isolated, overrides)
    }

    pub(super) fn new_in(
        file_system: Arc<dyn FileSystem>,
        here: &Path,
        config: Option<&Path>,
        isolated: bool,
        overrides: Overrides,
    ) -> Result<Self, Error> {
        Ok(Self {
            here: here.into(),
            isolated,
            profiles: overrides.profiles(),
            overrides,
            gate: GateOptions::default(),
            roots: Arc::default(),
            exclusions: Arc::new(Gitignore::empty()),
            projects: Arc::new(Projects::new_in(Arc::clone(&file_system), here, config, isolated)?),
            detector: Arc::new(Mutex::new(Detector::in_file_system(Arc::clone(&file_system)))),
            file_system,
            last: Arc::default(),
            last_project: Arc::default(),
            said: Arc::default(),
        })
    }

    /// The same lookup, with these texts in place of the files of the same names.
    pub(crate) fn with_texts<'a>(&self, texts: impl Iterator<Item = &'a Source>) -> Self {
        let mut overlay = Memory::over(Arc::clone(&self.file_system));
        texts.for_each(|source| overlay.insert(self.here.join(source.name()), source.bytes()));
        Self { file_system: Arc::new(overlay), ..self.clone() }
    }

    /// A copy whose use does not count as having shown a notice.
    pub(super) fn silent(&self) -> Self {
        Self { last: Arc::default(), said: Arc::default(), ..self.clone() }
    }

    /// Warns of each `--profile` that none of the applications of a run describes.
    pub(super) fn warn_of_unknown_profiles(&self, known: &BTreeSet<String>, notices: &mut dyn Notices) {
        for name in self.profiles.iter().flatten().filter(|name| *name != "default" && !known.contains(*name))
        {
            let Some(nearest) = known.iter().min_by_key(|known| strsim::osa_distance(name, known)) else {
                return;
            };
            let hint = if strsim::osa_distance(name, nearest) * 3 <= name.len() {
                format!("; did you mean {}?", escaped(nearest))
            } else {
                String::new()
            };
            let text = format!("--profile {}: no checked application has this profile{hint}", escaped(name));
            self.once(&text, |text| notices.warning(text));
        }
    }

    pub(super) fn has_role_flag(&self) -> bool {
        self.overrides.role.is_some()
    }

    pub(super) fn project_of(&self, input: &Input) -> Result<Arc<Project>, Error> {
        let directory = input.shown.rfind('/').map_or("", |end| &input.shown[..=end]);
        let mut last = self.last_project.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, project)) = last.as_ref().filter(|(known, _)| known.as_os_str() == directory) {
            return Ok(Arc::clone(project));
        }
        let project = self.projects.of(Path::new(&input.shown))?;
        *last = Some((directory.into(), Arc::clone(&project)));
        Ok(project)
    }

    /// What applies to a file. Mostly it is the same for all in a folder, which come one after the other.
    pub fn of(&self, input: &Input, notices: &mut dyn Notices) -> Result<Arc<Applied>, Error> {
        let path = Path::new(&input.shown);
        let mut last = self.last.lock().unwrap_or_else(PoisonError::into_inner);
        let folder = path.parent().unwrap_or(path);
        if let Some((known, applied)) = &*last
            && known.as_os_str() == folder.as_os_str()
        {
            return Ok(Arc::clone(applied));
        }
        let applied = Arc::new(self.applied(path, notices)?);
        *last = (!applied.project.tells_files_apart()).then(|| (folder.into(), Arc::clone(&applied)));
        Ok(applied)
    }

    /// The project of the files in a folder.
    pub fn project(&self, folder: &Path) -> Result<Arc<Project>, Error> {
        Ok(self.projects.of_folder(folder)?)
    }

    fn applied(&self, path: &Path, notices: &mut dyn Notices) -> Result<Applied, Error> {
        let project = self.projects.of(path)?;
        for notice in &project.notices {
            self.once(notice, |notice| notices.warning(notice));
        }
        let settings = self.overrides.over(project.settings(path));
        let (clients, client_from) = self.clients(&settings.client, &project, path, notices)?;
        let role = settings.role.value.map(|role| {
            let because = match &settings.role.by {
                By::Flag(flag) => format!("{flag} {role}"),
                by => by.to_string(),
            };
            (role, because)
        });
        Ok(Applied {
            clients: clients.set,
            partial: clients.partial,
            client_because: clients.because.into(),
            client_from,
            role,
            complete: settings.complete.value,
            fail_on: settings.fail_on.value.least(),
            selection: Selection::of(&settings),
            settings,
            project,
        })
    }

    fn clients(
        &self,
        said: &Said<String>,
        project: &Project,
        path: &Path,
        notices: &mut dyn Notices,
    ) -> Result<(Clients, ClientFrom), Error> {
        if said.value.trim() != "auto" {
            let clients = Clients::parse(&said.value).map_err(|error| match &said.by {
                By::Line(path, line) => {
                    project::Error { place: format!("{path}:{line}"), message: error.to_string() }.into()
                }
                _ => error,
            })?;
            for note in &clients.notes {
                self.once(note, |note| notices.note(note));
            }
            let because = match &said.by {
                By::Flag(flag) => format!("{flag} {}", said.value.trim()),
                by => by.to_string(),
            };
            let set = clients.set.of_family(Family::Java);
            if !set.is_empty() {
                return Ok((Clients { set, because, ..clients }, ClientFrom::Settings));
            }
        }
        let file = self.here.join(path);
        let folder = plain(file.parent().unwrap_or(&self.here));
        let mut detector = self.detector.lock().unwrap_or_else(PoisonError::into_inner);
        let detected =
            if ALWAYS_ISOLATED || self.isolated { None } else { detector.detect(&folder, &project.top) };
        if let Some(detected) = detected {
            let from = match detected.says {
                Says::Releases(_) => ClientFrom::BuildFiles,
                Says::TooOld => ClientFrom::TooOld,
                Says::Unclear => ClientFrom::Unclear,
            };
            let lines = detected.because_in(&*self.file_system, &self.here);
            return Ok((Clients::of_evidence(&detected, lines), from));
        }
        Ok((Clients::newest_known(), ClientFrom::Nobody))
    }

    /// What applies to a file of Connect workers or connectors. They do not run in the application that a
    /// Maven or Gradle file describes, so of all build files only a Dockerfile counts.
    pub(super) fn without_application_release(&self, input: &Input, applied: Arc<Applied>) -> Arc<Applied> {
        if matches!(applied.client_from, ClientFrom::Settings | ClientFrom::File | ClientFrom::Nobody) {
            return applied;
        }
        let path = input.path(&self.here);
        let mut detector = self.detector.lock().unwrap_or_else(PoisonError::into_inner);
        let detected = if ALWAYS_ISOLATED {
            None
        } else {
            detector.detect(path.parent().unwrap_or(&self.here), &applied.project.top)
        };
        if detected.is_some_and(|detected| detected.is_from_image()) {
            return applied;
        }
        let Clients { set: clients, because, partial, .. } = Clients::newest_known();
        let (client_because, client_from) = (because.into(), ClientFrom::Nobody);
        Arc::new(Applied { clients, partial, client_because, client_from, ..Applied::clone(&applied) })
    }

    /// Warns if `ackward.toml` sets a release that the build of a Java client certainly does not use. The defaults
    /// of the wrong release may give a guarantee that the client lacks.
    pub(super) fn warn_if_build_differs(
        &self,
        input: &Input,
        applied: &Applied,
        document: &Document,
        notices: &mut dyn Notices,
    ) {
        let (By::Line(..), ClientFrom::Settings) = (&applied.settings.client.by, applied.client_from) else {
            return;
        };
        let uses_build = |part: &Document| {
            part.family() == Family::Java && part.reader() != Some(Reader::Broker) && part.release().is_none()
        };
        let mut parts = document.parts().iter().chain(document.parts().is_empty().then_some(document));
        if ALWAYS_ISOLATED || self.isolated || !applied.partial.is_empty() || !parts.any(uses_build) {
            return;
        }
        let path = input.path(&self.here);
        let mut detector = self.detector.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(detected) = detector.detect(path.parent().unwrap_or(&self.here), &applied.project.top)
        else {
            return;
        };
        let built = Clients::of_evidence(&detected, detected.because_in(&*self.file_system, &self.here));
        if !built.assumed && built.set.difference(applied.clients) == built.set {
            let text = format!(
                "{} sets the client to {}, but a build uses {} ({}); remove `client` to use each build's release",
                applied.client_because,
                applied.clients.titled(),
                built.set.titled(),
                built.because
            );
            self.once(&text, |text| notices.warning(text));
        }
    }

    fn once(&self, text: &str, say: impl FnOnce(&str)) {
        if self.said.lock().unwrap_or_else(PoisonError::into_inner).insert(text.to_owned()) {
            say(text);
        }
    }
}
