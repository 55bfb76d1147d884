//! Finds the lines of any text that seem to give a Kafka setting a value, whether or not it decides a guarantee.

use std::sync::LazyLock;

use foldhash::HashSet;

use super::{
    comments::{settings_text, without_comments},
    names::{CLIENT_PREFIXES, is_variable, mentions, squash},
    occurrence::{Name, Usage, for_each_name},
    outline::Outline,
    scope::{is_worth_searching, only_quotes_settings},
};
use crate::{
    base::source::Source,
    input::layout::{is_module_file, is_source_code},
    kafka::{KeyId, is_known_setting, key, known_settings},
};

/// The words that show a name to be Kafka's, if other software has it too.
const CONTEXT: &str = "kafka producer consumer";
/// The prefixes of frameworks' settings, beside [`CLIENT_PREFIXES`].
const FRAMEWORK_PREFIXES: &str = "springcloudstream camelcomponentkafka";

/// Every broker's file has one of these, but it need not mention Kafka.
const BROKER_KEYS: [&str; 3] = ["broker.id", "log.dir", "node.id"];

/// The names of the settings without separators. Of those that are a single word, most are too common to count.
static ENDINGS: LazyLock<HashSet<String>> = LazyLock::new(|| {
    let compound = known_settings().filter(|name| name.contains('.'));
    compound.chain(["acks", "brokers", "retries"]).map(squash).collect()
});

#[derive(Clone)]
pub(crate) struct WrittenSetting {
    /// The keys above the setting and its name, in lower case and without separators.
    pub(crate) path: String,
    /// The text from the start of the value, without spaces and quotes. It may hold a secret.
    pub(crate) value: String,
    pub(crate) line: usize,
}

pub(crate) fn written_settings(source: &Source) -> Vec<WrittenSetting> {
    let (file_name, bytes) = (source.file_name(), source.bytes());
    let may_have_settings = is_worth_searching(source) || source.contains_any(&BROKER_KEYS);
    if is_module_file(file_name) || !may_have_settings || only_quotes_settings(bytes) {
        return Vec::new();
    }
    let is_code = is_source_code(file_name);
    let text = without_comments(file_name, bytes);
    let text = if is_code { text } else { settings_text(&text) };
    let outline = Outline::new(&text);

    let mut settings = Vec::new();
    for (index, line) in outline.lines.iter().enumerate() {
        for_each_name(
            line.code,
            index,
            |_| true,
            |name, offset| {
                // Only a key at the start of a line can be the end of a nested name.
                let may_be_nested = !is_code && offset <= 1;
                if !may_be_nested && !ends_with_setting(&squash(name.text)) {
                    return;
                }
                let path = outline.key_path(name);
                if !is_setting(name, &path) {
                    return;
                }

                // In code, the text before a key has the names of variables.
                let path = if is_code { squash(name.text) } else { path };
                let value =
                    if is_code { value_in_code(name, &outline) } else { value_in_settings(name, &outline) };
                settings.extend(value.map(|mut value| {
                    value.retain(|next| !next.is_whitespace() && !matches!(next, '"' | '\''));
                    value.truncate(value.trim_end_matches([',', ';', '\\']).len());
                    WrittenSetting { path, value, line: source.line_at(line.span.start + offset) }
                }));
            },
        );
    }
    settings
}

fn ends_with_setting(squashed: &str) -> bool {
    let has_ending = |name: &str| name.char_indices().any(|(start, _)| ENDINGS.contains(&name[start..]));
    has_ending(squashed) || squashed.strip_suffix("config").is_some_and(has_ending)
}

fn is_setting(name: &Name<'_>, path: &str) -> bool {
    is_kafkas_own(name.text)
        || path == "listeners"
        || mentions(path, CLIENT_PREFIXES)
        || mentions(path, FRAMEWORK_PREFIXES)
        || (mentions(path, CONTEXT) && ends_with_setting(path))
}

/// Whether a name is spelt as only Kafka does, so that it needs no context.
fn is_kafkas_own(name: &str) -> bool {
    if is_variable(name) {
        // OAuth has a client id too.
        let key = KeyId::named(&name.to_ascii_lowercase().replace('_', "."));
        return name.contains('_') && key.is_some_and(|key| key != key::CLIENT_ID);
    }
    let is_known = |name: &str| name.contains('.') && !name.starts_with("spring.") && is_known_setting(name);
    name == "acks" || is_known(name) || name.strip_prefix("topic.").is_some_and(is_known)
}

/// Returns the value of a name in a file of settings, including the items of a list below it.
fn value_in_settings(name: &Name<'_>, outline: &Outline<'_>) -> Option<String> {
    let children = outline.lines[name.line + 1..].iter().take_while(|line| line.parent == Some(name.line));
    let items =
        children.map(|line| line.code).take_while(|code| !code.contains(": ") && !code.ends_with(':'));
    match outline.usage(name) {
        Usage::Assigns(value) => Some([value].into_iter().chain(items).collect()),
        _ => None,
    }
}

/// Returns the rest of the line after a key in code. A variable or a field only counts if it gets a literal.
fn value_in_code(name: &Name<'_>, outline: &Outline<'_>) -> Option<String> {
    if !matches!(outline.usage(name), Usage::Assigns(_) | Usage::Names) {
        return None;
    }
    let after = name.after.trim_start_matches(['"', '\'', ']', ' ']);
    let value =
        [",", "=", ":", "(", "to "].iter().find_map(|separator| after.strip_prefix(separator))?.trim_start();

    let is_key = name.text.ends_with("_CONFIG") || name.after.starts_with(['"', '\'']);
    let is_literal = value.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '"' | '\''))
        || ["true", "false", "True", "False"].iter().any(|word| value.starts_with(word));
    // A value that starts on the next line is all that follows a key.
    let value = if value.is_empty() && is_key { outline.lines.get(name.line + 1)?.code } else { value };
    (is_key || is_literal).then(|| value.to_owned())
}
