//! Detects placeholders, which are substituted before a client receives the value.

use crate::{
    input::document::UNKNOWN,
    kafka::{KeyId, key},
};

/// Whether a value contains a template placeholder: `${X}`, `$(X)`, `<X>`, `{X}`, `{{ x }}`, `{% x %}`,
/// `<% x %>`, `((x))`, `##X##`, `@@X@@`, `%%X%%`, `@x@`, `%X%`, `:X:`, `$X`, `#{x}#`, `[placeholder]`, or the
/// `printf` specifier `%s` or `%d`.
///
/// The delimiters must be closed and enclose something like a name. This excludes a JAAS value with
/// `$ConnectionString`, IPv6 addresses and paths.
pub fn is_placeholder(value: &str) -> bool {
    if value.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return false;
    }

    let value = value.trim();
    has_bracketed_placeholder(value)
        || has_marked_placeholder(value)
        || is_marked_unknown(value)
        || is_whole_placeholder(value)
}

/// Whether a value contains a placeholder in braces, angle brackets or parentheses, such as `${X}` or `<X>`.
fn has_bracketed_placeholder(value: &str) -> bool {
    // Few values contain these characters, and searching for a byte is much faster than for a string.
    if memchr::memchr3(b'{', b'<', b'(', value.as_bytes()).is_none() {
        return false;
    }

    let is_address = |inner: &str| is_name_with_letter(&inner.replace([':', ',', '/'], " "));
    let is_bracketed_punctuation =
        |word: &str| word.starts_with('<') && word.ends_with('>') && !word.contains(char::is_alphanumeric);
    contains_delimited(value, "${", "}", |_| true)
        || has_template_action(value)
        || contains_delimited(value, "#{", "}", |_| true)
        || contains_delimited(value, "{", "}", is_name)
        || contains_delimited(value, "$(", ")", is_name_with_letter)
        || contains_delimited(value, "((", "))", is_name_with_letter)
        || contains_delimited(value, "<", ">", is_address)
        || split_words(value).any(is_bracketed_punctuation)
}

/// Whether a value contains a name between doubled marks, such as `##X##`, or a `printf` specifier.
fn has_marked_placeholder(value: &str) -> bool {
    if memchr::memchr3(b'#', b'@', b'%', value.as_bytes()).is_none() {
        return false;
    }
    ["##", "@@", "%%"].iter().any(|mark| contains_delimited(value, mark, mark, is_name_with_letter))
        || is_format_string(value)
}

/// Whether the whole value is one placeholder, such as `@x@`, `__x__`, `_X_`, `[placeholder]` or `$X`.
fn is_whole_placeholder(value: &str) -> bool {
    match value.as_bytes().first() {
        Some(mark @ (b'@' | b'%' | b':' | b'#')) => is_delimited_name(value, char::from(*mark)),
        Some(b'_') => {
            let is_doubled = value.starts_with("__") && value.ends_with("__");
            is_delimited_name(value, '_') && (is_doubled || is_constant_name(value))
        }
        Some(b'[') => is_in_brackets(value) && asks_for_replacement(value),
        Some(b'$') => value.len() > 1 && is_constant_name(&value[1..]),
        _ => false,
    }
}

/// Whether a text only tells the reader to fill in a value.
fn asks_for_replacement(text: &str) -> bool {
    let word = text.replace(|char: char| !char.is_alphanumeric(), "").to_lowercase();
    matches!(
        &*word,
        "placeholder" | "changeme" | "replaceme" | "fillin" | "fillme" | "fillmein" | "todo" | "tbd"
    )
}

/// Splits a list of addresses or JAAS options. Quotes stay part of their word.
fn split_words(value: &str) -> impl Iterator<Item = &str> {
    value.split([' ', '=', ';', ',', ':'])
}

/// Whether a word marks omitted text: `...`, `****`, `???`.
fn is_omission(word: &str) -> bool {
    word.len() > 2 && word.chars().all(|char| matches!(char, '.' | '*' | '?'))
}

/// Whether an input reader marked part of the value as unknown.
pub(super) fn is_marked_unknown(value: &str) -> bool {
    !value.is_ascii() && value.contains(UNKNOWN)
}

/// Whether a JAAS value has unknown parts, all of them quoted credentials, so that its structure is known.
pub(super) fn has_only_unknown_credentials(value: &str) -> bool {
    let options = ["username", "password"]
        .into_iter()
        .flat_map(|name| ['"', '\''].map(|quote| format!("{name}={quote}{UNKNOWN}{quote}")));
    is_marked_unknown(value)
        && !is_placeholder(&options.fold(value.to_owned(), |rest, option| rest.replace(&option, "")))
}

/// Whether a value is only known at run time. A `complete` configuration takes placeholders literally, but a
/// template engine replaces its actions before any client reads the file.
pub(crate) fn is_unknown(value: &str, complete: bool) -> bool {
    if complete { is_marked_unknown(value) || has_template_action(value) } else { is_placeholder(value) }
}

/// Whether a value contains an action of Helm, Jinja or ERB. The reader of YAML templates masks one as `$(_…)`.
fn has_template_action(value: &str) -> bool {
    memchr::memchr3(b'{', b'<', b'(', value.as_bytes()).is_some()
        && [("{{", "}}"), ("{%", "%}"), ("<%", "%>"), ("$(_", ")"), ("$(.", ")")]
            .iter()
            .any(|(open, close)| contains_delimited(value, open, close, |_| true))
}

/// Whether `value` is a placeholder for this key. For free-form values such as addresses, paths, ids and
/// passwords, an upper-case or bracketed word also counts. For an enumerated setting, such a word is an
/// invalid value instead.
pub fn is_placeholder_of(key: KeyId, value: &str) -> bool {
    is_placeholder(value) || is_descriptive_placeholder(key, value.trim())
}

fn is_descriptive_placeholder(key: KeyId, value: &str) -> bool {
    if matches!(key, key::BOOTSTRAP_SERVERS | key::BOOTSTRAP_CONTROLLERS) {
        let names_port = |port: &str| {
            is_upper_case_word(port) || port.get(..4).is_some_and(|port| port.eq_ignore_ascii_case("port"))
        };
        let is_row_of_x = |address: &str| address.len() > 2 && address.bytes().all(|byte| byte == b'x');
        return value.split(',').map(str::trim).any(|address| match address.rsplit_once(':') {
            Some((host, port)) => names_port(port) || is_in_brackets(host),
            None => {
                is_upper_case_word(address)
                    || is_row_of_x(address)
                    || is_omission(address)
                    || is_in_brackets(address)
            }
        });
    }

    if key == key::SASL_JAAS_CONFIG {
        return split_words(value).any(is_omission)
            || value
                .split(['"', '\''])
                .skip(1)
                .step_by(2)
                .any(|option| is_upper_case_word(option) && describes_credential(option));
    }

    if !is_upper_case_word(value) && !is_in_brackets(value) {
        return false;
    }
    let name = key.name();
    let names_key = |word: &str| name.split('.').any(|part| part.eq_ignore_ascii_case(word));
    match name.rsplit('.').next() {
        Some("location" | "url") => true,
        // Any word could be a real id or password, so only one that mentions its own key is a placeholder.
        Some("id" | "password") => value.split(['_', '-', ' ', '[', ']']).any(names_key),
        _ => false,
    }
}

/// Whether a word describes a credential, such as `USERNAME` or `API_KEY`. A word with two or more digits is
/// assumed to be a real credential.
fn describes_credential(word: &str) -> bool {
    ["USER", "PASSWORD", "KEY", "SECRET", "TOKEN"].iter().any(|part| word.contains(part))
        && word.bytes().filter(u8::is_ascii_digit).count() < 2
}

/// Whether a value is a format string, such as `%d`, `%s:%d` or `http://%s:8081`.
fn is_format_string(value: &str) -> bool {
    let is_word = |char: char| char.is_alphanumeric() || char == '%';
    ["%s", "%d"].iter().any(|mark| {
        let mut places = value.match_indices(mark);
        places
            .any(|(at, _)| !value[..at].ends_with(is_word) && !value[at + mark.len()..].starts_with(is_word))
    })
}

/// Whether a string is a single upper-case word, such as `BROKERS` or `TRUSTSTORE_PATH`.
fn is_upper_case_word(text: &str) -> bool {
    text.len() > 1 && text.starts_with(|char: char| char.is_ascii_uppercase()) && is_constant_name(text)
}

fn is_in_brackets(text: &str) -> bool {
    let inner = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    inner
        .is_some_and(|inner| is_name(inner) && !inner.contains('.') && inner.chars().any(char::is_alphabetic))
}

/// The maximum number of bytes to search for a closing delimiter.
const MAX_PLACEHOLDER_BYTES: usize = 400;

/// Whether the value contains text between `open` and `close` that satisfies `predicate`.
fn contains_delimited(value: &str, open: &str, close: &str, predicate: impl Fn(&str) -> bool) -> bool {
    let mut rest = value;
    while let Some((_, after)) = rest.split_once(open) {
        let near = &after.as_bytes()[..after.len().min(MAX_PLACEHOLDER_BYTES)];
        if memchr::memmem::find(near, close.as_bytes()).is_some_and(|end| end > 0 && predicate(&after[..end]))
        {
            return true;
        }
        rest = after;
    }
    false
}

/// Whether the whole value is a name with `delimiter` on both sides.
fn is_delimited_name(value: &str, delimiter: char) -> bool {
    value
        .strip_prefix(delimiter)
        .and_then(|rest| rest.strip_suffix(delimiter))
        .is_some_and(is_name_with_letter)
}

fn is_name_with_letter(text: &str) -> bool {
    is_name(text) && text.chars().any(char::is_alphabetic)
}

fn is_name(text: &str) -> bool {
    !text.is_empty()
        && text.chars().all(|char| char.is_alphanumeric() || matches!(char, '_' | '-' | '.' | ' ' | '|'))
}

fn is_constant_name(text: &str) -> bool {
    text.chars().all(|char| char.is_ascii_uppercase() || char.is_ascii_digit() || char == '_')
}

#[cfg(test)]
mod tests {
    use super::{is_placeholder, is_placeholder_of};
    use crate::kafka::key;

    #[test]
    fn distinguishes_placeholders_from_values() {
        for value in [
            "${SESSION_TIMEOUT:45000}",
            "app-${random.uuid}",
            "<kafka-broker-fqdn>:9093",
            "{{ max_poll }}",
            "@linger@",
            "%RETRIES%",
            "_BATCH_SIZE_",
            ":CLIENT_ID:",
            "$RETRIES",
            "{% if x %}",
            "${file:/etc/x:y}",
            "{site.host}:{site.port}",
            "kafka{0}:9092",
            "<your-endpoint:9092>",
            "##SERVERS##",
            "@@BROKERS@@:9092",
            "%%BROKERS%%",
            "%d",
            "http://%s:%d",
            "$(KAFKA_HOST):9092",
            "((kafka-password))",
            "<%= @brokers.join(',') %>",
        ] {
            assert!(is_placeholder(value), "{value}");
        }
        for value in [
            "",
            "all",
            "[::1]:9092",
            "broker-1:9092",
            "org.x.Y required username=\"$ConnectionString\";",
            "a<b",
            "50%",
            "50%d",
            "[fe80::1%dummy0]:9092",
            "user@host",
            "$",
            "${",
            "100",
            "BROKERS",
            "_orders_",
            "{}",
            "a##b",
        ] {
            assert!(!is_placeholder(value), "{value}");
        }
    }

    #[test]
    fn upper_case_word_is_a_placeholder_only_for_free_form_keys() {
        for (key, value) in [
            (key::BOOTSTRAP_SERVERS, "BROKERS"),
            (key::BOOTSTRAP_SERVERS, "[HOST]"),
            (key::BOOTSTRAP_SERVERS, "[HOST]:9092"),
            (key::BOOTSTRAP_SERVERS, "HOST1:PORT1,HOST2:PORT2"),
            (key::BOOTSTRAP_SERVERS, "host:port"),
            (key::SSL_TRUSTSTORE_LOCATION, "PATH_TO_TRUSTSTORE"),
            (key::SSL_TRUSTSTORE_PASSWORD, "PASSWORD"),
            (key::GROUP_ID, "YOUR_GROUP"),
            (key::SASL_JAAS_CONFIG, "a.B required username='token' password=\"API_KEY\";"),
        ] {
            assert!(is_placeholder_of(key, value), "{key:?}={value}");
        }
        for (key, value) in [
            (key::ISOLATION_LEVEL, "READ_COMMITTED"),
            (key::COMPRESSION_TYPE, "GZIP"),
            (key::GROUP_ID, "ORDERS"),
            (key::CLIENT_ID, "METER_7"),
            (key::BOOTSTRAP_SERVERS, "[::1]:9092"),
            (key::BOOTSTRAP_SERVERS, "BROKER1:9092"),
            (key::BOOTSTRAP_SERVERS, "localhost"),
            (key::SASL_JAAS_CONFIG, "a.B required username=\"till\" password=\"SECRET1234\";"),
        ] {
            assert!(!is_placeholder_of(key, value), "{key:?}={value}");
        }
    }
}
