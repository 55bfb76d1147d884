//! Reports the weak values that a change adds where no pair of rows shows them: in a gap, or in a new row that
//! overrides an existing service or chart.

use std::{
    cell::LazyCell,
    collections::{HashMap, HashSet},
    path::Path,
};

use super::{
    base_pass::BasePass,
    first_clients::{ChangedText, KafkaUsers},
    loss_report::{LossReport, UNDO_LINE},
    old_files::OldFiles,
};
use crate::{
    analysis::{
        finding::{Advice, Finding, Shortfall},
        rows::{ListedClient, ListedGuarantee, deciding_lines::WeakLine},
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
        },
    },
    base::{
        sort::group_by_key,
        source::{Source, Span},
        stage::leaves_development,
        vfs::FileSystem,
    },
    engine::load::coverage::{WeakValue, changes_spring_client, weak_signs},
    input::{
        layout::is_source_code,
        search::{Sign, guarantee_key, words},
    },
};

/// The rows of the base revision.
struct OldRows<'a> {
    all: &'a [ListedClient],
    /// The rows by each directory above their files.
    by_directory: HashMap<Box<Path>, Vec<&'a ListedClient>>,
}

/// Returns the file and line of each weak value whose row is compared with an old one.
pub(super) fn compared_lines(pairs: &[[&ListedClient; 2]]) -> HashSet<(String, usize)> {
    let cells = pairs.iter().flat_map(|[_, now]| &now.guarantees).filter_map(ListedGuarantee::weak_value);
    let settings =
        cells.filter_map(|cell| cell.location.as_ref()).map(|(path, _, line)| (path.clone(), *line));

    // Within one file, a value can move to another container or release, which the rows do not show.
    let overrides = pairs.iter().filter(|[old, _]| old.role.is_some()).flat_map(|[old, now]| {
        let is_in_new_place = |line: &&WeakLine| {
            old.lines.weak.iter().all(|old_line| old_line.at.source.name() != line.at.source.name())
        };
        now.lines.weak.iter().filter(|line| line.is_override).filter(is_in_new_place)
    });
    let overrides = overrides.map(|line| (line.at.source.name().into(), line.at.line()));
    settings.chain(overrides).collect()
}

/// Adds a finding for each of `values` that none of `bases` has. The first of those has the files of `base`.
pub(super) fn report_added_values(
    values: &[WeakValue],
    base: &BasePass,
    compared: &HashSet<(String, usize)>,
    bases: &[OldFiles<'_>],
    current_files: &dyn FileSystem,
    report: &mut LossReport<'_>,
) {
    if values.is_empty() {
        return;
    }

    let rows = OldRows::new(&base.pass.clients, &bases[0]);
    let users = KafkaUsers::new(base, &bases[0], current_files);
    let values = values.iter().filter(|value| !bases[0].splits.may_be_weaker(&value.file));
    for (name, values) in group_by_key(values.map(|value| (&*value.file, value))) {
        let Some((_, source)) = report.peek(name) else { continue };
        let source = source.clone();

        // A file that is no longer named after development counts as new, because its values were not for production.
        let old: Vec<_> = bases
            .iter()
            .map(|base| base.source(name).filter(|old| !leaves_development(old.name(), name)))
            .collect();
        let added: Vec<_> = old.iter().map(|old| added_spans(&source, old.as_ref())).collect();
        let has_own_clients = is_source_code(name) && !changes_spring_client(&source);
        let text = LazyCell::new(|| ChangedText::new(bases[0].path(name), old[0].as_ref(), &source));

        for value in values {
            let is_added = added.iter().all(|spans| spans.contains(&value.span))
                && !compared.contains(&(name.to_owned(), source.line_at(value.span.start)));
            if !is_added || !rows.may_lose(value, old[0].is_none(), has_own_clients) {
                continue;
            }
            if value.needs_reader && !users.may_read(value, &text) {
                continue;
            }
            // A module without the value's role has no client to weaken, unless the change adds an address, group or topic.
            if value.has_own_prefix
                && rows.has_only_other_roles(value)
                && !text.gains_connection_near(value.span)
            {
                continue;
            }
            if !users.is_first_client(value, &text) {
                add_finding(value, report);
            }
        }
    }
}

/// Returns the spans of the weak values that `source` has more often than `old`. Changed lines are preferred.
fn added_spans(source: &Source, old: Option<&Source>) -> Vec<Span> {
    if old.is_some_and(|old| old.bytes() == source.bytes()) {
        return Vec::new();
    }

    let text = source.whole_text();
    let owners: HashSet<_> = text.lines().map(|line| line.trim().trim_start_matches("- ")).collect();
    let continues = |current: &Sign, earlier: &Sign| {
        // A value has moved to another container or release if the one that had it still exists.
        let has_moved = owner(earlier).is_some_and(|old| Some(old) != owner(current) && owners.contains(old));
        let settings = [earlier, current].map(|sign| sign.weakening().map(|weak| &*weak.setting));
        let is_raised = settings == [Some("acks=0"), Some("acks=1")];
        (earlier.weakening() == current.weakening() || is_raised) && !has_moved
    };

    let line = |source: &Source, span: Span| source.text(source.whole_line(span.start)).trim().to_owned();
    let mut before: Vec<_> = old
        .iter()
        .flat_map(|old| weak_signs(old).into_iter().map(|earlier| (line(old, earlier.span), earlier)))
        .collect();
    let mut now = weak_signs(source);

    // Each old value cancels one current value. Unchanged lines go first, so that the changed ones remain.
    for needs_same_line in [true, false] {
        now.retain(|current| {
            let same = before.iter().position(|(old_line, earlier)| {
                continues(current, earlier) && (!needs_same_line || *old_line == line(source, current.span))
            });
            same.map(|index| before.swap_remove(index)).is_none()
        });
    }
    now.into_iter().map(|added| added.span).collect()
}

/// Returns the line that names the container or release around a value, unless that is the value's own name.
fn owner(sign: &Sign) -> Option<&str> {
    let mut names =
        sign.section.title.lines().filter(|line| line.trim_start_matches('"').starts_with("name"));
    names.find(|line| words(line).all(|word| guarantee_key(word).is_none())).map(str::trim)
}

impl<'a> OldRows<'a> {
    fn new(rows: &'a [ListedClient], files: &OldFiles<'_>) -> Self {
        let mut by_directory = HashMap::<_, Vec<_>>::new();
        for row in rows {
            for directory in files.path(&row.path).ancestors().skip(1) {
                by_directory.entry(directory.into()).or_default().push(row);
            }
        }
        Self { all: rows, by_directory }
    }

    /// Returns the rows that a value can reach: those in its `scopes`, which are the modules that it names or is in.
    fn in_scope_of(&self, value: &WeakValue) -> impl Iterator<Item = &'a ListedClient> {
        value.scopes.iter().filter_map(|scope| self.by_directory.get(&**scope)).flatten().copied()
    }

    /// Whether the module of a value had clients, but no client or gap that may have the value's role.
    fn has_only_other_roles(&self, value: &WeakValue) -> bool {
        self.in_scope_of(value).any(|row| row.role.is_some())
            && !self.in_scope_of(value).any(|row| row.may_need(value.weakening.guarantee))
    }

    /// Whether a value may reach a client that had its guarantee, or may have had it. Otherwise it is for a new client.
    fn may_lose(&self, value: &WeakValue, is_new_file: bool, has_own_clients: bool) -> bool {
        let guarantee = value.weakening.guarantee;
        let mut related: Vec<_> = self.in_scope_of(value).filter(|row| row.may_need(guarantee)).collect();
        // An outside source only stands in for the clients of a service if none of them is listed.
        if related.iter().any(|row| !row.is_outside_source) {
            related.retain(|row| !row.is_outside_source);
        }

        if has_own_clients {
            // Code configures its own client, so the value cannot override one that was read.
            let mut unread = related.into_iter().chain(self.all.iter().filter(|row| row.path == value.file));
            return !is_new_file && unread.any(|row| row.has_guarantee_as_written(guarantee).is_none());
        }

        let may_hold = |row: &ListedClient| row.has_guarantee_as_written(guarantee) != Some(false);
        // A value that a row has configures that client, so it can only override the related ones.
        if !related.is_empty() || value.has_row {
            return related.into_iter().any(may_hold);
        }

        // An old file may configure a client that was never listed.
        if !is_new_file {
            return true;
        }
        // A new file without a scope may reach any client.
        value.scopes.is_empty() && self.all.iter().any(|row| row.may_need(guarantee) && may_hold(row))
    }
}

fn add_finding(WeakValue { file, span, weakening, .. }: &WeakValue, report: &mut LossReport<'_>) {
    let Some(file) = report.file(file).filter(|file| !report.has_finding_at(*file, *span)) else { return };

    let role = weakening.guarantee.role();
    let arguments = [
        (Argument::Client, format!("a {}", role.name())),
        (Argument::Accepted, format!("`{}`", weakening.guarantee.name())),
        (Argument::Fault, format!("this line sets {}", weakening.setting)),
    ];
    let details = Details { variant: Some(Variant::Unknown), ..Details::new(arguments) };
    let finding = Finding {
        keys: Vec::from_iter(weakening.setting.split('=').next().map(str::to_owned)),
        roles: vec![role],
        releases: report.releases_of(file),
        advice: Advice::new(UNDO_LINE),
        ..engine_finding(FileRule::GuaranteeLost, file, report.place(file, Some(*span)), &details)
    };

    let value = Some(weakening.setting.clone());
    let shortfall = Shortfall { is_set: true, is_certain: true, value, ..Shortfall::default() };
    report.add(Finding { shortfall: Some(Box::new(shortfall)), ..finding }, &[]);
}
