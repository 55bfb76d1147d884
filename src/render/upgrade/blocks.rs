//! Groups the report by change: each change is printed once, under the clients that it affects.

use std::collections::{BTreeSet, HashMap};

use super::{
    findings::{UpgradeLine, finding_lines},
    messages::{removable_settings_line, report_lines},
    report::UpgradeReport,
};
use crate::{
    analysis::report::SecretsCache,
    base::version::{Version, VersionSet},
    engine::upgrade::ClientUpgrade,
    kafka::Role,
    model::resolve::ClientRef,
    render::{effective::role_name, format_releases, join_and, pluralize},
};

/// The kinds of change that need no edit in a particular file, so their clients can be counted instead of
/// listed.
const GENERAL_KINDS: [&str; 6] = ["changes", "safer", "brokers", "java", "wanted", "still starts"];

/// The maximum number of files to list by name when their clients could be counted instead.
const MAX_NAMED: usize = 3;

/// The changes that affect the same clients.
pub(super) struct Block<'a> {
    /// The affected clients, in the order of the report. Never empty.
    clients: Vec<&'a ClientUpgrade<'a>>,
    /// The changes. Empty in the block of unaffected clients.
    pub(super) lines: Vec<UpgradeLine>,
    /// Whether the lines apply to a framework's whole file, rather than to one of its clients.
    is_whole_file: bool,
}

impl<'a> Block<'a> {
    /// Groups the report's changes into blocks. Failures to start come first, then the blocks with the most
    /// clients, and last the block without changes.
    pub(super) fn from_report(report: &'a UpgradeReport<'a>) -> Vec<Self> {
        let mut secrets = SecretsCache::new(report.files);

        // For each line, its position and the indexes of its clients.
        let mut changes: HashMap<(UpgradeLine, bool, bool), (usize, BTreeSet<usize>)> = HashMap::new();
        let mut unchanged = Vec::new();
        for (index, client) in report.clients.iter().enumerate() {
            let hidden = secrets.file(client.file);
            let is_inner = client.given.inner.is_some();
            // Findings do not matter for a client that fails to start anyway.
            let findings = if !is_inner && client.was_refused_already() {
                Vec::new()
            } else {
                finding_lines(client, hidden)
            };
            let client_lines =
                report_lines(client, hidden).into_iter().chain(removable_settings_line(client));
            let lines: Vec<_> = client_lines
                .map(|line| (line, false))
                .chain(findings.into_iter().map(|line| (line, is_inner)))
                .collect();

            if lines.is_empty() {
                unchanged.push(client);
            }
            for (line, is_whole_file) in lines {
                let is_downgrade = client.from > client.to;
                let new = (changes.len(), BTreeSet::new());
                let (_, indexes) = changes.entry((line, is_whole_file, is_downgrade)).or_insert(new);
                indexes.insert(index);
            }
        }

        let mut changes: Vec<_> = changes.into_iter().collect();
        changes.sort_by_key(|(_, (position, _))| *position);

        let mut blocks: Vec<Self> = Vec::new();
        let mut positions = HashMap::new();
        for ((line, is_whole_file, _), (_, indexes)) in changes {
            let clients = indexes.iter().map(|index| &report.clients[*index]).collect();
            let position = *positions.entry((indexes, is_whole_file)).or_insert(blocks.len());
            match blocks.get_mut(position) {
                Some(block) => block.lines.push(line),
                None => blocks.push(Self { clients, lines: vec![line], is_whole_file }),
            }
        }

        blocks.sort_by_key(|block| std::cmp::Reverse((block.has_failure(), block.clients.len())));
        if !unchanged.is_empty() {
            blocks.push(Self { clients: unchanged, lines: Vec::new(), is_whole_file: false });
        }
        blocks
    }

    fn has_failure(&self) -> bool {
        self.lines.iter().any(|line| line.kind == "will not start")
    }

    /// Returns the closing sentence, which counts the clients that will not start or that lose a guarantee.
    pub(super) fn verdict(blocks: &[Self], report: &UpgradeReport<'_>) -> String {
        let failing = blocks.iter().filter(|block| block.has_failure()).flat_map(|block| &block.clients);
        let failing: BTreeSet<_> = failing.map(|client| std::ptr::from_ref(*client).addr()).collect();
        let (broken, working): (Vec<_>, Vec<_>) =
            report.clients.iter().partition(|client| client.was_refused_already());
        let (failing, others): (Vec<_>, Vec<_>) =
            working.into_iter().partition(|client| failing.contains(&std::ptr::from_ref(*client).addr()));
        let weaker: Vec<_> = others.into_iter().filter(|client| client.changes.is_worse()).collect();

        let clauses = [
            (count_clients(&failing), "will not start"),
            (count_clients(&weaker), "will have a weaker guarantee"),
            (count_clients(&broken), "cannot start on either release"),
        ]
        .into_iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, effect)| format!("{} {effect}", pluralize(count, "client")));
        let sentence = clauses.reduce(|first, second| format!("{first}, and {second}"));
        sentence.unwrap_or_else(|| "Found no client that fails to start or loses a guarantee".into()) + "."
    }

    /// Returns the prefix for a change's release number: `since` for an upgrade, or `up to` for a downgrade.
    pub(super) fn release_prefix(&self) -> &'static str {
        if self.clients[0].from > self.clients[0].to { "up to" } else { "since" }
    }

    /// Returns the sets of releases that the clients upgrade from and to.
    fn source_and_target(&self) -> [VersionSet; 2] {
        let releases =
            |end: fn(&ClientUpgrade<'_>) -> Version| self.clients.iter().map(|client| end(client)).collect();
        [releases(|client| client.from), releases(|client| client.to)]
    }

    /// Describes the block's releases, such as `on kafka-clients 2.7.2 to 3.6.2, moving to 4.1.0`. A range
    /// covers only the releases in the report.
    pub(super) fn describe_releases(&self, report: &UpgradeReport<'_>) -> String {
        let [from, to] = self.source_and_target();
        let in_use = report.clients.iter().map(|client| client.from).collect();
        format!(
            "on {}, moving to {}:",
            from.family().format_with_library(format_releases(from, in_use)),
            format_releases(to, VersionSet::ALL)
        )
    }

    /// Returns the heading lines that identify the affected clients: a count with exceptions, or one line per
    /// file. `path` and `text` escape strings for the output format.
    pub(super) fn heading(
        &self,
        report: &'a UpgradeReport<'a>,
        path: impl Fn(&str) -> String,
        text: impl Fn(&str) -> String,
    ) -> Vec<String> {
        let rows = |clients: &[&ClientUpgrade<'_>]| -> Vec<String> {
            let row = |in_file: &[&ClientUpgrade<'_>]| {
                let file = path(in_file[0].given.configured.source().name());
                if self.is_whole_file {
                    file
                } else {
                    format!("{file}: {}", text(&client_names(in_file, report)))
                }
            };
            clients.chunk_by(|client, next| client.file == next.file).map(row).collect()
        };

        let named = rows(&self.clients);
        let is_general = self.lines.iter().all(|line| GENERAL_KINDS.contains(&&*line.kind));
        if !is_general || named.len() == 1 {
            return named;
        }

        let role = Some(self.clients[0].given.role)
            .filter(|role| self.clients.iter().all(|client| client.given.role == *role));
        let [from, to] = self.source_and_target();
        let (failing, peers): (Vec<_>, Vec<_>) = report
            .clients
            .iter()
            .filter(|client| role.is_none_or(|role| client.given.role == role))
            .filter(|client| from.contains(client.from) && to.contains(client.to))
            .partition(|client| client.was_refused_already());

        let mut affected = self.clients.iter().peekable();
        let is_exception = |peer: &&'a ClientUpgrade<'a>| {
            affected.next_if(|affected| std::ptr::eq(**affected, *peer)).is_none()
        };
        let exceptions = rows(&peers.iter().copied().filter(is_exception).collect::<Vec<_>>());

        let is_few = named.len() <= MAX_NAMED && (role.is_some() || !exceptions.is_empty());
        if is_few
            || exceptions.len() >= named.len()
            || self.clients.iter().any(|client| client.was_refused_already())
        {
            return named;
        }

        let noun = role.map_or_else(|| "client".into(), role_name);
        let starting = if failing.is_empty() { "" } else { " that start now" };
        let count = match (exceptions.is_empty(), count_clients(&peers)) {
            (true, 1) => format!("the {noun} in all environments"),
            (true, 2) => format!("both {noun}s"),
            (true, total) => format!("all {}", pluralize(total, &noun)),
            (false, total) => format!("{} of {}", count_clients(&self.clients), pluralize(total, &noun)),
        };
        let exceptions = exceptions.into_iter().map(|row| format!("except {row}"));
        std::iter::once(format!("{count}{starting}")).chain(exceptions).collect()
    }
}

/// Counts the clients. Each has an entry for every environment with settings of its own.
fn count_clients(clients: &[&ClientUpgrade<'_>]) -> usize {
    let mut ids = BTreeSet::new();
    let is_new = |client: &&&ClientUpgrade<'_>| {
        let ClientRef { configured, role, inner, .. } = client.given;
        let id = configured.identity().id(Some(role), inner.map(|inner| inner.qualified_name()));
        id.is_empty() || ids.insert(id)
    };
    clients.iter().filter(is_new).count()
}

/// Formats a list of clients from one file, such as `a producer`,
/// `a consumer (profile prod) and main-consumer` or `all 5 clients`.
fn client_names(clients: &[&ClientUpgrade<'_>], report: &UpgradeReport<'_>) -> String {
    let in_file = || report.clients.iter().filter(|client| client.file == clients[0].file).count();
    let count = count_clients(clients);
    if count > 2 && clients.len() == in_file() {
        return format!("all {count} clients");
    }
    let name = |client: &&ClientUpgrade<'_>| {
        let reference = &client.given;
        let article = if reference.role == Role::Admin { "an" } else { "a" };
        let name = reference.inner.map_or_else(
            || format!("{article} {}", role_name(reference.role)),
            |inner| inner.qualified_name(),
        );
        reference.configured.title().map_or_else(|| name.clone(), |label| format!("{name} ({label})"))
    };
    join_and(&clients.iter().map(name).collect::<Vec<_>>())
}
