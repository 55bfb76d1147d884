//! Finds the code that uses a client from another package, by the names that it imports.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use super::{
    imports::{Import, find_imports, is_identifier_char},
    libraries::{Library, OTHER_KAFKA_PACKAGES, Support},
    names::{is_listed, mentions, squash},
    types::{LibraryUse, Sign, Subject},
};
use crate::{base::source::Span, input::layout::split_words, kafka::Role};

const PRODUCER_WORDS: &str =
    "emitter produce producer publish publisher pusher send sender sink template writer";
const CONSUMER_WORDS: &str = "consume consumer listener reader receiver source spout subscribe subscriber";
/// The words that show that a name is data or a part of a client, such as `ProducerRecord` or `RebalanceListener`.
const OTHER_WORDS: &str = "ack acks admin callback config configuration context deserializer err error event \
    address description exception failure fenced header health interceptor listing message metadata metric mock name offset \
    option properties rebalance record registry request response result retry serde serialization serializer settings \
    stats status test utils";
/// The parts of names and packages that show that a client neither produces nor consumes.
const NOT_FOR_RECORDS: &str = "admin connect mock registry schema";
const MAX_LOOKAHEAD: usize = 256;

/// One occurrence of an identifier.
struct Identifier<'a> {
    text: &'a str,
    start: usize,
    /// The identifier before it in a chain such as `kafka.NewWriter`.
    qualifier: Option<&'a str>,
    /// The whole chain before it.
    chain: &'a str,
    is_called: bool,
    is_declared: bool,
}

/// An import from a package that may have Kafka clients.
struct KafkaImport<'a> {
    import: &'a Import<'a>,
    library: Option<&'static Library>,
    /// Whether all of the package is about Kafka. Otherwise, only names that say so count.
    is_all_kafka: bool,
}

/// Returns the first Kafka import of a file, and each use of a client.
pub(super) fn find_uses(text: &str, extension: &str) -> Vec<Sign> {
    let imports = find_imports(text, extension == "go");
    let kafka: Vec<KafkaImport<'_>> = imports.iter().filter_map(KafkaImport::new).collect();
    if kafka.is_empty() && !text.contains("afka") {
        return Vec::new();
    }

    // A name from an import that is not about Kafka maps to `None`.
    let mut by_name = HashMap::<&str, Option<(&str, &KafkaImport<'_>)>>::new();
    by_name.extend(imports.iter().flat_map(|import| &import.names).map(|(local, _)| (*local, None)));
    for origin in &kafka {
        by_name
            .extend(origin.import.names.iter().map(|(local, declared)| (*local, Some((*declared, origin)))));
    }
    let open: Vec<_> = kafka
        .iter()
        .filter(|origin| origin.import.is_open || origin.has_calls())
        .take(MAX_LOOKAHEAD)
        .collect();

    let sign = |span, subject, role| Sign { span, subject, role, section: Arc::default() };
    let mut uses = Vec::new();
    if let Some(first) = kafka.iter().find(|origin| origin.is_all_kafka) {
        let role = kafka
            .iter()
            .filter(|origin| origin.library.is_some())
            .flat_map(|origin| &origin.import.names)
            .filter(|(_, name)| name.ends_with("Consumer") || name.ends_with("Producer"))
            .find_map(|(_, name)| role_of(name));
        uses.push(sign(Span::at(first.import.span.start), Subject::Import, role));
    }

    let mut declared = HashSet::new();
    for name in identifiers(text, &imports) {
        if name.is_declared {
            declared.insert(name.text);
            continue;
        }

        let may_be_imported = name.qualifier.is_none() || name.chain.contains("afka");
        let imported = if may_be_imported { by_name.get(name.text) } else { None };
        let owner = name.qualifier.and_then(|qualifier| by_name.get(qualifier));
        let client = match (imported, owner) {
            (Some(Some((original, origin))), _) => origin.client(original, &name, true),
            // The project's own module may only export the instance of a library.
            (_, Some(Some((_, origin))))
                if origin.library.is_none() && origin.import.path.starts_with('.') =>
            {
                qualified(&name, extension)
            }
            (_, Some(Some((_, origin)))) => origin.client(name.text, &name, true),
            (None, None) => open
                .iter()
                .find_map(|origin| origin.client(name.text, &name, false))
                .or_else(|| qualified(&name, extension)),
            _ => None,
        };
        let span = Span::new(name.start, name.start + name.text.len());
        uses.extend(client.map(|(library_use, role)| sign(span, Subject::Use(library_use), role)));
    }

    // A file's own function may be called `createProducer` too.
    uses.retain(|usage| {
        let name = &text[usage.span.start..usage.span.end];
        !declared.contains(name) || text[..usage.span.start].ends_with('.') || by_name.contains_key(name)
    });
    uses
}

impl<'a> KafkaImport<'a> {
    fn new(import: &'a Import<'a>) -> Option<Self> {
        let library = Library::of(import.path);
        let is_all_kafka = mentions(import.path, "kafka") || mentions(import.path, OTHER_KAFKA_PACKAGES);
        let has_kafka_name = import.names.iter().any(|(_, declared)| mentions(declared, "kafka"));
        let is_wrapper = library.is_some_and(|library| library.support == Support::Wrapper);
        (is_all_kafka || has_kafka_name || is_wrapper).then_some(Self { import, library, is_all_kafka })
    }

    fn has_calls(&self) -> bool {
        self.library.is_some_and(|library| !library.calls.is_empty())
    }

    /// Returns the role of the class that a static `method` is imported from, as in `Producers.create`.
    fn role_of_class(&self, method: &str) -> Option<Role> {
        let class = self.import.path.strip_suffix(method)?.strip_suffix('.')?.rsplit('.').next()?;
        if !class.starts_with(char::is_uppercase) || !method.starts_with(char::is_lowercase) {
            return None;
        }
        role_of(class)
    }

    /// Whether a name such as `KafkaClient` or `kafka.NewClient` stands for a client whose role it does not show.
    fn is_general_client(&self, declared: &str, is_certain: bool) -> bool {
        let name = squash(declared);
        let is_named = if name.ends_with("kafkaclient") || name == "clientkafka" {
            is_certain || (self.import.is_open && declared.starts_with(char::is_uppercase))
        } else {
            is_certain && self.is_all_kafka && is_listed(&name, "client createclient getclient newclient")
        };
        is_named && !mentions(declared, NOT_FOR_RECORDS) && !mentions(self.import.path, NOT_FOR_RECORDS)
    }

    /// Whether a name is that of a Streams topology, or of its builder.
    fn is_topology(&self, declared: &str, is_certain: bool) -> bool {
        self.is_all_kafka
            && (declared.starts_with("StreamsBuilder") || (is_certain && declared == "Topology"))
    }

    /// Returns the use of a client, if `declared` names one. `is_certain` tells whether the name is known to come
    /// from this import.
    fn client(
        &self,
        declared: &str,
        name: &Identifier<'_>,
        is_certain: bool,
    ) -> Option<(LibraryUse, Option<Role>)> {
        let is_call = |call: &str| match call.split_once('.') {
            Some((class, method)) => name.qualifier == Some(class) && name.text == method,
            None => call == declared,
        };
        let calls = self.library.map_or(&[][..], |library| library.calls);

        let role = if let Some((_, role)) = calls.iter().find(|(call, _)| name.is_called && is_call(call)) {
            *role
        } else if self.is_topology(declared, is_certain) {
            Some(Role::Streams)
        } else if self.library.is_none()
            && (name.is_called || name.text != "client")
            && self.is_general_client(declared, is_certain)
        {
            None
        } else {
            Some(self.role_from_name(declared, name, is_certain)?)
        };

        let package = self.import.path.to_owned();
        Some((
            LibraryUse { package, name: declared.into(), library: self.library, is_called: name.is_called },
            role,
        ))
    }

    /// Returns the role that the words of `declared` show, if the name is likely to be a client from this import.
    fn role_from_name(&self, declared: &str, name: &Identifier<'_>, is_certain: bool) -> Option<Role> {
        let is_capitalized = declared.starts_with(char::is_uppercase);
        // A class such as `SendEmail` is a message. Only Go has functions with a capital, and they need their package.
        let is_message = starts_with_verb(declared) && is_capitalized && name.qualifier.is_none();
        let role = if let Some(role) = role_of(declared)
            && !is_message
            && !self.import.path.contains(".admin")
        {
            role
        } else if is_certain && name.is_called {
            self.role_of_class(declared)?
        } else {
            return None;
        };

        let has_kafka_name = mentions(declared, "kafka");
        let names_kafka =
            has_kafka_name || name.qualifier.is_some_and(|qualifier| mentions(qualifier, "kafka"));
        if !self.is_all_kafka && !names_kafka {
            return None;
        }

        // `send` and `addListener` are too common to be attributed to a package that may not declare them.
        let is_read = self.library.is_some_and(|library| library.support == Support::Read);
        let is_likely_call = || name.is_called && (has_kafka_name || (!is_read && is_noun(declared)));
        let is_likely_class = || {
            !is_read
                && is_capitalized
                && (has_kafka_name || (self.import.names.is_empty() && is_compound_noun(declared)))
        };
        let is_likely = self.import.is_open && (is_likely_call() || is_likely_class());
        (is_certain || is_likely).then_some(role)
    }
}

/// Returns the use of a client that needs no import: a fully qualified class or, in languages whose imports do not
/// list names, a member of something that is called Kafka.
fn qualified(name: &Identifier<'_>, extension: &str) -> Option<(LibraryUse, Option<Role>)> {
    let package = name.chain.trim_end_matches(['.', ':', '\\']);
    if !package.contains("afka") {
        return None;
    }

    let is_class = package.matches('.').count() >= 2
        && !package.starts_with("this.")
        && package
            .chars()
            .all(|next| next == '.' || (is_identifier_char(next) && !next.is_ascii_uppercase()))
        && name.text.starts_with(char::is_uppercase);
    let counts = if is_listed(extension, "java kt kts scala groovy") {
        is_class
    } else {
        !is_listed(extension, "go py") && name.qualifier?.ends_with("afka") && is_noun(name.text)
    };
    if !counts {
        return None;
    }

    let role = role_of(name.text)?;
    let library = if is_class { Library::of(package) } else { None };
    let package = if is_class { package.to_owned() } else { String::new() };
    Some((LibraryUse { package, name: name.text.into(), library, is_called: name.is_called }, Some(role)))
}

fn starts_with_verb(name: &str) -> bool {
    split_words(name).next().is_some_and(|first| is_listed(first, "produce publish send consume"))
}

fn is_noun(name: &str) -> bool {
    mentions(name, "producer consumer publisher subscriber")
}

/// Whether a name is like `EventProducer`. `Consumer` and `BiConsumer` may be the JDK's.
fn is_compound_noun(name: &str) -> bool {
    split_words(name).skip(1).last().is_some_and(is_noun) && name != "BiConsumer"
}

/// Returns the role of the client that a name such as `ManagedKafkaProducer` or `get_consumer` stands for.
fn role_of(name: &str) -> Option<Role> {
    let is_in = |word: &str, list| {
        let word = word.trim_end_matches(|last: char| last.is_ascii_digit());
        is_listed(word, list) || word.strip_suffix('s').is_some_and(|singular| is_listed(singular, list))
    };
    let roles = split_words(name).filter_map(|word| {
        if is_in(word, PRODUCER_WORDS) {
            Some(Role::Producer)
        } else {
            is_in(word, CONSUMER_WORDS).then_some(Role::Consumer)
        }
    });
    let role = roles.last().or((name == "KafkaOperations").then_some(Role::Producer))?;

    // Only the last words tell what a thing is: `EventProducer` is a client, and `ProducerEvent` is not.
    let mut after_role =
        split_words(name).skip_while(|word| !is_in(word, PRODUCER_WORDS) && !is_in(word, CONSUMER_WORDS));
    let is_part_of_client = !starts_with_verb(name) && after_role.any(|word| is_in(word, OTHER_WORDS));
    let is_other = is_part_of_client
        || mentions(name, "mock rebalance retrylistener producerlistener datasource")
        || !name.contains(|next: char| next.is_ascii_lowercase());
    (!is_other).then_some(role)
}

/// Returns the identifiers outside the imports and outside strings on one line.
fn identifiers<'a>(text: &'a str, imports: &'a [Import<'a>]) -> impl Iterator<Item = Identifier<'a>> {
    let mut at = 0;
    let mut skipped = imports.iter().map(|import| import.span).peekable();
    let mut previous = None::<Span>;
    let mut chain_start = 0;
    let mut is_in_string = false;

    std::iter::from_fn(move || {
        loop {
            if let Some(import) = skipped.next_if(|import| import.start <= at) {
                at = at.max(import.end);
                continue;
            }

            let start = at;
            let byte = *text.as_bytes().get(at)?;
            let length = text[at..].find(|next| !is_identifier_char(next)).unwrap_or(text.len() - at);
            at += length.max(1 + usize::from(is_in_string && byte == b'\\')).min(text.len() - at);
            is_in_string = byte != b'\n' && is_in_string != (byte == b'"');
            if length == 0 || is_in_string {
                continue;
            }

            let last = previous.replace(Span::new(start, at));
            let between = last.map_or("", |last| text[last.end..start].trim());
            let last = last.map(|last| &text[last.start..last.end]);
            let qualifier = if matches!(between, "." | "::" | "\\" | "?.") { last } else { None };
            if qualifier.is_none() {
                chain_start = start;
            }

            let name = &text[start..at];
            let after = skip_type_arguments(&text[at..]);
            // In `KafkaIO.<K, V>write()`, the type arguments are not part of the chain.
            if let Some(arguments) =
                text[at..].trim_start().strip_prefix('.').filter(|rest| rest.starts_with('<'))
            {
                at = text.len() - skip_type_arguments(arguments).len();
                previous = None;
                let method = text[at..].split(|next| !is_identifier_char(next)).next().unwrap_or_default();
                let start = at;
                at += method.len();
                return Some(Identifier {
                    text: method,
                    start,
                    qualifier: Some(name),
                    chain: name,
                    is_called: true,
                    is_declared: false,
                });
            }

            let is_class_with_member =
                name.starts_with(char::is_uppercase) && (after.starts_with('.') || after.starts_with("::"));
            return Some(Identifier {
                text: name,
                start,
                qualifier,
                chain: &text[chain_start.max(start.saturating_sub(MAX_LOOKAHEAD))..start],
                is_called: after.starts_with('(') || is_class_with_member || text[at..].starts_with('{'),
                is_declared: between.is_empty()
                    && last.is_some_and(|last| {
                        is_listed(last, "class def fn fun func function interface object")
                    }),
            });
        }
    })
}

/// Whether the variable whose name ends at the offset `end` is declared with a type whose name ends in `class`.
pub(super) fn has_type(text: &str, end: usize, class: &str) -> bool {
    let last_word = |before| str::trim_end(before).rsplit(|next| !is_identifier_char(next)).next();
    let Some(name) = last_word(&text[..end]).filter(|name| !name.is_empty()) else { return false };
    text.match_indices(class).take(MAX_LOOKAHEAD).any(|(at, _)| {
        let after = skip_type_arguments(&text[at + class.len()..]).trim_start();
        // Kotlin and Scala have the name before the type, and so has a variable whose type is inferred.
        let before =
            text[..at].trim_end_matches(is_identifier_char).trim_end().trim_end_matches("new").trim_end();
        after.split(|next| !is_identifier_char(next)).next() == Some(name)
            || before.strip_suffix([':', '=']).and_then(last_word) == Some(name)
    })
}

/// Returns the text after the type arguments that start it, if there are any.
fn skip_type_arguments(text: &str) -> &str {
    let mut depth = 0_usize;
    let end = text.bytes().take(MAX_LOOKAHEAD).position(|byte| {
        let is_outside = depth == 0 && !b"<[".contains(&byte);
        depth =
            (depth + usize::from(b"<[".contains(&byte))).saturating_sub(usize::from(b">]".contains(&byte)));
        is_outside
    });
    &text[end.unwrap_or(0)..]
}
