//! Finds the secrets in a file, so that they can be redacted from all output.

use std::{
    borrow::Cow,
    collections::{HashMap, HashSet},
};

use super::{
    Report,
    matcher::{MIN_PATTERN_LEN, SecretMatcher},
};
use crate::{
    analysis::finding::{Edit, FileId},
    base::{
        placeholder,
        source::{Encoding, FileSpan, Source, Span, escaped},
    },
    input::{
        client::{Client, ClientEntry, ParsedFile},
        document::{Separator, Syntax, UNKNOWN},
        reader::is_source_code,
        syntax::properties::is_jaas_word,
    },
    kafka::{
        HIDDEN, KeyId, is_common_word, is_public_setting, is_secret_key, looks_like_name, secret_in_key,
        secret_parts,
    },
};

/// The secrets of one file.
///
/// Both their spans and their text are recorded: the spans redact snippets, and the text redacts copies of a
/// secret in messages or elsewhere in the file. The spans are sorted and disjoint.
#[derive(Default)]
pub struct Secrets {
    spans: Vec<Span>,
    matcher: SecretMatcher,
}

/// A cache of the secrets in a report's files, computed on first use.
pub struct SecretsCache<'a> {
    report: &'a Report,
    by_file: HashMap<FileId, Secrets>,
}

impl<'a> SecretsCache<'a> {
    /// Creates an empty cache for the files of `report`.
    pub fn new(report: &'a Report) -> Self {
        Self { report, by_file: HashMap::new() }
    }

    /// Whether the text of an edit could contain a secret, or a value that is not on the allow list.
    pub(crate) fn could_reveal(&mut self, edit: &Edit) -> bool {
        let entry = self.report.file(edit.file).parsed.document().entry_at(edit.at.span.start);
        let rewrites_private_value = entry.is_some_and(|entry| {
            !edit.at.span.is_empty()
                && edit.at.span.end > entry.value_span.start
                && !is_public_setting(entry.key, entry.marked_value())
        });
        let secrets = self.file(edit.file);
        rewrites_private_value
            || secrets.scrub(&edit.text) != edit.text
            || secrets.within(edit.at.span).next().is_some()
    }

    /// Returns the secrets of one file.
    pub fn file(&mut self, id: FileId) -> &Secrets {
        // Findings are grouped by file and few involve several files, so a small cache is enough.
        if self.by_file.len() == MAX_CACHED_FILES && !self.by_file.contains_key(&id) {
            self.by_file.clear();
        }
        self.by_file.entry(id).or_insert_with(|| Secrets::of(&self.report.file(id).parsed))
    }
}

/// The maximum number of files whose secrets or redactions are cached at a time.
pub(super) const MAX_CACHED_FILES: usize = 64;

impl Secrets {
    /// Finds the secrets in a file, including its comments.
    pub fn of(file: &ParsedFile) -> Self {
        let mut secrets = Self::default();
        if file.whole().decoded_as_utf16().is_some_and(|decoded| !Self::of(&decoded.into()).spans.is_empty())
        {
            // Offsets in the decoded UTF-16 text do not map to the file's bytes, so hide the whole file.
            secrets.spans.push(Span::new(0, file.source().bytes().len()));
            return secrets;
        }
        secrets.scan_entries(file);
        for comment in file.whole().comments() {
            secrets.scan_comment(file.source(), comment.span);
        }
        Span::merge_overlapping(&mut secrets.spans);
        secrets.matcher.build_index();
        secrets
    }

    /// Finds the secrets among the entries of one client, from all of its files.
    pub(crate) fn of_client(client: &Client) -> Self {
        Self::of(&client.clone().into())
    }

    /// Returns the secret spans that overlap `span`, in order.
    pub fn within(&self, span: Span) -> impl Iterator<Item = Span> {
        let first = self.spans.partition_point(|secret| secret.end <= span.start);
        self.spans[first..].iter().copied().take_while(move |secret| secret.start < span.end)
    }

    /// Returns the spans to redact within `span`, in order: the secrets, and any other occurrence of their
    /// text.
    pub fn hidden_within(&self, source: &Source, span: Span) -> Vec<Span> {
        let bytes = &source.bytes()[span.start..span.end];
        let matches = match source.encoding() {
            Encoding::Utf8 => self.matcher.find_matches(bytes),
            Encoding::Latin1 => {
                let text = source.text(span);
                let in_file = |at: usize| text[..at].chars().count();
                self.matcher
                    .find_matches(text.as_bytes())
                    .into_iter()
                    .map(|part| in_file(part.start)..in_file(part.end))
                    .collect()
            }
        };

        let copies =
            matches.into_iter().map(|part| Span::new(span.start + part.start, span.start + part.end));
        let mut hidden: Vec<Span> = self.within(span).chain(copies).collect();
        Span::merge_overlapping(&mut hidden);
        hidden
    }

    /// Replaces every secret of the file in `message` with `[hidden]`.
    pub fn scrub<'a>(&self, message: &'a str) -> Cow<'a, str> {
        let matches = self.matcher.find_matches(message.as_bytes());
        if matches.is_empty() {
            return Cow::Borrowed(message);
        }

        let mut scrubbed = String::new();
        let mut from = 0;
        for part in matches {
            scrubbed.push_str(&message[from..part.start]);
            scrubbed.push_str(HIDDEN);
            from = part.end;
        }
        Cow::Owned(scrubbed + &message[from..])
    }

    /// Makes `message` safe for a terminal by redacting secrets and escaping control characters.
    pub fn clean<'a>(&self, message: &'a str) -> Cow<'a, str> {
        match self.scrub(message) {
            Cow::Borrowed(message) => escaped(message),
            Cow::Owned(message) => Cow::Owned(escaped(&message).into_owned()),
        }
    }

    fn scan_entries(&mut self, file: &ParsedFile) {
        let is_code = is_source_code(file.source().file_name());
        if !is_code && file.syntax() == Syntax::Properties {
            self.scan_stray_lines(file);
            self.scan_broken_logins(file);
        }

        let mut referenced = HashSet::new();
        for entry in all_entries(file) {
            self.scan_joined_lines(entry);
            self.scan_tagged_value(entry);
            if is_key_material(entry) {
                self.add_part(entry, &entry.location(), entry.key);
            } else if key_may_contain_value(entry)
                && let Some(at) = secret_in_key(entry.key)
            {
                self.add_part(entry, &entry.key_part(at..entry.key.len()), &entry.key[at..]);
            }

            if entry.marked_value() == UNKNOWN {
                continue;
            }
            for part in secret_parts(entry.key, entry.marked_value()) {
                let text = &entry.marked_value()[part.clone()];
                let is_whole_value = part == (0..entry.marked_value().len());
                if is_whole_value {
                    referenced.extend(placeholder_names(entry));
                }
                let at = if is_whole_value { entry.value_location() } else { entry.value_part(part) };
                self.add_part(entry, &at, text);

                // The secret may also appear elsewhere in its raw source form.
                let raw = at.text();
                let is_expression = is_code && !raw.starts_with(['"', '\'']);
                if raw != text && !is_expression {
                    self.add_text(&raw);
                }
            }
        }

        // A value that a secret refers to with a placeholder is a secret too.
        for entry in file.whole().entries().filter(|entry| referenced.contains(entry.raw_key())) {
            self.add_part(entry, &entry.value_location(), entry.marked_value());
        }
    }

    /// Marks the continuation lines of a multi-line secret, such as a pasted PEM key, which the parser reads
    /// as further keys.
    fn scan_stray_lines(&mut self, file: &ParsedFile) {
        // Most files have no line that could continue a secret.
        if file.whole().entries().all(is_plain_setting) {
            return;
        }

        let mut follows_secret = false;
        let mut is_unfinished = false;
        for entry in file.whole().entries() {
            let is_known = || KeyId::named_in_any_family(entry.key).next().is_some();
            let is_setting_without_sign = || {
                has_setting_name(entry)
                    && looks_like_name(entry.key.as_bytes())
                    && (entry.key.contains('[') || (!is_unfinished && entry.key.contains('.')))
            };
            if follows_secret && !is_plain_setting(entry) && !is_known() && !is_setting_without_sign() {
                self.add_part(entry, &entry.location(), entry.key);
                self.add_text(entry.marked_value());
            } else {
                // The lines after a JAAS entry are its options, which messages need to mention.
                let is_jaas = entry.key.contains("jaas") || entry.marked_value().contains("LoginModule");
                let is_secret = is_secret_key(entry.key)
                    || (is_known() && !is_public_setting(entry.key, entry.marked_value()));
                // The rest of an empty secret or an unterminated PEM block may be anywhere below it.
                is_unfinished |=
                    is_secret && (entry.has_empty_value() || entry.marked_value().starts_with("-----BEGIN"));
                let secret_may_continue = !is_jaas && (is_secret || is_unfinished);
                follows_secret = secret_may_continue || is_key_material(entry);
            }
        }
    }

    /// Marks the line after a login that ends inside quotes. The parser reads the rest of the password as a key.
    fn scan_broken_logins(&mut self, file: &ParsedFile) {
        for (entry, next) in file.whole().entries().zip(file.whole().entries().skip(1)) {
            let is_login = entry.key.contains("jaas") || is_jaas_word(entry.key);
            let ends_in_quotes = || entry.marked_value().matches('"').count() % 2 == 1;
            if is_login && ends_in_quotes() && !is_jaas_word(next.key) && KeyId::named(next.key).is_none() {
                self.add_part(next, &next.location(), next.key);
            }
        }
    }

    /// Marks secrets that follow a custom YAML tag. The tagged value is unknown, but its text may still be a
    /// secret.
    fn scan_tagged_value(&mut self, entry: ClientEntry<'_>) {
        if entry.marked_value() != UNKNOWN {
            return;
        }
        let raw = entry.raw_value();
        let Some((_, argument)) = raw.strip_prefix('!').and_then(|rest| rest.split_once(char::is_whitespace))
        else {
            return;
        };
        let argument = argument.trim().trim_matches(['"', '\'']);
        for part in secret_parts(entry.key, argument) {
            self.add_part(entry, &entry.value_location(), &argument[part]);
        }
    }

    /// Finds secrets on lines that a stray backslash or quote merged into the previous value. A message that
    /// quotes that value would otherwise leak them.
    fn scan_joined_lines(&mut self, entry: ClientEntry<'_>) {
        let source = entry.source();
        let is_continued = entry.last_line > entry.line && entry.is_in_own_file();
        if !is_continued
            || is_source_code(source.file_name())
            || !is_public_setting(entry.key, entry.marked_value())
        {
            return;
        }
        let lines = entry.value_location().line() + 1..=entry.last_line;
        for line in lines.filter_map(|line| source.line_span(line)) {
            let text = source.text(line);
            let Some((key, value)) = text.split_once('=').or_else(|| text.split_once(": ")) else { continue };
            if !is_public_setting(key.trim(), value) {
                let start = file_offset(source, line, &text, text.len() - value.len());
                self.add(Span::new(start, line.end), value.trim_matches([' ', '"', '\'', ',', '\\']));
            }
        }
    }

    /// Marks the secrets in a comment, such as a commented-out password.
    fn scan_comment(&mut self, source: &Source, span: Span) {
        let text = source.text(span);
        let bare = text.trim_start_matches(['#', '!', ' ', '\t']);
        let (key, value) = match bare.find(['=', ':']) {
            Some(sign) => (bare[..sign].trim_end(), bare[sign + 1..].trim_start()),
            None => match secret_in_key(bare) {
                Some(at) => bare.split_at(at),
                None => ("", bare),
            },
        };
        // Prose counts as a key too, as in `the password is: x`: it is better to hide too much than too
        // little.
        let value_start = text.len() - value.len();
        for part in secret_parts(key, value) {
            let [start, end] =
                [part.start, part.end].map(|at| file_offset(source, span, &text, value_start + at));
            self.add(Span::new(start, end), &value[part]);
        }
    }

    /// Adds a secret at a place in `entry`. If the entry is in another file, only the secret's text can be hidden.
    fn add_part(&mut self, entry: ClientEntry<'_>, at: &FileSpan, text: &str) {
        if entry.is_in_own_file() {
            self.spans.push(at.span);
        }
        self.add_text(text);
    }

    fn add(&mut self, span: Span, text: &str) {
        self.spans.push(span);
        self.add_text(text);
    }

    fn add_text(&mut self, text: &str) {
        let text = text.trim();
        if text.len() < MIN_PATTERN_LEN || is_common_word(text) || text.parse::<bool>().is_ok() {
            return;
        }
        self.matcher.add(text);

        // Rules may quote part of a secret, such as an option's value or the password after a user name.
        for option in text.split(|char: char| char.is_whitespace() || matches!(char, ';' | ',')) {
            let Some((_, value)) = option.split_once(['=', ':']) else { continue };
            let value = value.trim_matches(['"', '\'']);
            if value.len() > MIN_PATTERN_LEN && value != "false" && !is_common_word(value) {
                self.matcher.add(value);
            }
        }
    }
}

/// Returns the entries of a file as they are spelt in it, followed by the entries that its clients receive
/// with a different key or value.
pub(super) fn all_entries(file: &ParsedFile) -> impl Iterator<Item = ClientEntry<'_>> {
    let is_renamed = |entry: &ClientEntry<'_>| {
        let raw = file.whole().entry_at(&entry.key_location());
        raw.is_none_or(|raw| (raw.key, raw.marked_value()) != (entry.key, entry.marked_value()))
    };
    let parts = file.parts().iter().filter(|part| part.source().name() == file.source().name());
    file.whole().entries().chain(parts.flat_map(Client::entries).filter(is_renamed))
}

/// Like [`all_entries`], without those that the clients get from other files.
pub(super) fn own_entries(file: &ParsedFile) -> impl Iterator<Item = ClientEntry<'_>> {
    all_entries(file).filter(ClientEntry::is_in_own_file)
}

/// Returns the names referenced by the `${name}` and `${name:default}` placeholders in an entry's value.
pub(super) fn placeholder_names(entry: ClientEntry<'_>) -> impl Iterator<Item = &str> {
    let in_own_file =
        if entry.is_in_own_file() { entry.source().borrowed_text(entry.value_location().span) } else { None };
    let raw = in_own_file.unwrap_or(entry.marked_value());
    placeholder::names(raw)
}

/// Whether an entry's key looks like a setting name. In a properties file, a stray line of a secret also
/// parses as a key.
pub(super) fn has_setting_name(entry: ClientEntry<'_>) -> bool {
    let has_value = entry.separator != Separator::None && !entry.marked_value().trim_matches('=').is_empty();
    let is_compound_name = || entry.key.contains(['.', '[']) && looks_like_name(entry.key.as_bytes());
    KeyId::named(entry.key).is_some() || has_value || is_compound_name()
}

/// Whether an entry is a setting even if it follows a secret.
fn is_plain_setting(entry: ClientEntry<'_>) -> bool {
    let is_assignment = matches!(entry.separator, Separator::Equals | Separator::Colon);
    KeyId::named(entry.key).is_some()
        || (is_assignment && has_setting_name(entry) && looks_like_name(entry.key.as_bytes()))
}

/// Whether a key may have a value joined to it: the entry has no value, or the key has characters that are
/// rare in names.
fn key_may_contain_value(entry: ClientEntry<'_>) -> bool {
    entry.has_empty_value()
        || entry.key.contains(|char: char| !char.is_ascii_alphabetic() && !matches!(char, '.' | '-' | '_'))
}

/// Converts offset `at` in `text`, the decoded contents of `span`, to a byte offset in the file.
fn file_offset(source: &Source, span: Span, text: &str, at: usize) -> usize {
    span.start
        + match source.encoding() {
            Encoding::Utf8 => at,
            Encoding::Latin1 => text[..at].chars().count(),
        }
}

/// Whether a key is really a token or a line of Base64, split from its value by a missing backslash.
fn is_key_material(entry: ClientEntry<'_>) -> bool {
    let (key, value) = (entry.key, entry.marked_value());
    let is_base64 =
        key.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/' | b'='));
    if !is_base64 {
        return false;
    }

    let has = |class: fn(&u8) -> bool| key.as_bytes().iter().any(class);
    let is_long_mixed_case = key.len() >= 40 && has(u8::is_ascii_uppercase) && has(u8::is_ascii_lowercase);
    let is_bare_token = || value.trim_matches('=').is_empty() && !looks_like_name(key.as_bytes());
    is_long_mixed_case || is_bare_token()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::reader::read;

    fn document(text: &str) -> ParsedFile {
        read(Source::new("a.properties", text.as_bytes().to_vec()))
    }

    fn hidden_texts(text: &str) -> Vec<String> {
        let document = document(text);
        let secrets = Secrets::of(&document);
        secrets
            .within(Span::new(0, text.len()))
            .map(|span| document.source().text(span).into_owned())
            .collect()
    }

    #[test]
    fn values_comments_and_user_info_are_hidden() {
        assert_eq!(hidden_texts("ssl.key.password = hunter2\nacks=all\n"), ["hunter2"]);
        assert_eq!(hidden_texts("# ssl.key.password=hunter2\n"), ["hunter2"]);
        assert_eq!(hidden_texts("schema.registry.url=https://bob:pw@host\n"), ["bob:pw"]);
        assert_eq!(
            hidden_texts("sasl.jaas.config=x.PlainLoginModule \\\n  required password=\"p\";\n"),
            ["x.PlainLoginModule \\\n  required password=\"p\";"]
        );
        assert_eq!(hidden_texts("#   password=\"alice-secret\";\n"), ["\"alice-secret\";"]);
        assert_eq!(hidden_texts("acks=all\n# all is well\n"), Vec::<String>::new());
        assert_eq!(
            hidden_texts("ssl.key.passwordhunter2\n#ssl.key.passwordhunter3\n"),
            ["hunter2", "hunter3"]
        );
        assert_eq!(hidden_texts("ssl.key.passwordaGVsbG8=\n"), ["aGVsbG8"]);
    }

    #[test]
    fn the_text_of_a_secret_is_hidden_elsewhere_too() {
        let document = document("ssl.key.password=hunter2\nretries=hunter2XX\n");
        let secrets = Secrets::of(&document);
        let source = document.source();
        let hidden = secrets.hidden_within(source, Span::new(0, source.bytes().len()));
        assert_eq!(hidden.iter().map(|span| span.start).collect::<Vec<_>>(), [17, 33]);
        assert_eq!(secrets.scrub("retries=hunter2XX"), "retries=[hidden]XX");
        let secrets = Secrets::of(&self::document("ssl.key.password=kafka\nclient.id=kafka\n"));
        assert_eq!(
            secrets.scrub("org.apache.kafka"),
            "org.apache.kafka",
            "what stands there anyway tells nothing"
        );
        let secrets = Secrets::of(&self::document("use.token=true\n"));
        assert_eq!(secrets.scrub("enable.idempotence=true"), "enable.idempotence=true");
        let text = "ssl.key.password=confluent\ninterceptor.classes=io.confluent.X\n";
        assert_eq!(Secrets::of(&self::document(text)).scrub("io.confluent.X"), "io.confluent.X");
        assert_eq!(self::hidden_texts(text), ["confluent"]);
        let secrets = Secrets::of(&self::document("producer.ssl.key.password=admin\n"));
        assert_eq!(secrets.scrub("admin.ssl.key.password"), "admin.ssl.key.password");
        let secrets = Secrets::of(&self::document("secret.protocol=SASL_SSL\nsecurity.protocol=SASL_SSL\n"));
        assert_eq!(secrets.scrub("security.protocol=SASL_SSL"), "security.protocol=SASL_SSL");
    }

    #[test]
    fn raw_form_of_a_secret_is_hidden_elsewhere() {
        let text =
            b"kafka:\n  bootstrap.servers: b:1\n  ssl.key.password: gr\xfcn-77\n  retries: gr\xfcn-77\n";
        let document = read(Source::new("a.yaml", text.to_vec()));
        let hidden = Secrets::of(&document).hidden_within(document.source(), Span::new(0, text.len()));
        assert_eq!(
            hidden.iter().map(|span| document.source().text(*span)).collect::<Vec<_>>(),
            ["gr\u{fc}n-77"; 2]
        );
    }

    #[test]
    fn a_file_in_utf16_with_a_secret_is_hidden_as_a_whole() {
        let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
        for (text, hidden) in [("\u{feff}ssl.key.password=hunter2\n", 1), ("\u{feff}acks=all\n", 0)] {
            let secrets = Secrets::of(&read(Source::new("a.properties", utf16(text))));
            assert_eq!(secrets.within(Span::new(0, text.len() * 2)).count(), hidden, "{text}");
        }
    }

    #[test]
    fn messages_do_not_reveal_secrets() {
        let secrets = Secrets::of(&document("ssl.key.password=hunter2\nacks=all\n"));
        assert_eq!(secrets.scrub("`hunter2` is odd"), "`[hidden]` is odd");
        assert_eq!(secrets.clean("acks=all\u{1b}[0m"), "acks=all\\u001b[0m");
    }
}
