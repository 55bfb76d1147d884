//! Two files, or one on two releases → what their clients run with differently.

use std::sync::Arc;

use super::{compare::Comparison, given::Given};
use crate::{
    classify::Classification,
    document::{Document, Host},
    finding::{FileId, Finding},
    framework::Subject,
    kafka::key,
    lint::{Brokers, ClientFrom, Clients, Context, Error, Notices, Reading, Scope, Task},
    report::{JudgedFile, Report},
    rule::File,
    version::{Version, VersionSet},
};

/// What is to be compared with what.
#[derive(Debug, Default)]
pub struct Diff {
    /// The left file, and the settings that apply to it.
    pub left: Scope,
    /// The right one; without it the left one is both.
    pub right: Option<Scope>,
    /// The releases, as text, where they are others than those that apply to the files.
    pub releases: [Option<String>; 2],
}

/// Both sides.
pub struct Sides {
    /// The files as a report without findings, the left one first.
    pub report: Report,
    sides: [Side; 2],
}

#[derive(Clone)]
struct Side {
    context: Arc<Context>,
    task: Arc<Task>,
    document: Arc<Document>,
    told: Classification,
    on: Version,
    /// Whether `--from` or `--to` chose the release, which then also applies to the clients of a log.
    is_pinned: bool,
}

/// Two clients of one role.
pub struct Compared<'a> {
    /// What the files give them.
    pub given: [Given<'a>; 2],
    /// Their releases.
    pub on: [Version; 2],
    /// What is different.
    pub changes: Comparison<'a>,
    /// What is found on the right and not on the left.
    pub new: Vec<Finding>,
    /// What is found on the left and not on the right.
    pub gone: Vec<Finding>,
}

impl Diff {
    /// Reads the files. `None` where one of them could not be read, which was said.
    pub fn read(&self, notices: &mut dyn Notices) -> Result<Option<Sides>, Error> {
        let Some(left) = Side::of(&self.left, notices)? else { return Ok(None) };
        let right = self.right.as_ref().map(|right| Side::of(right, notices)).transpose()?;
        let is_one = right.is_none();
        let Some(right) = right.unwrap_or_else(|| Some(left.clone())) else { return Ok(None) };
        let mut sides = [left, right];
        for (index, (side, release)) in sides.iter_mut().zip(&self.releases).enumerate() {
            let clients = release.as_deref().map(Clients::parse).transpose()?;
            clients.iter().flat_map(|clients| &clients.notes).for_each(|note| notices.note(note));
            side.is_pinned = clients.is_some();
            let applied = clients
                .map_or_else(|| side.task.applied.read_as_in(&side.document).clients, |clients| clients.set);
            // Of several the oldest is on the left, so that one file can be compared on two.
            let on = if is_one && index == 0 { applied.iter().next() } else { applied.newest() };
            side.on = on.unwrap_or(Version::NEWEST);
        }
        let files = sides.iter().map(|side| JudgedFile {
            document: Arc::clone(&side.document),
            role: side.told.kind.name(),
            roles: side.told.roles(),
            role_because: side.told.because.clone(),
            clients: VersionSet::one(side.on),
            client_because: Arc::clone(&side.task.applied.client_because),
        });
        Ok(Some(Sides { report: Report { files: files.collect(), ..Report::default() }, sides }))
    }
}

impl Side {
    fn of(scope: &Scope, notices: &mut dyn Notices) -> Result<Option<Self>, Error> {
        let mut reading = Reading::prepare(scope, notices)?;
        let context = Arc::new(Context::of(&mut reading, &Brokers::default())?);
        let read = reading.read(notices).into_iter().next();
        Ok(read.map(|(task, document)| {
            let told = task.classify(&document);
            Self { context, task, document, told, on: Version::NEWEST, is_pinned: false }
        }))
    }

    /// The release of one of its clients. A file that names none takes the release in the other side's log.
    fn release(&self, own: &Given<'_>, other: &Given<'_>) -> Version {
        let logged =
            |given: &Given<'_>| given.document.release().filter(|_| is_logged(given))?.releases.newest();
        let applied = self.task.applied.read_as_in(own.document);
        let release = match applied.from {
            _ if self.is_pinned => None,
            ClientFrom::Nobody | ClientFrom::Unclear => logged(other),
            ClientFrom::File => logged(own),
            _ => None,
        };
        release.unwrap_or(self.on)
    }

    /// What is found about one of its clients.
    fn findings(&self, id: FileId, given: &Given<'_>, on: Version) -> Vec<Finding> {
        let file = File { id, document: &self.document, classification: &self.told };
        let (mut findings, _) = self.context.findings(&self.task, &file, VersionSet::one(on));
        findings.retain(|finding| finding.roles.contains(&given.subject.role));
        if let Some(client) = given.document.client().filter(|_| is_logged(given)) {
            let spans = || client.settings().filter_map(|setting| Some(setting.location()?.entry().span()));
            findings
                .retain(|finding| finding.span.is_none_or(|at| spans().any(|span| span.contains(at.start))));
        }
        findings
    }
}

fn is_logged(given: &Given<'_>) -> bool {
    Host::of(given.document) == Some(Host::Log)
}

impl Sides {
    /// What each side configures.
    pub fn subjects(&self) -> [Vec<Subject<'_>>; 2] {
        [&self.sides[0], &self.sides[1]]
            .map(|side| Subject::all(&side.document, &side.told, side.task.applied.complete))
    }

    /// What is different for the clients that both sides have.
    pub fn compare<'a>(&'a self, subjects: &'a [Vec<Subject<'a>>; 2]) -> Vec<Compared<'a>> {
        let clients = |side: usize| -> Vec<Given<'a>> {
            let on = self.sides[side].on;
            subjects[side].iter().flat_map(|subject| Given::all(subject, [on, on])).collect()
        };
        let (left, right) = (clients(0), clients(1));
        let pairs = left
            .iter()
            .flat_map(|left| self.counterparts(left, &right).into_iter().map(|right| [*left, right]));
        pairs.map(|pair| self.one(pair)).collect()
    }

    /// The clients to compare one with. A log does not name its clients, so they are matched by role and id.
    fn counterparts<'a>(&self, left: &Given<'a>, right: &[Given<'a>]) -> Vec<Given<'a>> {
        let candidates = right.iter().copied().filter(|other| other.role == left.role);
        if !is_logged(left) && !right.iter().any(is_logged) {
            let same_name = candidates.filter(|other| other.name() == left.name());
            return Vec::from_iter(same_name.min_by_key(|other| other.title() != left.title()));
        }
        let ids = |given: &Given<'_>, side: usize| {
            let effective = given.on(self.sides[side].on);
            [key::GROUP_ID, key::TRANSACTIONAL_ID, key::CLIENT_ID].map(|key| {
                let setting = effective.as_ref()?.setting(key).filter(|setting| setting.by.is_some())?;
                setting.value.as_text().map(str::to_owned)
            })
        };
        let own = ids(left, 0);
        let (same, others): (Vec<_>, Vec<_>) = candidates
            .partition(|other| own.iter().zip(ids(other, 1)).any(|(own, id)| id.is_some() && *own == id));
        if same.is_empty() { others } else { same }
    }

    /// Why there is nothing to compare: the files have no client in common.
    pub fn why_nothing(&self) -> String {
        let [left, right] = [0, 1].map(|side| {
            let file = &self.report.files[side];
            format!("{} ({})", file.source().name(), file.role_because)
        });
        format!("{left} and {right} have no client type in common")
    }

    fn one<'a>(&self, given: [Given<'a>; 2]) -> Compared<'a> {
        let [left, right] = &self.sides;
        let on = [left.release(&given[0], &given[1]), right.release(&given[1], &given[0])];
        let is_known = |known: &[Finding], finding: &Finding| {
            known.iter().any(|known| (known.rule, &known.keys) == (finding.rule, &finding.keys))
        };
        let [mut gone, mut new] = [(left, 0), (right, 1)]
            .map(|(side, index)| side.findings(FileId(index), &given[index], on[index]));
        let both: Vec<Finding> = new.iter().filter(|finding| is_known(&gone, finding)).cloned().collect();
        gone.retain(|finding| !is_known(&both, finding));
        new.retain(|finding| !is_known(&both, finding));
        let file = File { id: FileId(1), document: &right.document, classification: &right.told };
        let changes = if Arc::ptr_eq(&left.document, &right.document) {
            Comparison::of(&given[1], &file, on[0], on[1])
        } else {
            Comparison::between([given[0].on(on[0]), given[1].on(on[1])])
        };
        Compared { given, on, changes, new, gone }
    }
}
