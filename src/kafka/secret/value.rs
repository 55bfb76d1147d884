//! Finds and redacts the secret parts of a value.

use std::{borrow::Cow, ops::Range};

use memchr::memchr2;

use super::{
    HIDDEN, is_secret_key, mentions_secret,
    public::{is_public_setting, looks_like_name},
};
use crate::kafka::KeyId;

/// The maximum number of addresses whose user info is redacted individually. No real setting has this many,
/// and the rest of the value is hidden entirely.
const MAX_ADDRESSES: usize = 100;

/// Returns the byte ranges of a value that must be redacted, sorted and without overlaps.
pub fn secret_parts(key: &str, value: &str) -> Vec<Range<usize>> {
    if value.is_empty() {
        return Vec::new();
    }
    if is_secret_key(key) || (value.contains('L') && value.contains("LoginModule")) {
        return std::iter::once(0..value.len()).collect();
    }

    // Hide the user info of each address.
    let mut parts = user_info_ranges(value);
    parts.extend(schemeless_user_info_ranges(value));
    parts.sort_by_key(|part| part.start);
    if parts.len() > MAX_ADDRESSES {
        parts.truncate(MAX_ADDRESSES);
        parts.push(parts[MAX_ADDRESSES - 1].end..value.len());
    }

    // Hide everything from the first assigned secret, bearer token or comment with a secret to the end.
    let starts = [assigned_secret_start(key, value), bearer_token_start(value), secret_comment_start(value)];
    if let Some(start) = starts.into_iter().flatten().min() {
        // A part that this one overlaps has to stay hidden from its own start.
        let start = parts.iter().find(|part| part.end > start).map_or(start, |part| part.start.min(start));
        parts.retain(|part| part.end <= start);
        parts.push(start..value.len());
    }
    parts
}

/// Returns the value with its secret parts replaced by `[hidden]`.
pub fn redacted<'a>(key: &str, value: &'a str) -> Cow<'a, str> {
    // A user name is often an API key. It is not among the secret parts, because other settings may have the same text.
    let is_client_key = || KeyId::named_in_any_family(key).next().is_some();
    if !value.is_empty() && is_client_key() && !is_public_setting(key, value) {
        return Cow::Borrowed(HIDDEN);
    }

    let parts = secret_parts(key, value);
    if parts.is_empty() {
        return Cow::Borrowed(value);
    }
    let mut output = String::new();
    let mut from = 0;
    for part in parts {
        output.push_str(&value[from..part.start]);
        output.push_str(HIDDEN);
        from = part.end;
    }
    output.push_str(&value[from..]);
    Cow::Owned(output)
}

/// Returns the range between `://` and `@` in each URL of a value.
fn user_info_ranges(value: &str) -> Vec<Range<usize>> {
    let mut parts = Vec::new();
    if !value.contains('@') {
        return parts;
    }
    let mut from = 0;
    // The furthest that an unescaped password can extend, and the last `@` before that point. Both are reused
    // for all URLs up to the next delimiter.
    let mut token_end = 0;
    let mut last_at = None;
    while let Some(scheme_end) = value[from..].find("://") {
        let start = from + scheme_end + 3;
        if start >= token_end {
            token_end = value[start..].find([' ', ',', '\t', '\n']).map_or(value.len(), |end| start + end);
            last_at = value[start..token_end].rfind('@').map(|at| start + at);
        }
        let authority = &value[start..];
        let end = authority.find(['/', '?', '#', ' ', ',', '\t', '\n']).unwrap_or(authority.len());
        // A password may itself contain `@`, or an unescaped `/` or `#`.
        if let Some(at) = authority[..end]
            .rfind('@')
            .or_else(|| unescaped_password_end(authority, last_at?.checked_sub(start)?))
        {
            parts.push(start..start + at);
            from = start + at;
        } else {
            from = start + end;
        }
    }
    parts
}

/// Returns the range before `@` in each `user:password@host` that has no scheme. Kerberos name rules such as
/// `RULE:[1:$1@$0]` do not match.
fn schemeless_user_info_ranges(value: &str) -> impl Iterator<Item = Range<usize>> {
    let pieces = value.contains('@').then(|| value.split([' ', ',', '\t', '\n']));
    let mut next = 0;
    pieces.into_iter().flatten().filter_map(move |piece| {
        let start = next;
        next += piece.len() + 1;
        if piece.contains("://") {
            return None;
        }

        let bare = piece.trim_start_matches(['"', '\'', '[']);
        let (info, address) = bare.rsplit_once('@')?;
        let (user, password) = info.split_once(':')?;
        let host = address.split([':', '/', '"', '\'', ']']).next().unwrap_or_default();
        let is_host = !host.is_empty()
            && host.chars().all(|char| char.is_alphanumeric() || matches!(char, '.' | '-' | '_'));
        let is_user = !user.contains(['$', '{', '[', '(', '/']);
        let start = start + piece.len() - bare.len();
        (is_host && is_user && !password.is_empty()).then(|| start..start + info.len())
    })
}

/// Returns `Some(at)` if the `@` at that offset ends an unescaped password, as in `user:pa/ss@host`. There
/// must be an earlier colon that does not introduce a port number.
fn unescaped_password_end(authority: &str, at: usize) -> Option<usize> {
    let colon = authority[..at].find(':')?;
    let port = authority[colon + 1..at].split('/').next().unwrap_or_default();
    (port.is_empty() || !port.bytes().all(|byte| byte.is_ascii_digit())).then_some(at)
}

/// Returns the offset of the token that follows the word `Bearer`, ignoring case.
fn bearer_token_start(value: &str) -> Option<usize> {
    const WORD: &str = "bearer ";
    if !value.contains(' ') {
        return None;
    }
    let at = value.to_ascii_lowercase().find(WORD)?;
    let word_starts = at == 0 || !value.as_bytes()[at - 1].is_ascii_alphanumeric();
    let token = at + WORD.len();
    (word_starts && !value[token..].trim().is_empty()).then_some(token)
}

/// Returns the offset of a marker with which a user may have meant to start a comment. `#{…}` is an expression.
fn comment_start(value: &str) -> Option<usize> {
    let mut words = [0].into_iter().chain(value.match_indices([' ', '\t']).map(|(at, _)| at + 1));
    words.find(|at| {
        let rest = &value[*at..];
        rest.starts_with("//") || (rest.starts_with(['#', '!', ';']) && !rest.starts_with("#{"))
    })
}

/// Returns the offset of the text of a trailing comment, if it mentions a secret or has a word that may be one.
fn secret_comment_start(value: &str) -> Option<usize> {
    let marker = comment_start(value)?;
    let comment = value[marker..].trim_start_matches(['#', '!', '/', ';', ' ', '\t']);
    (mentions_secret(comment) || !looks_like_name(comment.as_bytes())).then_some(value.len() - comment.len())
}

/// Returns the offset of the secret in a value that contains an assignment, such as `SSL_KEY_PASSWORD=x` or
/// `password="x"`.
///
/// No client setting has assignments in its value, so one found there is another line that was joined by
/// mistake.
fn assigned_secret_start(key: &str, value: &str) -> Option<usize> {
    let has_placeholder = value.contains("${");
    let mut from = 0;
    while let Some(distance) = memchr2(b'=', b':', &value.as_bytes()[from..]) {
        let sign = from + distance;
        let name_start = value[..sign]
            .rfind(|char: char| {
                !(char.is_alphanumeric() || matches!(char, '.' | '_' | '-' | ' ' | '"' | '\''))
            })
            .map_or(0, |at| at + value[at..].chars().next().map_or(1, char::len_utf8));
        let name = value[name_start..sign].trim_end_matches([' ', '"', '\'']);
        let name = name.rsplit([' ', '"', '\'']).next().unwrap_or(name);
        let after = &value[sign + 1..];
        // These are not assignments: a scheme (`token:` before `//`), a path (`/run/secrets:x`, `/secret.yaml:1`), and a
        // name without a value. A line that was appended to a path is one.
        let is_bare_colon = value.as_bytes()[sign] == b':' && !after.starts_with(' ');
        let ends_path = value[..name_start].ends_with('/')
            && (has_placeholder || !name.rsplit_once('.').is_some_and(|(_, last)| mentions_secret(last)));
        let is_host = value[..name_start].ends_with("//");
        let is_in_address = is_bare_colon && (after.starts_with("//") || ends_path || is_host);
        let assigns = !name.is_empty() && !after.trim().is_empty() && !is_in_address;
        let is_stray = || {
            !is_bare_colon
                && KeyId::named(key).is_some()
                && !starts_with_port(after)
                && !is_public_setting(name, after)
        };
        if assigns && (mentions_secret(name) || is_stray()) {
            return Some(sign + 1);
        }
        from = sign + 1;
    }
    None
}

/// Whether the first item of a list is a port. It stops at the next assignment, so that a value is read only once.
fn starts_with_port(list: &str) -> bool {
    let item = list.split_inclusive([',', '=', ':']).next().unwrap_or_default();
    item.trim_end_matches(',').trim().parse::<u16>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_inside_values_are_redacted() {
        for (value, expected) in [
            ("https://bob:s3cret@host/x", "https://[hidden]@host/x"),
            ("https://bob:s3c/r#t@host/x", "https://[hidden]@host/x"),
            ("https://bob:s3cretpassword=x@host", "https://[hidden]"),
            ("http://a:b@x:1,http://c:d@y:2", "http://[hidden]@x:1,http://[hidden]@y:2"),
            ("http://host:8081/a@b", "http://host:8081/a@b"),
            ("admin:pw@b:9092", "[hidden]@b:9092"),
            ("a:1, bob:p@ss@b:9092,SASL_SSL://c:d@e:1", "a:1, [hidden]@b:9092,SASL_SSL://[hidden]@e:1"),
            ("[admin:pw@b:9092, c:1]", "[[hidden]@b:9092, c:1]"),
            ("1@host:9093,2@host:9094", "1@host:9093,2@host:9094"),
            ("RULE:[1:$1@$0](.*@EXAMPLE.TEST)s/@.*//", "RULE:[1:$1@$0](.*@EXAMPLE.TEST)s/@.*//"),
            (
                "Endpoint=sb://x/;SharedAccessKeyName=n;SharedAccessKey=k=",
                "Endpoint=sb://x/;SharedAccessKeyName=n;SharedAccessKey=[hidden]",
            ),
            ("SSL_KEY_PASSWORD=hunter2", "SSL_KEY_PASSWORD=[hidden]"),
            ("user=bob password=\"x\";", "user=bob password=[hidden]"),
            ("org.x.PlainLoginModule required", "[hidden]"),
            ("SASL_SSL://host:9092", "SASL_SSL://host:9092"),
            ("${file:/run/secrets:db}", "${file:/run/secrets:db}"),
            ("a=b", "a=b"),
        ] {
            assert_eq!(redacted("some.key", value), expected);
        }
        assert_eq!(redacted("ssl.key.password", "hunter2"), HIDDEN);
        assert_eq!(redacted("ssl.key.password", ""), "");
    }
}
