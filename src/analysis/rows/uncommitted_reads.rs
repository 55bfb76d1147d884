//! Builds the finding of a pipeline's consumer whose row lacks `read-committed`.

use super::{
    clients::ListedClient,
    listing::ResolvablePart,
    requirement::{Remedy, find_guarantee_remedy, prefix_for_new_keys},
};
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding, InnerClient},
        rule::{
            FileTarget,
            definition::{Argument, Variant, rule},
            engine_finding::bare_finding,
            message::Details,
            options::Options,
            policy, rejects_override,
        },
    },
    base::{
        rule_id,
        version::{VersionSet, releases},
    },
    input::{
        client::{ClientEntry, Correction},
        document::{Host, NewEntry},
    },
    kafka::{DeliveryGuarantee::ReadCommitted, Role, key},
    model::resolve::{ClientConfig, ResolvedClient},
};

/// Returns the finding for `reader`, a row of the file `target`. `writer` describes the client that uses transactions,
/// as in "a producer with a transactional.id".
pub(crate) fn report_uncommitted_reads(
    target: &FileTarget<'_>,
    options: &Options,
    reader: &ListedClient,
    writer: &str,
) -> Option<Finding> {
    let part = ResolvablePart::all(target, options).into_iter().find(|part| part.index == reader.part)?;
    let mut by_release = Vec::new();
    let mut corrections = Vec::new();
    part.for_each_client(|config, client| {
        if !reader.keys.contains(&part.key(Some(client))) {
            return;
        }
        let as_written = config.as_written();
        let config = as_written.as_ref().unwrap_or(config);
        let Some(client) = config.resolve_client(client.inner, client.effective.version) else { return };
        by_release.extend(finding_on_release(part.input.id, config, &client, writer, &mut corrections));
    });

    let mut finding = by_release.into_iter().reduce(|newer, older| add_older_release(newer, &older))?;
    finding.corrections = corrections;
    if reader.has_guarantee(ReadCommitted).is_none() {
        finding.add_note("settings that were not read may override this");
    }
    policy::apply_to_pipeline_reader(&mut finding, &part.input, options);

    // Baselines know the setting of a plain or declared file by the key that the client receives.
    let configured = part.input.client;
    if !configured.is_whole_file() {
        for key in &mut finding.keys {
            if let Some(entry) = configured.last(key).filter(ClientEntry::has_text) {
                *key = entry.raw_key().into();
            }
        }
    }
    Some(finding)
}

/// Returns the finding for one release, and adds to `corrections` what its help asks for.
fn finding_on_release(
    file: FileId,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    writer: &str,
    corrections: &mut Vec<Correction>,
) -> Option<Finding> {
    let status = client.guarantee_status(ReadCommitted);
    let configured = client.configured;
    let entry = status.entry.map(|index| configured.entry(index)).filter(ClientEntry::has_text);
    let name = entry.map_or(status.key.name(), |entry| entry.key);

    let mut details = Details::new([(Argument::Owner, writer.into())]);
    let mut setting = String::new();
    if let Some(value) = status.value {
        let Remedy { text: line, edits } = find_remedy(file, config, client, entry);
        let mut condition = "";
        if may_need_manual_commits(client) {
            condition = ", with auto-commit off";
            corrections.extend(Correction::suggests_manual_commits());
        }

        details.variant = Some(Variant::Pipeline);
        details.arguments.push((Argument::Key, status.key.name().into()));
        details.arguments.push((Argument::Value, value));
        details.arguments.push((Argument::Remedy, format!("{line}{condition}")));
        details.edits = edits;
        setting = line;
    } else {
        details.variant = Some(Variant::Unsupported);
        details.arguments.push((Argument::Fault, status.because));
    }

    let inner =
        client.inner.map(|inner| InnerClient { of: inner.of.into(), role: Role::Consumer, is_late: false });
    let mut finding = Finding {
        keys: vec![name.into()],
        roles: vec![Role::Consumer],
        inner: Vec::from_iter(inner),
        releases: VersionSet::one(client.effective.version),
        ..bare_finding(
            rule(rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS)?,
            file,
            entry.map(|entry| entry.location()),
            &details,
        )
    };

    if let Some(fix) = &mut finding.fix {
        fix.action = format!("set {setting}").into();
    }
    Some(finding)
}

/// Returns the setting that gives a consumer `read_committed`. `entry` is the line that decides it now.
fn find_remedy(
    file: FileId,
    config: &ClientConfig<'_>,
    client: &ResolvedClient<'_>,
    entry: Option<ClientEntry<'_>>,
) -> Remedy {
    if client
        .configured
        .worker()
        .is_some_and(|worker| rejects_override(worker, key::ISOLATION_LEVEL, client.effective.version))
    {
        return Remedy::without_edits("consumer.isolation.level=read_committed for the worker".into());
    }
    let Some(mut remedy) = find_guarantee_remedy(ReadCommitted, config, client, file) else {
        let new_key =
            || prefix_for_new_keys(config, client) + client.guarantee_status(ReadCommitted).key.name();
        let name = entry.map_or_else(new_key, |entry| entry.key.to_owned());
        return Remedy::without_edits(format!("{name}=read_committed"));
    };

    if remedy.edits.is_empty() {
        remedy.edits.extend(replace_spring_default(file, client));
    }
    remedy
}

/// Returns the edit that replaces Spring Boot's default. Unlike the defaults of other frameworks, it is known to yield
/// to the consumer's own properties.
fn replace_spring_default(file: FileId, client: &ResolvedClient<'_>) -> Option<Edit> {
    let configured = client.configured;
    let is_in_container = configured.layered()?.deployment.workload.is_some();
    if configured.host() != Some(Host::Spring) || is_in_container {
        return None;
    }
    if !client.effective.is_set_by_framework(key::ISOLATION_LEVEL) {
        return None;
    }
    let change = configured.with_entry(None, NewEntry::new(key::ISOLATION_LEVEL.name(), "read_committed"))?;
    Some(Edit::of(file, change))
}

/// Whether auto-commit may be on, so that `read_committed` alone would cause another finding. Code may complete a plain
/// file, so its line does not rule that out.
fn may_need_manual_commits(client: &ResolvedClient<'_>) -> bool {
    if client.inner.is_some() || client.effective.version.family().is_go() {
        return false;
    }
    client.configured.is_whole_file() || client.effective.guarantees.auto_commit != Some(false)
}

/// Adds a release to the finding of the newer ones. One from before transactions is left out, because it needs other
/// advice.
fn add_older_release(mut finding: Finding, older: &Finding) -> Finding {
    if !older.releases.overlaps(releases!("0.9.0.0"..="0.10.2.2")) {
        finding.releases = finding.releases.union(older.releases);
        finding.fix.take_if(|fix| older.fix.as_ref() != Some(fix));
    }
    finding
}
