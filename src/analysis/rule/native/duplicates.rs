//! Keys that a file sets more than once. Java keeps the last value.

use foldhash::{HashMap, HashMapExt, HashSet, HashSetExt};

use super::framework_keys::has_plugin_prefix;
use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
        },
    },
    input::{
        client::{Client, ClientEntry},
        document::Syntax,
    },
    kafka::Role,
    model::resolve::has_template_directive,
};

/// Reports each entry that overwrites an earlier one, if Kafka reads its key.
pub(super) fn check_duplicate_keys(cx: &mut FileContext<'_>) {
    let file = cx.file;
    // A template contains every branch of a condition, but only one remains.
    if has_template_directive(file.client) {
        return;
    }
    let is_read = |entry: &ClientEntry<'_>| {
        file.keys[entry.index].is_some()
            || match file.role {
                Role::Connector => !is_json_comment(entry.key),
                Role::ConnectWorker if has_plugin_prefix(entry.key) => true,
                Role::Streams if entry.key.starts_with("topic.") => true,
                _ => file.is_relevant_key(entry.key),
            }
    };
    // Indexed by the whole name, because a key with another prefix is another setting.
    let mut seen = HashMap::with_capacity(file.keys.len());
    // A framework may copy one line to a client several times.
    let mut lines = HashSet::with_capacity(file.keys.len());
    for entry in file
        .client
        .entries()
        .filter(|entry| is_read(entry) && lines.insert((entry.raw_key(), entry.location())))
    {
        let Some(earlier) = seen.insert(entry.raw_key(), entry) else { continue };
        let is_repeat = entry.trimmed_marked_value() == earlier.trimmed_marked_value();
        let is_name = file.role == Role::Connector && are_outer_and_inner_name(file.client, earlier, entry);
        if is_repeat && is_name {
            continue;
        }
        cx.report_at(FileRule::DuplicateKey, entry)
            .related(&[earlier])
            .grade_if(is_repeat, Severity::Info, Outcome::Hygiene)
            .variant(if is_name { Variant::Names } else { Variant::Default })
            .arg(Argument::Earlier, file.display_value(earlier))
            .arg(Argument::Line, earlier.line)
            .fix(if is_name { None } else { earlier.removal_edit() });
    }
}

/// Whether two entries are the `name` of a REST request and the `name` in its `config`.
fn are_outer_and_inner_name(client: &Client, earlier: ClientEntry<'_>, entry: ClientEntry<'_>) -> bool {
    let between = || {
        entry
            .source()
            .bytes()
            .get(earlier.location().span.end..entry.location().span.start)
            .unwrap_or_default()
    };
    entry.key == "name"
        && client.syntax() == Syntax::Json
        && earlier.source().name() == entry.source().name()
        && between().contains(&b'{')
}

/// Whether a key is used as a substitute for a comment in JSON, such as `"_comment"` or `"//"`.
fn is_json_comment(name: &str) -> bool {
    name.starts_with(['_', '/', '#']) || name.eq_ignore_ascii_case("comment")
}
