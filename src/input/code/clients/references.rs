//! Estimates how often a function is used by searching the module for its name.

use foldhash::{HashMap, HashSet};

use crate::{
    base::source::Span,
    input::client::{LayeredClient, OtherReader},
    input::code::{
        ir::{ClassDef, Function},
        module::Module,
        site::{CodeClient, KeyForm, Location, Write},
    },
    kafka::{ClientType, KeyId},
};

/// Whether a client is constructed or configured in a function that neither the module nor a framework calls.
pub(super) fn is_in_unused_function(module: &Module<'_>, code: &CodeClient) -> bool {
    let places = code.writes().map(|write| &write.place.key).chain([&code.site]);
    places.filter_map(|at| enclosing_function(module, at)).any(|(class, function)| {
        // A method may override one of a supertype without an annotation.
        let may_be_callback = !function.modifiers.annotations.is_empty() || !class.parents.is_empty();
        // A class without beans may be a library for other modules.
        let declares_beans =
            class.functions.iter().any(|other| other.modifiers.annotation(&["Bean"]).is_some());
        declares_beans
            && !may_be_callback
            && &*function.name != "main"
            && module.reference_count(&function.name) == 0
    })
}

/// The constructions that each write of a module reaches, indexed by the span of its key.
pub(super) struct WriteReceivers<'a>(HashMap<Span, Vec<(&'a Write, &'a CodeClient)>>);

impl<'a> WriteReceivers<'a> {
    pub(super) fn of(clients: &[&'a CodeClient]) -> Self {
        let mut index = Self(HashMap::default());
        for &client in clients {
            for write in client.writes() {
                let is_same = |indexed: &CodeClient| {
                    indexed.site == client.site && indexed.target.role == client.target.role
                };
                if !index.get(write).any(is_same) {
                    index.0.entry(write.place.key.span).or_default().push((write, client));
                }
            }
        }
        index
    }

    fn get(&self, write: &Write) -> impl Iterator<Item = &'a CodeClient> + Clone {
        let candidates = self.0.get(&write.place.key.span).into_iter().flatten();
        candidates.filter(|(indexed, _)| indexed.place == write.place).map(|(_, client)| *client)
    }
}

/// Marks the settings of a client that may also reach a client of another role.
pub(super) fn mark_shared_settings(
    client: &mut LayeredClient,
    code: &CodeClient,
    write_receivers: &WriteReceivers<'_>,
    module: &Module<'_>,
) {
    let role = code.target.role;
    if has_only_opposite_keys(code) {
        return;
    }

    let is_for_role =
        |key: &str| KeyId::named(key).zip(role.client()).is_some_and(|(key, role)| key.is_known_to(role));
    let is_shared = |write: &Write| {
        let receivers = write_receivers.get(write);
        let sites: HashSet<_> =
            receivers.clone().map(|other| (other.site.source.name(), other.site.span)).collect();
        // The function that builds the map has more callers than the known clients account for.
        let has_other_caller = |(_, function): (&ClassDef, &Function)| {
            enclosing_function(module, &code.site)
                .is_none_or(|(_, constructing)| !std::ptr::eq(constructing, function))
                && module.reference_count(&function.name) > sites.len()
        };
        receivers.clone().any(|other| other.target.role != role)
            || enclosing_function(module, &write.place.key).is_some_and(has_other_caller)
    };

    let foreign = code.writes().filter(|write| !is_for_role(&write.key));
    let shared: HashSet<&str> =
        foreign.filter(|write| code.is_map_shared || is_shared(write)).map(|write| &*write.key).collect();
    for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
        if shared.contains(&*setting.key) {
            setting.other_reader = Some(OtherReader::Client);
        }
    }
}

/// Whether a producer gets a consumer's map, or the reverse. A map that is shared on purpose has keys for both.
fn has_only_opposite_keys(code: &CodeClient) -> bool {
    let (actual, opposite) = match code.target.role.client() {
        Some(ClientType::Producer) => (ClientType::Producer, ClientType::Consumer),
        Some(ClientType::Consumer) => (ClientType::Consumer, ClientType::Producer),
        _ => return false,
    };
    let has_key_only_for = |reader, other| {
        let written = code.writes().filter(|write| write.place.key_form != KeyForm::Library);
        written
            .filter_map(|write| KeyId::named(&write.key))
            .any(|key| key.is_known_to(reader) && !key.is_known_to(other))
    };
    has_key_only_for(opposite, actual) && !has_key_only_for(actual, opposite)
}

/// Returns the innermost named function around a location.
fn enclosing_function<'m>(module: &'m Module<'_>, at: &Location) -> Option<(&'m ClassDef, &'m Function)> {
    let classes = module.file(&at.source)?.unit()?.all_classes();
    let functions =
        classes.flat_map(|class| class.functions.iter().map(move |function| (&**class, &**function)));
    let enclosing = functions.filter_map(|(class, function)| {
        let body = function.body.as_ref()?.span;
        (body.start <= at.span.start && at.span.end <= body.end).then_some((body.start, (class, function)))
    });
    enclosing.max_by_key(|(start, _)| *start).map(|(_, innermost)| innermost)
}
