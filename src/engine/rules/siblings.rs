//! Groups standalone configuration files in the same directory for cross-file checks: producers with their
//! consumers and brokers, and Streams applications with each other.

use std::{
    path::{Path, PathBuf},
    sync::LazyLock,
};

use aho_corasick::AhoCorasick;
use foldhash::HashSet;

use super::{context::Context, members::Member, only_broker::is_only_controller};
use crate::{
    analysis::finding::ClientId,
    base::{
        sort::group_by_key,
        source::{Source, normalize_path},
        text::and_more,
        vfs::FileKind,
    },
    engine::{
        error::Error,
        load::{
            inventory::Inventory,
            loaded::{Interest, LoadedFile},
        },
        notices::Notices,
        request::file_request::FileRequest,
    },
    input::{client::Client, document::ClientKind, reader},
    kafka::{BrokerSetting, Role, java_trim, key},
};

/// The checked files of one directory, with its declared clients in one environment.
pub(crate) struct Siblings<'a> {
    directory: &'a str,
    members: Vec<Member<'a>>,
}

impl<'a> Siblings<'a> {
    pub(crate) fn all(files: &'a [LoadedFile]) -> impl Iterator<Item = Self> {
        let members = Member::by_name(files).into_iter();
        let directories = group_by_key(
            members.map(|(name, member)| (name.rfind('/').map_or("", |end| &name[..=end]), member)),
        );
        directories.into_iter().flat_map(|(directory, members)| {
            Member::by_environment(members).into_iter().map(move |members| Self { directory, members })
        })
    }

    /// Like [`Self::all`], for windows, which also take values from the files of other libraries.
    pub(super) fn of_any_library(files: &'a [LoadedFile]) -> impl Iterator<Item = Self> {
        Self::all(files).map(|siblings| Self {
            members: siblings.members.into_iter().map(Member::in_any_library).collect(),
            ..siblings
        })
    }

    fn filter_members(&self, test: impl Fn(Member<'a>) -> bool) -> Vec<Member<'a>> {
        self.members.iter().copied().filter(|member| test(*member)).collect()
    }

    pub(super) fn with_role(&self, role: Role) -> Vec<Member<'a>> {
        self.filter_members(|file| file.role() == Some(role))
    }

    /// Pairs producers and consumers that have the same bootstrap servers.
    ///
    /// Their file names must differ only in the role, as in `orders-producer` and `orders-consumer`. The names do not
    /// matter if the directory has only one producer and one consumer.
    pub(super) fn pairs(&self) -> Vec<Vec<Member<'a>>> {
        let named = self
            .filter_members(is_producer_or_consumer)
            .into_iter()
            .filter_map(|file| Some(((mask_role(file.file_name())?, bootstrap_servers(file)?), file)));
        let mut pairs: Vec<_> =
            group_by_key(named).into_iter().map(|(_, pair)| pair).filter(|pair| pair.len() > 1).collect();

        if let (&[producer], &[consumer]) =
            (&self.with_role(Role::Producer)[..], &self.with_role(Role::Consumer)[..])
            && bootstrap_servers(producer).is_some_and(|servers| Some(servers) == bootstrap_servers(consumer))
        {
            pairs.retain(|pair| {
                let contains = |id| pair.iter().any(|member| member.id == id);
                !(contains(producer.id) && contains(consumer.id))
            });
            pairs.push(vec![producer, consumer]);
        }
        pairs
    }

    /// Groups the producers with the consumers of their bootstrap servers, any of which may be their input. A consumer that is
    /// named like a producer is only in a group with that one.
    pub(super) fn producers_with_possible_inputs(&self) -> Vec<Vec<Member<'a>>> {
        let pairs = self.pairs();
        let with_producer = pairs.iter().filter(|pair| pair.iter().any(|file| has_producer(*file)));
        let paired: HashSet<_> = with_producer.flatten().map(|file| file.id).collect();

        let unpaired = self.filter_members(|file| {
            matches!(file.role(), Some(Role::Producer | Role::Consumer)) && !paired.contains(&file.id)
        });
        let by_servers = unpaired.into_iter().filter_map(|file| Some((bootstrap_servers(file)?, file)));
        let groups = group_by_key(by_servers).into_iter().map(|(_, group)| group);
        let has_consumer =
            |group: &Vec<Member<'_>>| group.iter().any(|file| file.role() == Some(Role::Consumer));
        groups.filter(has_consumer).chain(pairs).collect()
    }

    fn brokers(&self) -> Vec<(ClientId, &'a Client)> {
        let parts = self.members.iter().flat_map(|&member| {
            member.file.parts().iter().enumerate().map(move |(part, client)| (member.with_part(part), client))
        });
        let is_broker = |(member, client): &(Member<'_>, &Client)| {
            let is_plain_broker = || member.role() == Some(Role::Broker) && !is_only_controller(client);
            client.client_kind() == Some(ClientKind::Broker) || is_plain_broker()
        };
        parts.filter(is_broker).map(|(member, client)| (member.id, client)).collect()
    }

    /// Pairs each producer with a broker that it probably uses. Such a broker advertises the producer's bootstrap
    /// address. If there is only one broker file and it specifies no host, every producer is paired with it.
    pub(super) fn producers_with_brokers(&self) -> Vec<[ClientId; 2]> {
        let brokers = self.brokers();
        let mut pairs = Vec::new();
        for (broker, configured) in &brokers {
            let advertised = advertised_addresses(configured);
            let is_advertised = |address: &&str| advertised.contains(address);
            let serves_everyone = brokers.len() == 1 && advertised.is_empty() && !configured.is_part();
            let uses = |file: Member<'_>| {
                bootstrap_servers(file).is_some_and(|servers| servers.iter().any(is_advertised))
                    || serves_everyone
            };

            let producers = self.filter_members(|file| has_producer(file) && uses(file));
            pairs.extend(producers.into_iter().map(|file| [file.id, *broker]));
        }
        pairs
    }
}

/// Returns a note about the requested producers that could not be paired with a broker in the same directory.
pub(crate) fn note_producers_without_broker(files: &[LoadedFile], context: &Context) -> Option<String> {
    let mut without_broker = Vec::new();
    for siblings in Siblings::all(files).filter(|siblings| siblings.members.len() > 1) {
        let brokers = siblings.brokers();
        let with_broker: HashSet<_> =
            siblings.producers_with_brokers().iter().map(|[producer, _]| *producer).collect();
        for file in siblings.filter_members(|file| file.interest == Interest::Requested && has_producer(file))
        {
            let input = &file.file.task.input;
            // Broker options from the user replace the broker file, but a release alone provides no settings.
            let given =
                context.facts.as_ref().or_else(|| context.pipelines.broker_facts(input, &context.here));
            if given.map_or(!with_broker.contains(&file.id), |facts| facts.settings.is_empty()) {
                without_broker
                    .extend(brokers.first().map(|(_, broker)| (&input.shown, broker.source().name())));
            }
        }
    }
    without_broker.dedup();
    let ((first, broker), rest) = without_broker.split_first()?;
    Some(format!(
        "no broker is known for {first}{}, so most broker limits were not checked; pass its file, such as {broker}, with --broker",
        and_more(rest.len())
    ))
}

/// Loads the files that were not requested, but may be related to one that was. `sized_writers` are the absolute paths of
/// the writers whose window is checked, which may take its poll interval from a file beside theirs. `saved_writers` are those
/// of all saved windows, which a requested consumer beside them concerns.
pub(crate) fn load_siblings(
    inventory: &mut Inventory,
    request: &FileRequest,
    sized_writers: &[PathBuf],
    saved_writers: &[&PathBuf],
    notices: &mut dyn Notices,
) -> Result<(), Error> {
    let with_window: HashSet<_> =
        sized_writers.iter().chain(saved_writers.iter().copied()).filter_map(|path| path.parent()).collect();
    let sized_writers: HashSet<_> = sized_writers.iter().map(|path| inventory.cache.name(path)).collect();
    let searches: Vec<SiblingSearch> = Siblings::of_any_library(&inventory.files)
        .filter_map(|siblings| SiblingSearch::new(&siblings, &sized_writers))
        .collect();

    for mut search in searches {
        let directory = normalize_path(request.lookup.here.join(&search.directory));
        search.wants_inputs = with_window.contains(&*directory);

        let entries = inventory.cache.list(&directory);
        for entry in
            entries.iter().filter(|entry| entry.kind == FileKind::File && reader::is_candidate(entry.name()))
        {
            if inventory.is_new(&entry.path, request)
                && search.should_load(entry.name(), || inventory.cache.scan(&entry.path).ok())
            {
                let sibling = inventory.load_sibling(&entry.path, request, notices)?;
                search.roles.extend(sibling.and_then(|file| file.role_in_any_library(0)));
            }
        }
    }
    Ok(())
}

/// Selects the files to load from a directory. A hook may name one file among thousands, so most are skipped.
struct SiblingSearch {
    directory: Box<Path>,
    /// The roles of the loaded files.
    roles: Vec<Role>,
    /// The names of the requested files that may be paired, with `producer` or `consumer` masked out.
    partners: HashSet<Option<String>>,
    wants_brokers: bool,
    /// Whether a writer of the directory has a window, for which every consumer is a possible input.
    wants_inputs: bool,
    /// Whether to load every file, because a broker was requested and any of them may use it.
    wants_all: bool,
}

impl SiblingSearch {
    fn new(siblings: &Siblings<'_>, sized_writers: &HashSet<String>) -> Option<Self> {
        let members = siblings.members.iter().copied();
        // Standard input without a file name is not in any directory.
        let requested = members.clone().filter(|file| {
            (file.interest == Interest::Requested || (file.is_declared && file.is_affected(file.id.part)))
                && reader::is_candidate(file.parsed.source().file_name())
        });
        let with_window = members.clone().filter(|file| sized_writers.contains(file.name()));
        let with_partner = requested.clone().filter(|file| may_have_partner(*file)).chain(with_window);

        let search = Self {
            directory: Path::new(siblings.directory).into(),
            roles: members.filter_map(Member::role).collect(),
            partners: with_partner.map(|file| mask_role(file.file_name())).collect(),
            wants_inputs: false,
            wants_brokers: requested.clone().any(has_producer),
            wants_all: requested.clone().any(|file| file.role() == Some(Role::Broker)),
        };
        (search.wants_all || search.wants_brokers || !search.partners.is_empty()).then_some(search)
    }

    fn should_load(&self, name: &str, read: impl FnOnce() -> Option<Source>) -> bool {
        let is_unique = |role| self.roles.iter().filter(|other| **other == role).nth(1).is_none();
        let may_form_group = || {
            self.wants_inputs
                || (is_unique(Role::Producer) && is_unique(Role::Consumer))
                || self.roles.contains(&Role::Streams)
        };
        let is_named_like_partner =
            || mask_role(name).is_some_and(|name| self.partners.contains(&Some(name)));
        let may_be_broker = || read().is_some_and(|source| BROKER_WORDS.is_match(source.bytes()));

        self.wants_all
            || (!self.partners.is_empty() && may_form_group())
            || is_named_like_partner()
            || (self.wants_brokers && may_be_broker())
    }
}

/// A keyword prefilter that matches every broker configuration.
static BROKER_WORDS: LazyLock<AhoCorasick> = LazyLock::new(|| {
    let settings = BrokerSetting::all().iter().map(|setting| setting.name);
    let words = ["listeners", "LISTENERS", "log.dir", "broker.id", "node.id"].into_iter().chain(settings);
    AhoCorasick::builder()
        .kind(Some(aho_corasick::AhoCorasickKind::NoncontiguousNFA))
        .build(words)
        .expect("a few short words fit")
});

fn may_have_partner(file: Member<'_>) -> bool {
    let could_pair = match file.role() {
        Some(Role::Streams | Role::Consumer | Role::Shared) => true,
        // Rules compare only transactional producers with their consumers.
        Some(Role::Producer) => is_transactional(file),
        _ => false,
    };
    could_pair && bootstrap_servers(file).is_some()
}

/// Whether a standalone file configures a producer, a consumer or both. Mixed files are included, because one
/// stray key is enough to classify a file as both.
fn is_producer_or_consumer(file: Member<'_>) -> bool {
    matches!(file.role(), Some(Role::Producer | Role::Consumer | Role::Shared))
}

fn has_producer(file: Member<'_>) -> bool {
    file.role() == Some(Role::Producer)
        || (is_producer_or_consumer(file)
            && file.client(file.id).classification.roles().contains(&Role::Producer))
}

fn is_transactional(file: Member<'_>) -> bool {
    file.value(key::TRANSACTIONAL_ID.name()).is_some()
}

/// Masks the role in a file name, so that `orders-producer` and `orders-consumer` compare equal. `None` if
/// the name has neither role.
fn mask_role(name: &str) -> Option<String> {
    Some(name.to_ascii_lowercase().replace("producer", "/").replace("consumer", "/"))
        .filter(|name| name.contains('/'))
}

/// Returns the addresses that a broker advertises, omitting those without a specific host.
fn advertised_addresses(broker: &Client) -> Vec<&str> {
    // A container's `listeners` are only reachable inside its network.
    let listeners = broker
        .last("advertised.listeners")
        .or_else(|| if broker.is_part() { None } else { broker.last("listeners") });
    let listeners = listeners.into_iter().flat_map(|entry| entry.marked_value().split(','));
    let addresses = listeners.filter_map(|listener| Some(java_trim(listener).split_once("://")?.1));
    addresses.filter(|address| !address.starts_with(':') && !address.starts_with("0.0.0.0:")).collect()
}

/// Returns the sorted bootstrap servers of a standalone configuration file.
fn bootstrap_servers(file: Member<'_>) -> Option<Vec<&str>> {
    let value = file.value(key::BOOTSTRAP_SERVERS.name())?;
    let mut addresses: Vec<&str> =
        value.split(',').map(java_trim).filter(|address| !address.is_empty()).collect();
    addresses.sort_unstable();
    Some(addresses).filter(|addresses| !addresses.is_empty())
}
