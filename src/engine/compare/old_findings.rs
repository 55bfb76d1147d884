//! Decides which findings an earlier revision already had: in the same file, or elsewhere for the same clients.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    sync::Arc,
};

use super::{base_pass::BasePass, client_pairs::Pairing, observed_peers::is_only_a_layer};
use crate::{
    analysis::{
        finding::{Finding, Mistake, Outcome, Severity, Subject},
        report::{Report, match_in_place},
        rows::ListedClient,
        rule::{Rule, definition::RuleGroup, is_about_delivery, rule},
    },
    base::sort::group_by_key,
    engine::{pass::run::Pass, window::WindowFits},
    input::{
        document::{ClientIdentity, describe_environments},
        search::{Weakening, guarantee_key, words},
    },
};

/// Returns, for each finding of `now`, whether `old` has it too.
///
/// A finding is old if its client had the same mistake. A changed value makes it new, unless that value is an id or belongs
/// to an ignored line. A strong line such as `acks=all` does not. `match_in_place` decides this within a file, and
/// `MovedFindings` across files.
///
/// `renames` maps the files of `now` to their current paths.
pub(super) fn find_old(
    old: &BasePass,
    now: &Pass,
    renames: &BTreeMap<String, String>,
    pairing: &Pairing<'_>,
) -> Vec<bool> {
    let mut matches = match_in_place(
        (&old.pass.run.report, &old.root, &old.renames),
        (&now.run.report, &old.root, renames),
    );

    // Git can take a production file for the renamed file of an earlier stage. That file's findings must not carry over.
    let retired = old.pass.clients.iter().filter(|row| pairing.splits.is_retired(row));
    let retired: HashSet<_> = retired.map(ListedClient::original_path).collect();
    for matched in &mut matches {
        matched.take_if(|index| retired.contains(path_of(&old.pass.run.report.findings[*index], &old.pass)));
    }
    unmatch_new_clients(&mut matches, &old.pass, now, &pairing.pairs);

    if matches.iter().all(Option::is_some) {
        return vec![true; matches.len()];
    }

    // A finding without a match is still old if it only changed its form, or moved with its clients.
    let mut moved =
        MovedFindings::new(&old.pass, &matches.iter().flatten().copied().collect(), &now.clients, pairing);
    let by_file = old.pass.run.report.findings.iter().map(|finding| (path_of(finding, &old.pass), finding));
    let by_file: HashMap<_, _> = group_by_key(by_file).into_iter().collect();
    let findings = now.run.report.findings.iter().zip(matches);
    findings
        .map(|(finding, matched)| {
            let earlier = by_file.get(path_of(finding, now)).map_or(&[][..], Vec::as_slice);
            matched.is_some()
                || is_only_about_added_inputs(finding, [&old.pass.fits, &now.fits])
                || was_hidden_by_quotes(finding, now, earlier, &old.pass)
                || raises_acks(finding, now, earlier, &old.pass)
                || finding.subject.as_deref().is_some_and(|subject| {
                    moved.had_in_other_form(finding, subject)
                        || moved.take(finding, subject)
                        || (moved.only_spreads_to_new_clients(finding, subject)
                            && is_harmless_old_line(finding, now, earlier, &old.pass))
                })
        })
        .collect()
}

/// Records in each finding that is not old which of its clients had the mistake all the same. `accepted` returns, for
/// each finding of `old`, whether a baseline covered it.
pub(super) fn mark_old_clients(
    old: &Pass,
    accepted: impl FnOnce() -> Vec<bool>,
    now: &mut Report,
    rows: &[ListedClient],
    pairing: &Pairing<'_>,
) {
    let mut shared = now
        .findings
        .iter_mut()
        .filter_map(|finding| Some((finding.severity, finding.subject.as_deref_mut()?)))
        .filter(|(_, subject)| subject.clients.len() > 1)
        .peekable();
    if shared.peek().is_none() {
        return;
    }

    let moved = MovedFindings::new(old, &HashSet::new(), rows, pairing);
    let in_baseline = old.run.report.findings.iter().zip(accepted()).filter(|(_, is_accepted)| *is_accepted);
    let in_baseline: HashSet<_> = in_baseline
        .filter_map(|(finding, _)| finding.subject.as_deref())
        .flat_map(|subject| subject.clients.iter().map(|client| (subject.mistake.rule, &**client)))
        .collect();

    for (severity, subject) in shared {
        let had_mistake = |client: &&Arc<ClientIdentity>| moved.had(client, &subject.mistake, severity);
        let old_clients: Vec<_> = moved.deciding(&subject.clients).filter(had_mistake).cloned().collect();
        let was_accepted = |client: &ClientIdentity| {
            let predecessors =
                moved.predecessors.get(client).into_iter().flatten().map(|old| &*old.row.identity);
            predecessors.chain([client]).any(|old| in_baseline.contains(&(subject.mistake.rule, old)))
        };
        let unaccepted: Vec<_> = old_clients.iter().filter(|client| !was_accepted(client)).cloned().collect();
        subject.unaccepted.extend(unaccepted);
        subject.had_mistake.extend(old_clients);
    }
}

/// Takes back each match that gives new clients the finding of old ones which still exist. Names cannot tell those apart
/// if the clients have none, or if the change also renames one.
fn unmatch_new_clients(matches: &mut [Option<usize>], old: &Pass, now: &Pass, pairs: &[[&ListedClient; 2]]) {
    let continued: HashSet<_> = pairs.iter().map(|[before, _]| &before.identity).collect();
    let successors: HashSet<_> = pairs.iter().map(|[_, after]| &after.identity).collect();
    let added: HashSet<_> =
        now.clients.iter().map(|row| &row.identity).filter(|client| !successors.contains(client)).collect();

    let is_only_about = |finding: &Finding, clients: &HashSet<_>| {
        !finding.keys.is_empty()
            && finding
                .subject
                .as_deref()
                .is_some_and(|subject| subject.clients.iter().all(|client| clients.contains(client)))
    };
    // The clients of one file share the finding about a required key that none of them sets.
    let spreads_to_new_service = |finding: &Finding, earlier: &Finding| {
        let (Some(subject), Some(before)) = (&finding.subject, &earlier.subject) else { return false };
        let is_of_new_service =
            |client: &&Arc<ClientIdentity>| before.clients.iter().all(|old| old.service != client.service);
        subject.mistake.is_about_requirement()
            && subject.clients.iter().filter(is_of_new_service).any(|client| added.contains(client))
    };
    for (finding, matched) in now.run.report.findings.iter().zip(matches) {
        matched.take_if(|index| {
            let earlier = &old.run.report.findings[*index];
            (is_only_about(finding, &added) || spreads_to_new_service(finding, earlier))
                && is_only_about(earlier, &continued)
        });
    }
}

/// Tells each service that has no file for a new environment which file created it, because its findings are there too.
pub(super) fn name_new_environments(pairs: &[[&ListedClient; 2]], report: &mut Report) {
    let without_file = pairs.iter().filter(|[old, new]| old.original_path() == new.path);
    let clauses: HashMap<_, _> = without_file
        .filter_map(|[old, new]| {
            let file = old.declared.as_ref()?.added_later_by()?;
            Some((
                &new.identity,
                format!("{file} adds {} to every service", describe_environments(&old.environments)),
            ))
        })
        .collect();

    for finding in &mut report.findings {
        let Some(subject) = finding.subject.as_deref() else {
            continue;
        };
        if let Some(clause) = subject.clients.iter().find_map(|client| clauses.get(client)) {
            finding.add_note(clause);
        }
    }
}

/// Whether a saved window fails only through consumers that the change makes possible inputs. Their author need not know
/// that window, so a notice is enough.
pub(super) fn is_only_about_added_inputs(finding: &Finding, [old, now]: [&WindowFits; 2]) -> bool {
    let problems = &finding.reach.causes.problems;
    let Some(Subject { clients, .. }) = finding.subject.as_deref() else { return false };

    !clients.is_empty()
        && clients.iter().all(|client| match (now.clients.get(client), old.clients.get(client)) {
            (Some(fit), Some(old_fit)) => fit.only_added_inputs_cause(problems, old_fit),
            _ => false,
        })
}

/// Whether the change only repaired the quotes of a line that kept its client from starting. Its value is then old.
fn was_hidden_by_quotes(finding: &Finding, now: &Pass, earlier: &[&Finding], old: &Pass) -> bool {
    if finding.outcome != Outcome::WeakerGuarantee {
        return false;
    }
    let Some(line) = reported_line(finding, now) else { return false };

    let failures = earlier.iter().filter(|old_finding| old_finding.outcome == Outcome::RefusesToStart);
    failures
        .filter_map(|failure| reported_line(failure, old))
        .any(|old_line| old_line != line && old_line.replace('"', "") == line.replace('"', ""))
}

/// Whether the change only raised a reported `acks` from 0 to 1. That is still weak, but it is an improvement.
fn raises_acks(finding: &Finding, now: &Pass, earlier: &[&Finding], old: &Pass) -> bool {
    let is_about_acks = finding.keys.iter().any(|key| guarantee_key(key) == Some("acks"));
    let has = |finding: &Finding, pass: &Pass, setting: &str| {
        let weak = reported_line(finding, pass)
            .and_then(|line| words(&line).find_map(|word| Weakening::of("acks", word)));
        weak.is_some_and(|weak| weak.setting == setting)
    };
    if !is_about_acks || !has(finding, now, "acks=1") {
        return false;
    }

    let clients = finding.subject.as_deref().map(|subject| &subject.clients);
    earlier.iter().any(|before| {
        (before.rule, before.severity, &before.keys) == (finding.rule, finding.severity, &finding.keys)
            && before.subject.as_deref().map(|subject| &subject.clients) == clients
            && has(before, old, "acks=0")
    })
}

/// Whether a finding is a warning that costs neither a guarantee nor security, at a line that already had it. The author of a
/// new client that loads the line is not to blame for it.
fn is_harmless_old_line(finding: &Finding, now: &Pass, earlier: &[&Finding], old: &Pass) -> bool {
    let is_costly = finding.severity > Severity::Warning
        || finding.outcome == Outcome::WeakerGuarantee
        || is_about_delivery(finding)
        || Rule::reports_requirement(finding.rule)
        || rule(finding.rule).is_some_and(|rule| rule.groups.contains(&RuleGroup::Security));
    if is_costly {
        return false;
    }

    let Some(line) = reported_line(finding, now) else { return false };
    earlier
        .iter()
        .any(|before| before.rule == finding.rule && reported_line(before, old).as_ref() == Some(&line))
}

fn path_of<'a>(finding: &Finding, pass: &'a Pass) -> &'a str {
    pass.run.report.file(finding.file).source().name()
}

/// Returns the text of a finding's line.
fn reported_line(finding: &Finding, pass: &Pass) -> Option<String> {
    let source = pass.run.report.file(finding.file).source();
    Some(source.text(source.whole_line(finding.span()?.start)).trim().into())
}

/// The client or service in which a mistake was found.
#[derive(PartialEq, Eq, Hash)]
enum Owner<'a> {
    Client(&'a ClientIdentity),
    /// A service in some environments. It stands for settings without a row, such as those of an admin client.
    Service(&'a str, &'a [String]),
}

/// An old row that a current client continues.
struct Predecessor<'a> {
    row: &'a ListedClient,
    has_same_settings: bool,
}

/// An index for recognising the old findings that moved with their clients.
#[derive(Default)]
struct MovedFindings<'a> {
    /// The highest severity that each mistake had for each owner.
    severities: HashMap<(&'a Mistake, Owner<'a>), Severity>,
    /// For each mistake, the number of old findings that are no longer at their old location. At most that many
    /// findings can have moved, so any further finding is a copy.
    vacated: HashMap<&'a Mistake, usize>,
    /// The old rows of each current client.
    predecessors: HashMap<&'a ClientIdentity, Vec<Predecessor<'a>>>,
    /// The old mistakes of each client.
    mistakes: HashMap<&'a ClientIdentity, Vec<(&'a Mistake, Severity)>>,
    /// The clients of the copies of a split file. Each of them keeps the file's findings.
    copies: HashSet<&'a ClientIdentity>,
    /// The current rows that only feed other clients.
    layers: HashSet<&'a ClientIdentity>,
    /// The old rows of each declared client, by its id.
    declared: HashMap<String, Vec<&'a ListedClient>>,
    /// The current rows of declared clients.
    declared_now: HashMap<&'a ClientIdentity, &'a ListedClient>,
    /// The old row of each declared client whose only file was renamed. Like any renamed file, it keeps its findings.
    renamed: HashMap<&'a ClientIdentity, &'a ListedClient>,
    /// The old name of each current service.
    services: HashMap<&'a str, &'a str>,
}

impl<'a> MovedFindings<'a> {
    fn new(old: &'a Pass, matched: &HashSet<usize>, now: &'a [ListedClient], pairing: &Pairing<'a>) -> Self {
        let Pairing { pairs, splits } = pairing;
        let mut moved = Self::default();
        moved.predecessors.extend(now.iter().map(|row| (&*row.identity, Vec::new())));
        moved.layers.extend(now.iter().filter(|row| is_only_a_layer(row)).map(|row| &*row.identity));
        moved.copies.extend(now.iter().filter(|row| splits.is_copy(row)).map(|row| &*row.identity));
        moved.declared.extend(group_by_key(
            old.clients.iter().filter(|row| row.declared.is_some()).map(|row| (row.id(), row)),
        ));
        moved
            .declared_now
            .extend(now.iter().filter(|row| row.declared.is_some()).map(|row| (&*row.identity, row)));

        for &[old, new] in pairs {
            // The mistakes of a declared stage before production do not excuse production.
            if old.declared.is_some()
                && old.runs_only_before_production()
                && !new.runs_only_before_production()
            {
                continue;
            }

            moved
                .predecessors
                .entry(&new.identity)
                .or_default()
                .push(Predecessor { row: old, has_same_settings: old.settings_hash == new.settings_hash });
            if splits.is_copy(new)
                && old.path == new.path
                && old.declared.as_ref().is_some_and(|declared| declared.files.len() == 1)
            {
                moved.renamed.insert(&new.identity, old);
            }
            moved.services.entry(&new.identity.service).or_insert(&old.identity.service);
        }

        for (index, finding) in old.run.report.findings.iter().enumerate() {
            let Some(Subject { mistake, clients, .. }) = finding.subject.as_deref() else { continue };
            *moved.vacated.entry(mistake).or_default() += usize::from(!matched.contains(&index));
            for client in clients {
                moved.mistakes.entry(client).or_default().push((mistake, finding.severity));
            }
            let owners = clients
                .iter()
                .flat_map(|id| [Owner::Client(id), Owner::Service(&id.service, &id.environments)]);
            for owner in owners {
                let severity = moved.severities.entry((mistake, owner)).or_insert(finding.severity);
                *severity = finding.severity.max(*severity);
            }
        }
        moved
    }

    /// Whether each client already had a mistake, but a more specific rule reported it, or it lacked a strong line.
    fn had_in_other_form(&self, finding: &Finding, Subject { mistake, clients, .. }: &Subject) -> bool {
        let is_other_form = |(old, severity): &(&Mistake, Severity)| {
            *severity >= finding.severity
                && (yields_to(mistake, old) || mistake.only_adds_strong_values_to(old))
        };
        let had = |client: &ClientIdentity| {
            self.mistakes.get(client).is_some_and(|mistakes| mistakes.iter().any(is_other_form))
        };

        clients.iter().all(|client| match self.predecessors.get(&**client) {
            Some(rows) => rows.iter().any(|old| had(&old.row.identity)),
            // Settings without a row, such as a file that code loads, have no pair.
            None => had(client),
        })
    }

    /// Whether some clients of a finding already had its mistake, and the others, of which there is at least one, are new.
    fn only_spreads_to_new_clients(
        &self,
        finding: &Finding,
        Subject { mistake, clients, .. }: &'a Subject,
    ) -> bool {
        let had_mistake = |old: &Predecessor<'a>| {
            self.severities.get(&(mistake, Owner::Client(&old.row.identity))) >= Some(&finding.severity)
        };

        let mut has_old_client = false;
        let mut has_new_client = false;
        for client in clients {
            let Some(rows) = self.predecessors.get(&**client) else { return false };
            if rows.iter().all(|old| old.row.is_anticipated()) {
                has_new_client = true;
            } else if rows.iter().all(had_mistake) {
                has_old_client = true;
            } else {
                return false;
            }
        }
        has_old_client && has_new_client
    }

    /// Returns the clients that decide whether a finding is old. A layer only does if the finding has no other client.
    fn deciding<'c>(
        &self,
        clients: &'c [Arc<ClientIdentity>],
    ) -> impl Iterator<Item = &'c Arc<ClientIdentity>> {
        let has_real_client = clients.iter().any(|client| !self.layers.contains(&**client));
        clients.iter().filter(move |client| !has_real_client || !self.layers.contains(&***client))
    }

    /// Whether a client has the same settings as before, and had this mistake with them. A finding of several clients
    /// lists the related settings of only one, so the old mistake may have other keys.
    fn had_with_same_settings(&self, client: &ClientIdentity, mistake: &Mistake, severity: Severity) -> bool {
        let had = |old: &Predecessor<'_>| {
            let mut mistakes = self.mistakes.get(&*old.row.identity).into_iter().flatten();
            old.has_same_settings
                && mistakes.any(|(earlier, worst)| *worst >= severity && mistake.shares_value_with(earlier))
        };
        self.predecessors.get(client).is_some_and(|rows| !rows.is_empty() && rows.iter().all(had))
    }

    /// Whether a current client had a mistake before, with at least this severity.
    fn had(&self, client: &ClientIdentity, mistake: &Mistake, severity: Severity) -> bool {
        let had = |owner| self.severities.get(&(mistake, owner)) >= Some(&severity);
        // A new environment may have the mistakes of one that the client really had.
        let other_environment_had = |row: &ListedClient| {
            let counts = |real: &&&ListedClient| {
                row.runs_only_before_production() || !real.runs_only_before_production()
            };
            let old_rows = self.declared.get(&row.id()).into_iter().flatten();
            old_rows.filter(counts).any(|real| had(Owner::Client(&real.identity)))
        };
        let row_had = |row: &'a ListedClient| {
            if row.is_anticipated() { other_environment_had(row) } else { had(Owner::Client(&row.identity)) }
        };

        if self.renamed.get(client).is_some_and(|row| row_had(row))
            || self.had_with_same_settings(client, mistake, severity)
        {
            return true;
        }
        if let Some(rows) = self.predecessors.get(client) {
            if rows.is_empty() {
                return self.declared_now.get(client).is_some_and(|row| other_environment_had(row));
            }
            // An old row may lack the finding although its settings are unchanged. Such a row was outside the
            // requirement's profiles.
            let was_not_required = |old: &Predecessor<'_>| {
                old.has_same_settings && !old.row.is_anticipated() && mistake.is_about_requirement()
            };
            return rows.iter().any(|old| row_had(old.row))
                && rows.iter().all(|old| row_had(old.row) || was_not_required(old));
        }
        // Settings without a row, such as those of an admin client, are compared by their service.
        let service = self.services.get(&*client.service).copied().unwrap_or(&client.service);
        !service.is_empty() && had(Owner::Service(service, &client.environments))
    }

    /// Whether a finding is an old one that moved. Every client of the finding must have had the same mistake before.
    /// A match uses up one count in `vacated`, unless the mistake is only about unset keys or its file was split.
    fn take(&mut self, finding: &Finding, Subject { mistake, clients, .. }: &'a Subject) -> bool {
        let is_old = self.deciding(clients).all(|client| self.had(client, mistake, finding.severity));
        let is_split = clients.iter().any(|client| client.is_declared || self.copies.contains(&**client));
        if !is_old || mistake.is_omission() || is_split {
            return is_old;
        }
        let Some(count @ 1..) = self.vacated.get_mut(mistake) else { return false };
        *count -= 1;
        true
    }
}

/// Whether `other` was reported instead of `mistake`, for the same values.
fn yields_to(mistake: &Mistake, other: &Mistake) -> bool {
    rule(mistake.rule).is_some_and(|rule| rule.yields_to.contains(&other.rule))
        && mistake.has_only_values_of(other)
}
