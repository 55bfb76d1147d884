//! Finds the delivery values that a change weakens, from its text alone. It is the net below all analysis.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::{changed_files::ChangedFile, line_users::LineUsers};
use crate::{
    base::source::{FileSpan, Source, Span},
    input::search::{
        SearchScope, Sign, Subject, has_client_prefix, mentions, search, strong_value, written_keys,
    },
    kafka::DeliveryGuarantee,
    model::resolve::take_known_matches,
};

/// A notice about one line, before it is known whether a finding covers it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct WeakerLine {
    pub(super) path: String,
    /// The setting whose findings in this file cover the line.
    pub(super) key: &'static str,
    /// Whether a weak value gets weaker still, which an old suppression comment did not accept.
    pub(super) is_lowered: bool,
    pub(super) message: String,
}

#[derive(PartialEq, Eq)]
enum Kind {
    Weak,
    Strong,
    /// A named constant, which may be strong.
    Constant,
}

/// A delivery value in a changed file.
struct Value {
    file: usize,
    key: &'static str,
    /// The setting in Kafka's spelling. It is no secret.
    setting: String,
    guarantee: DeliveryGuarantee,
    kind: Kind,
    at: FileSpan,
    /// The keys above the value, and its line.
    context: [String; 2],
}

pub(super) fn weaker_lines<'a>(
    files: &[ChangedFile],
    clients: impl FnOnce() -> LineUsers<'a>,
) -> BTreeSet<WeakerLine> {
    let clients = std::cell::LazyCell::new(clients);

    // Collect the values of both revisions. Side 0 is the base.
    let mut key_counts = [HashMap::new(), HashMap::new()];
    let values: [Vec<_>; 2] = [0, 1].map(|side| {
        let sources = files
            .iter()
            .zip(0..)
            .filter_map(|(file, index)| Some((index, [&file.old, &file.now][side].as_ref()?)));
        let has_client = |at: &FileSpan| if side == 0 { clients.was_used(at) } else { clients.is_used(at) };
        sources
            .flat_map(|(index, source)| values_in(index, source, &has_client, &mut key_counts[side]))
            .collect()
    });
    let [mut removed, added] = differences(&values);
    // A constant is not removed if its key is still set as often, because a value has then taken its place.
    let [old_counts, counts] = &key_counts;
    removed.retain(|old| old.kind != Kind::Constant || counts.get(old.key) < old_counts.get(old.key));

    let mut weaker = BTreeSet::new();
    let mut add = |value: &Value, is_lowered, message| {
        if let Some(now) = &files[value.file].now {
            weaker.insert(WeakerLine { path: now.name().to_owned(), key: value.key, is_lowered, message });
        }
    };

    // A service that is renamed and rewritten at once looks like a deleted one and a new one.
    let deletes_client = std::cell::LazyCell::new(|| {
        let mut deleted = files.iter().filter(|file| file.now.is_none()).flat_map(|file| &file.old);
        deleted.any(|old| clients.had_client(old.name()))
    });
    let is_excused = |new: &Value| {
        let file = &files[new.file];
        let is_for_new_service = || {
            file.old.is_none()
                && clients.is_of_new_service(&new.at, file.is_in_new_module)
                && !*deletes_client
        };
        clients.excuse_addition(&new.at, &new.setting, new.guarantee) || is_for_new_service()
    };

    // Report the weak values that are added. Raising `acks` from 0 to 1 is an improvement.
    let replaced: HashMap<_, _> = removed.iter().map(|old| ((old.file, old.key), &*old.setting)).collect();
    for new in added.iter().filter(|new| new.kind == Kind::Weak && !is_excused(new)) {
        let line = new.at.line();
        match (replaced.get(&(new.file, new.key)).copied(), &*new.setting) {
            (Some("acks=0"), "acks=1") => {}
            (Some("acks=1"), "acks=0") => add(new, true, format!("line {line} lowers acks from 1 to 0")),
            _ => add(new, false, format!("line {line} {}", describe_weak_value(new, &clients))),
        }
    }

    // Report the strong values that are removed from a file that stays, unless a weak value takes their place.
    let mut weakened: HashSet<_> =
        added.iter().filter(|new| new.kind == Kind::Weak).map(|new| (new.file, new.key)).collect();
    for old in removed.iter().filter(|old| old.kind != Kind::Weak && !weakened.contains(&(old.file, old.key)))
    {
        let Some(now) = &files[old.file].now else { continue };
        if !clients.excuse_removal(&old.at, old.guarantee, now.name()) {
            let setting = &old.setting;
            let name = old.guarantee.name();
            add(old, false, format!("{setting} is removed, and `{name}` is not known to hold without it"));
        }
    }

    // Report each new file that lacks a strong value of a deleted one, once for each key.
    let keeps_its_path =
        |file: &ChangedFile| file.old.as_ref().map(Source::name) == file.now.as_ref().map(Source::name);
    let new_files = files.iter().zip(0..).filter(|(file, _)| !keeps_its_path(file));
    let new_files: HashMap<_, _> =
        new_files.filter_map(|(file, index)| Some((file.now.as_ref()?.name(), index))).collect();
    let is_deleted = |old: &&Value| !keeps_its_path(&files[old.file]);

    for Value { file, at, guarantee, key, setting, .. } in
        values[0].iter().filter(|old| old.kind == Kind::Strong).filter(is_deleted)
    {
        for path in clients.weaker_new_files(at, *guarantee) {
            if new_files.get(path).is_some_and(|new| new != file && weakened.insert((*new, key))) {
                let message = format!("it lacks {setting}, which the deleted {} had", at.source.name());
                weaker.insert(WeakerLine { path: path.into(), key, is_lowered: false, message });
            }
        }
    }
    weaker
}

/// Says what a line sets, and what follows from that.
fn describe_weak_value(value: &Value, clients: &LineUsers<'_>) -> String {
    let Value { key, setting, guarantee, at, .. } = value;
    let consequence = describe_consequence(value, clients);
    if clients.all_lack(at, *guarantee) {
        return format!("sets {setting}, so {consequence}");
    }
    // A framework's key has no value in `setting`, because its effect depends on the application.
    if setting == key {
        return format!("sets {setting}, which can take `{}` away", guarantee.name());
    }
    format!("sets {setting}; if a client gets that, {consequence}")
}

fn describe_consequence(value: &Value, clients: &LineUsers<'_>) -> &'static str {
    match value.guarantee {
        DeliveryGuarantee::AcksAll => "a broker's failure can lose records that were sent",
        // Only a producer that retries can lose the order.
        DeliveryGuarantee::Idempotent if clients.all_lack(&value.at, DeliveryGuarantee::Ordered) => {
            "retries can write duplicates"
        }
        DeliveryGuarantee::Idempotent => "the producer is not idempotent",
        DeliveryGuarantee::Ordered => "retries can reorder records",
        DeliveryGuarantee::Transactional => "records are written outside transactions",
        DeliveryGuarantee::ReadCommitted => "the consumer reads aborted records too",
        DeliveryGuarantee::ManualCommit => "offsets can be committed before their records are processed",
    }
}

/// Returns the places where the `old` text of a file had the weak value of a line, unless the file now has it more often.
pub(super) fn earlier_places(at: &FileSpan, old: &Source) -> Option<Vec<FileSpan>> {
    let [before, now] = [old, &at.source].map(|source| values_in(0, source, &|_| false, &mut HashMap::new()));
    let weak = now.iter().find(|value| value.kind == Kind::Weak && value.at.line() == at.line())?;
    let places: Vec<_> =
        before.into_iter().filter(|value| value.setting == weak.setting).map(|value| value.at).collect();
    (places.len() >= now.iter().filter(|value| value.setting == weak.setting).count()).then_some(places)
}

/// Returns the settings that the search finds in a file, and those lines that a listed client is known to get.
fn settings_in(source: &Source, has_client: &dyn Fn(&FileSpan) -> bool) -> Vec<Sign> {
    let mut settings = search(source, source.name(), SearchScope::Lenient, &[]);
    let spans: HashSet<_> = settings.iter().map(|sign| sign.span).collect();

    let mut further = search(source, source.name(), SearchScope::OfClient, &[]);
    further.retain(|&Sign { span, .. }| {
        !spans.contains(&span) && has_client(&FileSpan { source: source.clone(), span })
    });
    settings.extend(further);

    settings.retain(|sign| !names_placeholder_of_framework_key(sign, source));
    settings
}

/// Whether a sign is the name of a placeholder in the value of a framework's key. That key says what the line sets.
fn names_placeholder_of_framework_key(sign: &Sign, source: &Source) -> bool {
    let start = sign.span.start;
    let before = source.text(Span::new(source.whole_line(start).start, start));
    if !before.ends_with("${") {
        return false;
    }
    // The title ends with the keys above the line, from the innermost to the outermost.
    let path = sign.section.title.lines().rev().chain([&*before]).collect::<String>().replace([':', ' '], "");
    has_client_prefix(&path) || mentions(&path, "springcloudstream")
}

/// Returns the weak values, strong values and constants of a file, and counts each of its delivery settings in `keys`.
fn values_in(
    file: usize,
    source: &Source,
    has_client: &dyn Fn(&FileSpan) -> bool,
    keys: &mut HashMap<&'static str, usize>,
) -> Vec<Value> {
    let mut values = Vec::new();
    for sign in settings_in(source, has_client) {
        let Subject::Setting { key, value, weakening, .. } = sign.subject else { continue };
        let (kind, guarantee, setting) = match (weakening, strong_value(key, &value)) {
            (Some(weak), _) => (Kind::Weak, weak.guarantee, weak.setting),
            (_, Some((guarantee, setting))) => (Kind::Strong, guarantee, setting.into()),
            _ => continue,
        };
        let line = source.text(source.whole_line(sign.span.start)).trim().to_owned();
        let at = FileSpan { source: source.clone(), span: sign.span };
        let context = [sign.section.title.clone(), line];
        values.push(Value { file, key, setting, guarantee, kind, at, context });
    }

    for (key, span, guarantee) in written_keys(source) {
        *keys.entry(key).or_default() += 1;
        if let Some(guarantee) = guarantee
            && values.iter().all(|value| value.at.span.start != span.start)
        {
            let at = FileSpan { source: source.clone(), span };
            let context = Default::default();
            let setting = key.into();
            values.push(Value { file, key, setting, guarantee, kind: Kind::Constant, at, context });
        }
    }
    values
}

/// Returns the values that a change removes and those that it adds. A value that moves or is respelt is in neither.
fn differences(values: &[Vec<Value>; 2]) -> [Vec<&Value>; 2] {
    let mut sides = values.each_ref().map(Vec::from_iter);
    take_known_matches(&mut sides, |value| Some((value.file, &value.setting, &value.context)));
    take_known_matches(&mut sides, |value| Some((value.file, &value.setting, &value.context[1])));
    // Several copies of a value may move into one place.
    let [old, new] =
        sides.each_ref().map(|side| side.iter().map(|value| &value.setting).collect::<HashSet<_>>());
    let moved = &old & &new;
    sides.map(|side| side.into_iter().filter(|value| !moved.contains(&value.setting)).collect())
}
