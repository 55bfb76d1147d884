//! Compares the clients of two files, of two profiles, or of one file on two releases.

use std::{collections::HashSet, sync::Arc};

use super::compare::Comparison;
use crate::{
    analysis::{
        finding::{FileId, Finding},
        report::{Report, ReportedFile},
        rule::File,
    },
    base::version::{Version, VersionSet},
    engine::{
        error::Error,
        load::reading::Reading,
        notices::Notices,
        request::{
            applied::ReleaseOrigin, brokers::Brokers, release_spec::ReleaseSpec, scope::Scope, task::Task,
        },
        rules::context::Context,
    },
    input::{
        client::{Client, ParsedFile},
        document::Host,
    },
    kafka::key,
    model::{
        classify::Classification,
        resolve::{ClientConfig, ClientRef, PairingKey, pair_clients},
    },
};

/// The inputs of a comparison.
#[derive(Debug, Default)]
pub struct Diff {
    /// The left file and its settings.
    pub left: Scope,
    /// The right file and its settings. If `None`, the left file is used for both sides.
    pub right: Option<Scope>,
    /// The release of each side, if it differs from the one that applies to the file.
    pub releases: [Option<String>; 2],
}

/// The loaded sides of a comparison.
pub struct Sides {
    /// The compared files, as a report without findings. Its first two files are the first file of the left
    /// side and of the right side.
    pub report: Report,
    sides: [Side; 2],
}

#[derive(Clone)]
struct Side {
    context: Arc<Context>,
    /// The names of the requested files.
    requested: Vec<String>,
    /// The files that list the side's clients. Never empty.
    files: Vec<SideFile>,
    /// Whether the release was set with `--from` or `--to`. If so, it overrides the release recorded in a
    /// client log.
    is_pinned: bool,
}

#[derive(Clone)]
struct SideFile {
    /// The file's index in [`Sides::report`].
    id: FileId,
    task: Arc<Task>,
    parsed: Arc<ParsedFile>,
    classification: Classification,
    release: Version,
}

/// The differences between two clients of one role.
pub struct ClientDiff<'a> {
    /// The left and the right client.
    pub given: [ClientRef<'a>; 2],
    /// The releases of the left and the right client.
    pub on: [Version; 2],
    /// The differences in start-up, guarantees and values.
    pub changes: Comparison<'a>,
    /// Findings that only the right client has.
    pub new: Vec<Finding>,
    /// Findings that only the left client has.
    pub gone: Vec<Finding>,
}

impl Diff {
    /// Reads the files. `None` if one of them could not be read, which is reported to `notices`.
    pub fn read(&self, notices: &mut dyn Notices) -> Result<Option<Sides>, Error> {
        let Some(left) = Side::read(&self.left, notices)? else { return Ok(None) };
        let right = self.right.as_ref().map(|right| Side::read(right, notices)).transpose()?;
        let is_one_file = right.is_none();
        let Some(right) = right.unwrap_or_else(|| Some(left.clone())) else { return Ok(None) };

        let mut sides = [left, right];
        let mut listed = Vec::new();
        for (index, (side, release)) in sides.iter_mut().zip(&self.releases).enumerate() {
            release.as_deref().map(ReleaseSpec::expect_known).transpose()?;
            let requested = release.as_deref().map(ReleaseSpec::parse).transpose()?;
            for note in requested.iter().flat_map(|spec| &spec.notes) {
                notices.note(note);
            }
            side.is_pinned = requested.is_some();

            for (position, file) in side.files.iter_mut().enumerate() {
                let applied = || {
                    let releases = file.task.applied.releases_to_compare(&file.parsed).releases;
                    // A build or an image is better evidence than a `client` that it contradicts.
                    let known = releases.difference(file.task.applied.certainty.named);
                    if is_one_file || known.is_empty() { releases } else { known }
                };
                let releases = requested.as_ref().map_or_else(applied, |spec| spec.set);
                // One file with several releases is compared on the oldest and the newest.
                let release =
                    if is_one_file && index == 0 { releases.iter().next() } else { releases.newest() };
                file.release = release.unwrap_or(Version::NEWEST);
                listed.push((position, file));
            }
        }

        // The report starts with the first file of each side.
        listed.sort_by_key(|(position, _)| *position);
        let files = listed.into_iter().enumerate().map(|(index, (_, file))| {
            file.id = FileId(index);
            ReportedFile::new(
                &file.parsed,
                &file.classification,
                file.release,
                &file.task.applied.client_because,
            )
        });
        Ok(Some(Sides { report: Report { files: files.collect(), ..Report::default() }, sides }))
    }
}

impl Side {
    fn read(scope: &Scope, notices: &mut dyn Notices) -> Result<Option<Self>, Error> {
        let mut reading = Reading::prepare(scope, notices)?;
        let context = Arc::new(Context::of(&mut reading, &Brokers::default())?);
        let requested = reading.tasks.iter().map(|task| task.input.shown.clone()).collect();
        let files = reading.read(notices).into_iter().map(|(task, file)| {
            let classification = task.classify(&file);
            SideFile { id: FileId(0), task, parsed: file, classification, release: Version::NEWEST }
        });
        let side = Self { context, requested, files: files.collect(), is_pinned: false };
        Ok(Some(side).filter(|side| !side.files.is_empty()))
    }

    fn file_of(&self, client: &Client) -> &SideFile {
        let mut files = self.files.iter();
        files.find(|file| file.parsed.source().name() == client.source().name()).unwrap_or(&self.files[0])
    }

    /// Returns the release on which to resolve `client`. If its file specifies none and `other` was read from a
    /// log, uses the logged release.
    fn release(&self, client: &ClientRef<'_>, other: &ClientRef<'_>) -> Version {
        let file = self.file_of(client.configured);
        if self.is_pinned {
            return file.release;
        }

        let logged = |client: &ClientRef<'_>| {
            if is_from_log(client) { client.configured.release()?.releases.newest() } else { None }
        };
        let release = match file.task.applied.releases_for(client.configured).from {
            ReleaseOrigin::Nobody | ReleaseOrigin::Unclear => logged(other),
            ReleaseOrigin::File => logged(client),
            _ => None,
        };
        release.unwrap_or(file.release)
    }

    fn findings(&self, client: &ClientRef<'_>, release: Version) -> Vec<Finding> {
        let file = self.file_of(client.configured);
        let findings =
            self.context.findings_by_client(&file.task, &file.as_rule_file(), VersionSet::one(release));
        findings.for_client(client.subject).cloned().collect()
    }
}

impl SideFile {
    fn as_rule_file(&self) -> File<'_> {
        File { id: self.id, parsed: &self.parsed, classification: &self.classification }
    }
}

/// Removes the clients that `others` has too, if they also have other profiles to compare. A base file
/// contributes to every profile, so it shares a client with a profile's file.
fn remove_shared_clients(clients: &mut Vec<ClientRef<'_>>, others: &[ClientRef<'_>]) {
    let place = |client: &ClientRef<'_>| {
        (client.name(), client.configured.label(), client.configured.source().name().to_owned())
    };
    let shared: HashSet<_> = others.iter().map(place).collect();
    let unshared_ids: HashSet<_> =
        clients.iter().filter(|client| !shared.contains(&place(client))).map(ClientRef::id).collect();
    clients.retain(|client| !shared.contains(&place(client)) || !unshared_ids.contains(&client.id()));
}

fn is_from_log(client: &ClientRef<'_>) -> bool {
    client.configured.host() == Some(Host::Log)
}

impl Sides {
    /// Returns the clients and frameworks of each side.
    pub fn subjects(&self) -> [Vec<ClientConfig<'_>>; 2] {
        self.sides.each_ref().map(|side| {
            let files = side.files.iter();
            files
                .flat_map(|file| {
                    ClientConfig::all(&file.parsed, &file.classification, file.task.applied.complete)
                })
                .collect()
        })
    }

    /// Compares the clients that both sides have.
    pub fn compare<'a>(&'a self, subjects: &'a [Vec<ClientConfig<'a>>; 2]) -> Vec<ClientDiff<'a>> {
        let [mut left, mut right] = [0, 1].map(|side| -> Vec<ClientRef<'a>> {
            let clients = |config: &'a ClientConfig<'a>| {
                ClientRef::all(config, [self.sides[side].file_of(config.client).release; 2])
            };
            subjects[side].iter().flat_map(clients).collect()
        });

        let are_different = self.sides[0].requested != self.sides[1].requested;
        if are_different && left.iter().chain(&right).any(is_from_log) {
            let pairs = left.iter().flat_map(|client| self.pair_log_clients(client, &right));
            return pairs.map(|pair| self.compare_pair(pair)).collect();
        }
        if are_different {
            remove_shared_clients(&mut left, &right);
            remove_shared_clients(&mut right, &left);
        }

        let mut keys = [&left, &right].map(|side| side.iter().map(PairingKey::from).collect::<Vec<_>>());
        let mut pairs = pair_clients([&keys[0], &keys[1]]);
        if pairs.is_empty() {
            // The user compares two different services.
            for key in keys.iter_mut().flatten() {
                key.service = "";
            }
            pairs = pair_clients([&keys[0], &keys[1]]);
        }
        pairs
            .into_iter()
            .map(|([in_left, in_right], _)| self.compare_pair([left[in_left], right[in_right]]))
            .collect()
    }

    /// Returns a note for each producer, consumer or framework that is missing from `compared`.
    #[cfg(feature = "system")]
    pub(crate) fn unpaired_notes(
        subjects: &[Vec<ClientConfig<'_>>; 2],
        compared: &[ClientDiff<'_>],
    ) -> Vec<String> {
        let notes_for_side = |(side, name): (usize, &str)| {
            let is_paired = |config: &&ClientConfig<'_>| {
                compared.iter().map(|pair| pair.given[side]).any(|client| {
                    let is_other_profile = || {
                        client_name(client.configured) == client_name(config.client)
                            && config.client.profile() != client.configured.profile()
                    };
                    client.subject.role == config.role
                        && (std::ptr::eq(client.configured, config.client) || is_other_profile())
                })
            };

            let unpaired = subjects[side].iter().filter(|config| !is_paired(config));
            let describe = |config: &ClientConfig<'_>| {
                let label = config.client.title().map_or_default(|label| format!(" ({label})"));
                format!("only the {name} side has this {}{label}, so it is not compared", config.role)
            };
            unpaired
                .filter(|config| {
                    !matches!(config.role, crate::kafka::Role::Admin | crate::kafka::Role::ShareConsumer)
                })
                .map(describe)
                .collect::<Vec<_>>()
        };
        [(0, "left"), (1, "right")].into_iter().flat_map(notes_for_side).collect()
    }

    /// Pairs `left` with clients in `right` by role and id, because a log does not name its clients.
    fn pair_log_clients<'a>(&self, left: &ClientRef<'a>, right: &[ClientRef<'a>]) -> Vec<[ClientRef<'a>; 2]> {
        let ids = |client: &ClientRef<'_>, side: usize| {
            let effective = client.resolve(self.sides[side].file_of(client.configured).release);
            [key::GROUP_ID, key::TRANSACTIONAL_ID, key::CLIENT_ID].map(|key| {
                let setting = effective.as_ref()?.setting(key).filter(|setting| setting.by.is_some())?;
                setting.value.as_text().map(str::to_owned)
            })
        };
        let left_ids = ids(left, 0);
        let pairs = right.iter().filter(|other| other.role == left.role).map(|other| [*left, *other]);
        let (same, others): (Vec<_>, Vec<_>) = pairs.partition(|[_, other]| {
            left_ids.iter().zip(ids(other, 1)).any(|(left_id, id)| id.is_some() && *left_id == id)
        });
        if same.is_empty() { others } else { same }
    }

    /// Returns the message for two files that have no client in common.
    pub fn no_common_client_message(&self) -> String {
        let [left, right] = [0, 1].map(|side| {
            let file = &self.report.files[FileId(side)];
            format!("{} ({})", file.source().name(), file.role_because)
        });
        format!("{left} and {right} have no client type in common")
    }

    fn compare_pair<'a>(&self, clients: [ClientRef<'a>; 2]) -> ClientDiff<'a> {
        let [left, right] = &self.sides;
        let on = [left.release(&clients[0], &clients[1]), right.release(&clients[1], &clients[0])];

        let findings = [0, 1].map(|side| self.sides[side].findings(&clients[side], on[side]));
        let [gone, new] = [0, 1].map(|side| {
            let is_shared = |finding: &&Finding| {
                findings[1 - side]
                    .iter()
                    .any(|other| (other.rule, &other.keys) == (finding.rule, &finding.keys))
            };
            findings[side].iter().filter(|finding| !is_shared(finding)).cloned().collect()
        });

        let changes = if std::ptr::eq(clients[0].configured, clients[1].configured) {
            Comparison::of(&clients[1], &right.file_of(clients[1].configured).as_rule_file(), on[0], on[1])
        } else {
            Comparison::between([clients[0].resolve(on[0]), clients[1].resolve(on[1])])
        };
        ClientDiff { given: clients, on, changes, new, gone }
    }
}

#[cfg(feature = "system")]
fn client_name(client: &Client) -> Option<&str> {
    client.layered()?.name.as_deref()
}
