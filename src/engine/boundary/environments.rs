//! Decides which environments of writers and readers run beside each other.

use std::collections::{HashMap, HashSet};

use crate::analysis::rows::ListedClient;

/// The environments in which each service has a producer or a reader.
pub(super) struct Environments<'a> {
    of_producers: HashMap<&'a str, HashSet<&'a str>>,
    of_readers: HashMap<&'a str, HashSet<&'a str>>,
}

impl<'a> Environments<'a> {
    pub(super) fn of(producers: &[&'a ListedClient], readers: &[&'a ListedClient]) -> Self {
        let by_service = |rows: &[&'a ListedClient]| {
            let mut names = HashMap::<_, HashSet<_>>::new();
            for row in rows {
                let environments = row.environments.iter().map(String::as_str);
                names.entry(&*row.identity.service).or_default().extend(environments);
            }
            names
        };
        Self { of_producers: by_service(producers), of_readers: by_service(readers) }
    }

    /// Whether a reader may run beside a writer. An environment meets the one of the same name, or else any.
    pub(super) fn meet(&self, writer: &ListedClient, reader: &ListedClient) -> bool {
        let of_producer = &self.of_producers[&*writer.identity.service];
        let of_reader = &self.of_readers[&*reader.identity.service];
        let meets = |name: &String| {
            if writer.environments.contains(name) || !of_producer.contains(name.as_str()) {
                return true;
            }
            // A reader runs with its default settings wherever it has no others.
            name == "default"
                && writer.environments.iter().any(|environment| !of_reader.contains(environment.as_str()))
        };
        reader.environments.is_empty() || reader.environments.iter().any(meets)
    }
}
