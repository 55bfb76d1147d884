//! Runs `ackward upgrade`: loads the files and computes the changes for each of their clients.

use std::{collections::HashSet, sync::Arc};

#[cfg(feature = "system")]
use rayon::prelude::*;

use super::{
    adopt,
    brokers::{self, Prerequisite},
    compare::{Comparison, Step},
    endpoints::UpgradeEndpoints,
    java,
    peers::{self, Peers},
    pins::Pins,
    wanted_guarantee::{self, ProvidedOn, WantedGuarantee},
};
use crate::{
    analysis::{
        finding::{FileId, Finding, Outcome},
        report::{Report, ReportedFile},
        rule::{File, rule_for_refusal},
    },
    base::{
        text::pluralize,
        version::{Version, VersionSet},
    },
    engine::{
        error::Error,
        load::reading::Reading,
        notices::Notices,
        pass::fixed_file::replace,
        request::{brokers::Brokers, files::InputSource, scope::Scope, task::Task},
        rules::context::{ClientFindings, Context},
    },
    input::{
        client::{Client, ParsedFile},
        document::Host,
    },
    model::{
        classify::Classification,
        effective::{Effective, Refusal},
        resolve::{ClientConfig, ClientRef, PairedBy, PairingKey, pair_clients},
    },
};

/// A request to analyse the upgrade of a set of files to another release.
///
/// The analysis runs in stages, because each borrows from the one before. `read` loads the files; its result
/// then lists their configurations (`subjects`), expands those into clients (`clients`) and computes the
/// changes (`compare`). The target may also be older than the release in use.
#[derive(Debug, Default)]
pub struct Upgrade {
    /// The files and the settings that apply to them, including the release in use.
    pub scope: Scope,
    /// The target release, unparsed. Defaults to the newest known release or, if `base` is set, to the
    /// release now in use.
    pub to: Option<String>,
    /// A git revision. If set, the upgrade starts from the release in use at the merge base with it.
    #[cfg(feature = "system")]
    pub base: Option<String>,
    /// The available information about the brokers.
    pub brokers: Brokers,
    /// The optional analyses to run.
    pub asked: UpgradeOptions,
}

/// The optional analyses that an upgrade runs in addition to listing the changes.
#[derive(Clone, Debug, Default)]
pub struct UpgradeOptions {
    /// Whether to list the intermediate releases that change something.
    pub steps: bool,
    /// The guarantees to search for. For each one, the upgrade reports the first release that provides it.
    pub wishes: Vec<WantedGuarantee>,
    /// Whether to find the last release that accepts the files unchanged.
    pub still_starts: bool,
    /// Whether to find the entries whose value has become the default.
    pub adopt: bool,
}

/// The loaded files of an upgrade, each with its current and target release.
///
/// Owns the files from which the per-client results borrow. Only files that configure a client are
/// included.
pub struct LoadedUpgrade {
    /// The files as a report without findings, used to locate spans and to redact secrets.
    pub report: Report,
    /// The settings and releases of each file, in the same order as `report.files`.
    files: Vec<UpgradeFile>,
    context: Context,
    peers: Peers,
    /// The names of the files that may be edited.
    requested: HashSet<String>,
    options: UpgradeOptions,
    /// Whether any path could not be resolved or any file could not be read.
    pub incomplete: bool,
}

/// A file's task and classification, with its current and target release.
struct UpgradeFile {
    task: Arc<Task>,
    classification: Classification,
    /// The release in use, for each part. The services of one file may differ.
    from: Vec<Version>,
    to: Version,
}

/// One configuration in a file: either a client, or a framework that creates its own clients.
pub struct UpgradeSubject<'a> {
    file: FileId,
    subject: ClientConfig<'a>,
}

/// A client to upgrade, with the file that configures it.
pub struct UpgradeCandidate<'a> {
    file: FileId,
    client_ref: ClientRef<'a>,
    /// Whether this client reports the findings of its configuration. Among a framework's clients, only the
    /// first does.
    is_first: bool,
}

/// The result of the upgrade analysis for one client.
pub struct ClientUpgrade<'a> {
    /// The file that configures the client.
    pub file: FileId,
    /// The client being upgraded.
    pub given: ClientRef<'a>,
    /// The release in use.
    pub from: Version,
    /// The target release.
    pub to: Version,
    /// The differences between the two releases.
    pub changes: Comparison<'a>,
    /// The findings that appear only on the target release.
    pub new: Vec<Finding>,
    /// The findings that the target release no longer has.
    pub gone: Vec<Finding>,
    /// The finding that explains why the client fails to start on the target release, if it fails and a rule
    /// reports it.
    pub refusal: Option<Finding>,
    /// The settings that preserve the previous behaviour.
    pub pins: Pins,
    /// The new requirements that the client places on its brokers.
    pub brokers: Vec<Prerequisite>,
    /// The required Java version, if it is higher than before.
    pub java: Option<Prerequisite>,
    /// The intermediate releases that change something. Empty unless requested.
    pub steps: Vec<Step<'a>>,
    /// The releases that provide each wanted guarantee.
    pub granted: Vec<ProvidedOn>,
    /// The releases that accept the file unchanged. `None` unless requested.
    pub still_starts: Option<VersionSet>,
    /// The indices of the entries whose value has become the default. Empty unless requested.
    pub adopt: Vec<usize>,
}

impl ClientUpgrade<'_> {
    /// Whether the client fails to start on both releases, so that the upgrade changes nothing for it.
    pub fn was_refused_already(&self) -> bool {
        self.changes.was_refused_already()
    }
}

/// Removes each finding that only becomes milder. Its mistake is neither new nor corrected.
fn remove_milder_findings(new: &mut Vec<Finding>, gone: &mut Vec<Finding>) {
    new.retain(|after| {
        let is_more_severe = |before: &Finding| {
            (before.rule, &before.at, before.outcome) == (after.rule, &after.at, after.outcome)
                && before.severity > after.severity
        };
        let Some(index) = gone.iter().position(is_more_severe) else { return true };
        gone.remove(index);
        false
    });
}

/// Whether `finding` reports the start-up failure `refusal`. They are matched by rule or, if the failure
/// comes from the framework, by key.
pub fn reports_failure(finding: &Finding, refusal: &Refusal, after: &Effective<'_>, client: &Client) -> bool {
    rule_for_refusal(refusal, after, client).map_or_else(
        || {
            // The key in the file may have a prefix, as Spring's property names do.
            let matches_key = |in_file: &str, key: &str| {
                in_file.strip_suffix(key).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('.'))
            };
            let mentions_key = |key: &str| finding.keys.iter().any(|in_file| matches_key(in_file, key));
            finding.outcome == Outcome::RefusesToStart && refusal.key_name().is_some_and(mentions_key)
        },
        |rule| rule.id == finding.rule,
    )
}

impl Upgrade {
    /// Loads the files and determines the current and target release of each.
    pub fn read(&self, notices: &mut dyn Notices) -> Result<LoadedUpgrade, Error> {
        let endpoints = UpgradeEndpoints::for_target(self.to.as_deref(), notices)?;
        #[cfg(feature = "system")]
        let endpoints = endpoints.with_base_revision(self.base.as_deref(), &self.scope)?;

        let mut reading = Reading::prepare(&self.scope, notices)?;
        let context = Context::of(&mut reading, &self.brokers)?;
        let requested = reading.tasks.iter().map(|task| task.input.shown.clone()).collect();
        let read = reading.read(notices);
        let peers = Peers::load(read.iter().map(|(_, parsed)| &**parsed), &reading.lookup)?;

        let mut report = Report::default();
        let mut files = Vec::new();
        let mut release_errors = Vec::new();
        for (task, parsed) in read {
            // `--from` only specifies a release, and a pin could break a file of another library.
            let classification = task.classify_with_detected_library(&parsed);
            if ClientConfig::all(&parsed, &classification, task.applied.complete).is_empty() {
                if task.input.named {
                    let path = &task.input.shown;
                    notices.note(&format!("{path}: no Kafka client ({})", classification.because));
                }
                continue;
            }

            if let Some(family) = endpoints.missing_family(&task, &parsed) {
                reading.failed |= task.input.named;
                let path = &task.input.shown;
                notices.note(&format!(
                    "{path} skipped: it has no {family} client (`ackward diff` compares libraries)"
                ));
                continue;
            }

            let [from, to] = match endpoints.for_file(&task, &parsed) {
                Err(error @ (Error::NoReleaseInUse(_) | Error::UnclearReleaseInUse { .. }))
                    if !task.input.named =>
                {
                    release_errors.push(error);
                    continue;
                }
                endpoints => endpoints?,
            };

            report.files.push(ReportedFile::new(
                &parsed,
                &classification,
                from,
                &task.applied.client_because,
            ));
            let from = endpoints.of_clients(&task, &parsed, from);
            files.push(UpgradeFile { task, classification, from, to });
        }

        let skipped = release_errors.len();
        if let Some(error) = release_errors.into_iter().next() {
            if files.is_empty() {
                return Err(error);
            }
            notices.note(&format!("{} skipped: {error}", pluralize(skipped, "file")));
        } else if files.is_empty() && !reading.failed && !reading.all_excluded {
            notices.note("no client configuration found");
        }

        Ok(LoadedUpgrade {
            report,
            files,
            context,
            peers,
            requested,
            options: self.asked.clone(),
            incomplete: reading.failed,
        })
    }
}

impl LoadedUpgrade {
    /// Returns the configurations in the files that belong to the target release's family.
    pub fn subjects(&self) -> Vec<UpgradeSubject<'_>> {
        let mut subjects = Vec::new();
        for (index, UpgradeFile { task, classification, to, .. }) in self.files.iter().enumerate() {
            let configs = ClientConfig::all(
                &self.report.files[FileId(index)].parsed,
                classification,
                task.applied.complete,
            );
            let in_family = configs.into_iter().filter(|subject| subject.client.family() == to.family());
            subjects.extend(in_family.map(|subject| UpgradeSubject { file: FileId(index), subject }));
        }
        subjects
    }

    /// Returns the clients that exist on the current or the target release.
    pub fn clients<'a>(&self, subjects: &'a [UpgradeSubject<'a>]) -> Vec<UpgradeCandidate<'a>> {
        let mut clients: Vec<UpgradeCandidate<'_>> = Vec::new();
        for UpgradeSubject { file, subject } in subjects {
            let UpgradeFile { from, to, .. } = &self.files[file.0];
            for client_ref in ClientRef::all(subject, [from[subject.part], *to]) {
                let is_first = clients.last().is_none_or(|last| {
                    !std::ptr::eq(last.client_ref.configured, client_ref.configured)
                        || last.client_ref.subject.role != subject.role
                });
                clients.push(UpgradeCandidate { file: *file, client_ref, is_first });
            }
        }
        clients
    }

    /// Computes the effects of the upgrade on each client.
    pub fn compare<'a>(&'a self, clients: &'a [UpgradeCandidate<'a>]) -> Vec<ClientUpgrade<'a>> {
        #[cfg(feature = "system")]
        let by_file = clients.par_chunk_by(|client, next| client.file == next.file);
        #[cfg(not(feature = "system"))]
        let by_file = clients.chunk_by(|client, next| client.file == next.file);
        let changes: Vec<_> = by_file.map(|clients| self.compare_file(clients)).collect();
        let mut upgraded: Vec<_> = changes.into_iter().flatten().collect();
        drop_inherited_pins(&mut upgraded);
        upgraded
    }

    /// Computes the effects of the upgrade on the clients of one file.
    fn compare_file<'a>(&'a self, clients: &'a [UpgradeCandidate<'a>]) -> Vec<ClientUpgrade<'a>> {
        let Some(first) = clients.first() else { return Vec::new() };
        let UpgradeFile { task, classification, from, to } = &self.files[first.file.0];
        let parsed = &self.report.files[first.file].parsed;
        let file = File { id: first.file, parsed, classification };
        let findings =
            self.context.findings_by_client(task, &file, from.iter().chain([to]).copied().collect());
        let subjects = self.peers.for_file(parsed);
        let oldest = from.iter().min().copied().unwrap_or(*to);
        let peers: Vec<ClientRef<'_>> =
            subjects.iter().flat_map(|subject| ClientRef::all(subject, [oldest, *to])).collect();
        clients.iter().map(|client| self.compare_client(client, clients, &peers, &file, &findings)).collect()
    }

    fn compare_client<'a>(
        &'a self,
        client: &'a UpgradeCandidate<'a>,
        file_clients: &'a [UpgradeCandidate<'a>],
        peers: &[ClientRef<'_>],
        file: &File<'_>,
        findings: &ClientFindings,
    ) -> ClientUpgrade<'a> {
        let UpgradeFile { task, from, to, .. } = &self.files[client.file.0];
        let client_ref = client.client_ref;
        let from = from[client_ref.subject.part];
        let to = *to;

        let client_findings = || findings.for_client(client_ref.subject);
        let changed_findings = client_findings().filter(|finding| {
            client.is_first && finding.releases.contains(from) != finding.releases.contains(to)
        });
        let (mut new, mut gone) =
            changed_findings.cloned().partition(|finding| finding.releases.contains(to));
        remove_milder_findings(&mut new, &mut gone);

        // Connectors and clients in code are each pinned separately.
        let is_in_code =
            client_ref.configured.layered().is_some_and(|client| client.metadata.host == Some(Host::Code));
        let is_pinned_separately = is_in_code || client_ref.subject.role == crate::kafka::Role::Connector;
        let is_affected = |other: &ClientRef<'_>| {
            !is_pinned_separately || std::ptr::eq(other.configured, client_ref.configured)
        };
        let others = file_clients.iter().filter(|other| !std::ptr::eq(*other, client));
        let others: Vec<ClientRef<'_>> = others
            .map(|other| other.client_ref)
            .filter(is_affected)
            .chain(peers.iter().copied().filter(|peer| peer.role == client_ref.role))
            .collect();

        let changes = Comparison::of(&client_ref, file, from, to);
        let failure = changes.after.as_ref().and_then(|after| Some((after, after.construction().refusal?)));
        let explains_failure = |finding: &&Finding| {
            let is_reported = |(after, refusal): &(&Effective<'_>, Refusal)| {
                reports_failure(finding, refusal, after, client_ref.configured)
            };
            finding.releases.contains(to) && failure.as_ref().is_some_and(is_reported)
        };

        let options = &self.options;
        let mut adopt =
            if options.adopt { adopt::redundant_entries(&client_ref, from, to) } else { Vec::new() };
        adopt.retain(|entry| peers::is_removable(client_ref.configured.entry(*entry), peers, from, to));

        ClientUpgrade {
            file: client.file,
            given: client_ref,
            from,
            to,
            new,
            gone,
            refusal: client_findings().find(explains_failure).cloned(),
            pins: Pins::of(&client_ref, &others, &changes),
            brokers: brokers::broker_prerequisites(
                &client_ref,
                &changes,
                self.context.options(task).facts.version,
            ),
            java: java::java_prerequisite(&client_ref, from, to),
            steps: if options.steps { Step::all(&client_ref, file, from, to) } else { Vec::new() },
            granted: options
                .wishes
                .iter()
                .filter_map(|wanted| wanted.find_supporting_releases(&client_ref, from, to))
                .collect(),
            still_starts: options
                .still_starts
                .then(|| wanted_guarantee::compatible_releases(&client_ref, from, to)),
            adopt,
            changes,
        }
    }

    /// Whether a file's contents were supplied by the caller, such as standard input, rather than read from
    /// disk.
    pub fn is_in_memory(&self, file: FileId) -> bool {
        matches!(self.files[file.0].task.input.place, InputSource::Given(_))
    }

    /// Whether the user requested this file. Other files are loaded only because they configure the same
    /// client as a requested file.
    #[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only the CLI calls this"))]
    pub(crate) fn is_requested(&self, file: FileId) -> bool {
        self.requested.contains(&self.files[file.0].task.input.shown)
    }

    /// Whether the clients of one file may be edited. Inferred clients and tests are edited only if their
    /// file was requested by name.
    #[cfg(feature = "system")]
    pub(crate) fn may_edit(&self, id: FileId, clients: &[ClientUpgrade<'_>]) -> bool {
        let UpgradeFile { task, classification, to, .. } = &self.files[id.0];
        let file = File { id, parsed: &self.report.file(id).parsed, classification };
        let editable = self.context.editable_parts(task, &file, VersionSet::one(*to));
        let mut edited =
            clients.iter().filter(|client| !client.pins.lines.is_empty() || !client.adopt.is_empty());
        task.input.named || edited.all(|client| editable.contains(&client.given.subject.part))
    }

    /// Returns a warning for each `[[require]]` condition that the target release would satisfy but the
    /// client's pins would break.
    #[cfg(feature = "system")]
    pub(crate) fn pin_conflicts(&self, client: &ClientUpgrade<'_>) -> Vec<String> {
        let (Some(before), Some(after)) = (&client.changes.before, &client.changes.after) else {
            return Vec::new();
        };
        if client.pins.lines.is_empty() {
            return Vec::new();
        }

        let task = &self.files[client.file.0].task;
        let path = &task.input.shown;
        let mut warnings = Vec::new();
        for requirement in task.applied.project.requirements(path.as_ref()) {
            for required in requirement.newly_met_conditions(client.given.configured, before, after) {
                warnings.push(format!(
                    "{path}: {} requires {required}, which holds on {} but not with the pinned behaviour of {}",
                    requirement.origin, client.to, client.from
                ));
            }
        }
        warnings
    }

    /// Overwrites a file with the contents of `new`, unless they are unchanged.
    pub fn write(&self, file: FileId, new: &ParsedFile) -> Result<(), Error> {
        let old = self.report.file(file).source();
        if old.bytes() == new.source().bytes() {
            Ok(())
        } else {
            replace(&self.files[file.0].task.input, old, new.source())
        }
    }

    /// Returns the current and the target release. Each is `None` unless it is the same for all clients.
    pub fn common_releases(&self) -> [Option<Version>; 2] {
        let subjects = self.subjects();
        let from = subjects
            .iter()
            .map(|UpgradeSubject { file, subject }| self.files[file.0].from[subject.part])
            .collect();
        let to = self.files.iter().map(|file| file.to).collect();
        [from, to].map(|releases: VersionSet| if releases.len() == 1 { releases.newest() } else { None })
    }
}

/// Drops the pins that a profile-specific client inherits from its base configuration.
fn drop_inherited_pins(clients: &mut [ClientUpgrade<'_>]) {
    let application = |client: &ClientUpgrade<'_>| client.given.configured.layered()?.application.id.clone();
    let (bases, variants): (Vec<usize>, Vec<usize>) = (0..clients.len())
        .filter(|index| application(&clients[*index]).is_some())
        .partition(|index| clients[*index].given.configured.profile().is_none());

    let key = |index: &usize| {
        let client = &clients[*index].given;
        let service = client
            .configured
            .layered()
            .and_then(|layered| layered.application.id.as_deref())
            .unwrap_or_default();
        PairingKey { service, ..PairingKey::from(client) }
    };
    let keys = [&bases, &variants].map(|side| side.iter().map(key).collect::<Vec<_>>());

    for ([base, variant], by) in pair_clients([&keys[0], &keys[1]]) {
        let base = bases[base];
        let variant = variants[variant];
        if by == PairedBy::Name && application(&clients[base]) == application(&clients[variant]) {
            let inherited = clients[base].pins.lines.clone();
            clients[variant].pins.lines.retain(|pin| !inherited.contains(pin));
        }
    }
}
