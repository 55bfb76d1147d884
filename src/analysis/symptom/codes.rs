//! The error codes of the Kafka protocol and of librdkafka, from `codes.tsv`.

use std::sync::LazyLock;

use super::pattern::{error_names, normalize, stem};

/// A Kafka or librdkafka error code. The name and message are empty for a client that lacks the code.
#[derive(Debug)]
pub(crate) struct ErrorCode {
    pub number: i16,
    pub exception: &'static str,
    /// The error's names in the Java client and librdkafka, in that order.
    names: [&'static str; 2],
    messages: [&'static str; 2],
    /// The code as kafka-go prints it, such as `[27] REBALANCE IN PROGRESS`. Matched case-insensitively.
    label: String,
}

impl ErrorCode {
    pub(super) fn all() -> &'static [Self] {
        static CODES: LazyLock<Vec<ErrorCode>> =
            LazyLock::new(|| include_str!("codes.tsv").lines().filter_map(ErrorCode::parse).collect());
        &CODES
    }

    /// Finds the error code that `text` refers to by number, name or message.
    pub(crate) fn find(text: &str) -> Option<&'static Self> {
        let names = error_names(text);
        let normalized = normalize(text);
        Self::find_by_number(text).or_else(|| {
            Self::all().iter().find(|code| {
                code.names().any(|name| names.contains(&stem(name)))
                    || code.messages().any(|message| normalized.contains(&normalize(message)))
            })
        })
    }

    /// Finds the error code for a numeric query such as `47` or `error code -192`.
    pub(super) fn find_by_number(query: &str) -> Option<&'static Self> {
        let query = query.to_lowercase();
        let number = ["error", "code"].iter().fold(query.trim(), |rest, word| {
            rest.trim_start_matches(word).trim_start_matches([' ', '_', ':', '='])
        });
        Self::all().iter().find(|code| number.parse() == Ok(code.number))
    }

    pub(crate) fn name(&self) -> &'static str {
        self.names().next().unwrap_or_default()
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.names.into_iter().chain([self.exception]).filter(|name| !name.is_empty())
    }

    /// Returns the first sentence of each default message, followed by the kafka-go label.
    pub(crate) fn messages(&self) -> impl Iterator<Item = &str> {
        let sentences =
            self.messages.into_iter().filter_map(|message| message.trim_end_matches('.').split(". ").next());
        sentences.chain([&*self.label]).filter(|sentence| !sentence.is_empty())
    }

    fn parse(line: &'static str) -> Option<Self> {
        let mut fields = line.split('\t');
        let [number, name, exception, message, native_name, native_message] =
            std::array::from_fn(|_| fields.next().unwrap_or_default());
        Some(Self {
            number: number.parse().ok()?,
            exception,
            names: [name, native_name],
            messages: [message, native_message],
            label: if name.is_empty() {
                String::new()
            } else {
                format!("[{number}] {}", name.replace('_', " "))
            },
        })
    }
}
