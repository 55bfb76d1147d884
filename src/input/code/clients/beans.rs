//! Detects how a module's code uses its framework's Kafka support, other than by constructing clients.

use super::{
    accounting::non_test_clients,
    annotations,
    listeners::Listeners,
    micronaut::Annotations,
    property_reads::{PropertyReads, names_read_at},
    scan::ScannedFile,
    wiring::{Activation, BeanIndex, DefaultTransaction, Hooks, UnfilledAckParameters, Wiring},
};
use crate::{
    input::{
        client::{ClientLayer, LayerSetting, LayerValue, LayeredClient},
        code::{
            ir::{Expr, ExprKind},
            jvm::{ALPAKKA, CHANGE_FACTORY, DERIVE_SETTINGS, FS2, SPRING},
            keys::is_delivery_key,
            module::Module,
            site::{CodeClient, ConfigStep, OpenReason, Write, is_known},
            source_file::SourceFile,
        },
        document::ClientKind,
        frameworks::{
            application::{Application, Scenario},
            camel::has_endpoint_with_delivery_option,
        },
        layout::split_words,
        search::without_comments,
    },
    kafka::{KeyId, Role},
};

/// A summary of how a module's code reads, changes or replaces its framework's Kafka configuration.
///
/// Configuration files alone do not show whether their settings reach a client. This summary is used to
/// adjust the clients that are assembled from them.
#[derive(Default)]
pub(super) struct FrameworkUsage {
    /// The normalised `spring.kafka` properties and prefixes that appear in string literals.
    mentioned_properties: Vec<String>,
    pub activation: Activation,
    pub wiring: Wiring,
    pub hooks: Hooks,
    pub ack_parameters: UnfilledAckParameters,
    pub default_transaction: Option<DefaultTransaction>,
    /// The roles for which code changes a factory that it did not build.
    pub updated: Vec<Role>,
    /// The roles for which code derives fs2-kafka, Alpakka or Pekko settings from a settings object that was
    /// not traced.
    pub derived: Vec<Role>,
    /// The writes to Spring Boot's `KafkaProperties`. Each is `Some(key)` if its key is known and decides no
    /// guarantee.
    property_writes: Vec<Option<String>>,
    pub micronaut: Annotations,
    pub quarkus: super::quarkus::ChannelUsage,
    pub uses_kafka_properties: bool,
    /// Whether code uses Quarkus's `KafkaTransactions`, which makes a channel transactional.
    pub uses_quarkus_transactions: bool,
    /// Whether the URI of a Camel endpoint may override a delivery setting of the component.
    pub has_endpoint_options: bool,
    pub listeners: Listeners,
    pub property_reads: PropertyReads,
}

const FACTORIES: [(Role, &str); 2] =
    [(Role::Producer, "ProducerFactory"), (Role::Consumer, "ConsumerFactory")];

impl FrameworkUsage {
    pub(super) fn of<'a>(
        module: &'a Module<'a>,
        scanned: &[ScannedFile<'_>],
        deployed: Option<&[Scenario]>,
    ) -> Self {
        let activation = Activation::of(module, scanned, deployed);
        let index = BeanIndex::of(module, &activation);
        let clients: Vec<_> = non_test_clients(scanned).collect();
        let wiring = Wiring::of(&index, &clients);

        let mut usage = Self {
            hooks: Hooks::of(&index, &wiring),
            ack_parameters: UnfilledAckParameters::of(&index),
            default_transaction: DefaultTransaction::find(&index),
            wiring,
            activation,
            micronaut: Annotations::read(module),
            quarkus: super::quarkus::ChannelUsage::read(module),
            property_reads: PropertyReads::of(module),
            ..Self::default()
        };

        for file in module.sources.iter().filter(|file| !file.is_test && file.front_end.dialect.is_jvm) {
            if file.source.contains_any(&["afka"]) {
                usage.record_mentions(&without_comments(file.source.file_name(), file.source.bytes()));
            }
            usage.has_endpoint_options |= has_endpoint_with_delivery_option(&file.source);
        }

        for ScannedFile { file, evaluation, .. } in scanned.iter().filter(|scanned| !scanned.file.is_test) {
            let changes_factory = evaluation
                .job_calls
                .iter()
                .any(|call| CHANGE_FACTORY.contains(&&*call.name) && !usage.hooks.contains(&call.location));
            if changes_factory {
                let text = without_comments(file.source.file_name(), file.source.bytes());
                let named = FACTORIES.iter().filter(|(_, name)| text.contains(name));
                usage.updated.extend(named.map(|(role, _)| *role));
            }

            let is_called = |name: &str| evaluation.job_calls.iter().any(|call| *call.name == *name);
            let derived = DERIVE_SETTINGS.into_iter().filter(|(name, _)| is_called(name));
            usage.derived.extend(derived.flat_map(|(_, roles)| roles));
        }

        if usage.uses_kafka_properties {
            usage.property_writes = kafka_properties_writes(module);
        }
        usage.wiring.declared.channels = usage.quarkus.declared(module);
        usage.listeners = Listeners::read(module, scanned, &usage.wiring);
        usage
    }

    /// Returns the reason why `KafkaProperties` may differ from the application's files, if any. For Streams,
    /// a write to any key counts.
    pub(super) fn properties_open_reason(&self, is_streams: bool) -> Option<OpenReason> {
        self.property_writes
            .iter()
            .any(|key| is_streams || key.is_none())
            .then_some(OpenReason::ChangedProperties)
    }

    /// Adds the known keys that code writes to `KafkaProperties`. A key that Kafka lacks is for a serializer or
    /// another plugin.
    pub(super) fn add_written_keys(&self, client: &mut LayeredClient) {
        let reason = OpenReason::ChangedProperties.describe();
        let (settings, plugin_keys): (Vec<_>, Vec<_>) =
            self.property_writes.iter().flatten().cloned().partition(|key| KeyId::named(key).is_some());
        for key in plugin_keys {
            client.layers.insert(
                0,
                ClientLayer::new([LayerSetting::from_framework(key, LayerValue::Unknown, reason)]),
            );
        }
        if !settings.is_empty() {
            client.layers.push(ClientLayer::open_for(settings, reason));
        }
    }

    /// Marks the settings that clients get from `KafkaProperties` as uncertain if code changes that bean.
    pub(super) fn mark_properties_uncertain(&self, scanned: &mut [ScannedFile<'_>]) {
        for client in scanned.iter_mut().flat_map(|scanned| &mut scanned.evaluation.clients) {
            let Some(reason) = self.properties_open_reason(client.target.role == Role::Streams) else {
                continue;
            };
            if let Some(last) =
                client.steps.iter().rposition(|step| matches!(step, ConfigStep::Application(..)))
            {
                client.steps.insert(last + 1, ConfigStep::Open(reason, client.site.clone()));
            }
        }
    }

    /// Closes the layer that stands for an injected producer factory, if that can only be Spring Boot's.
    pub(super) fn resolve_injected_factory(&self, client: &mut LayeredClient, code: &CodeClient) {
        if code.open_reason() != Some(OpenReason::InjectedFactory) || self.updated.contains(&Role::Producer) {
            return;
        }
        let reason = Some(OpenReason::InjectedFactory.describe());
        if let Some(index) =
            client.layers.iter().position(|layer| layer.open.as_ref().map(|open| &*open.reason) == reason)
            && self.wiring.unrivalled.contains(&ClientKind::Producer)
            && !client.is_test
            && client.settings().all(|setting| setting.key != "transactional.id")
        {
            client.layers.splice(index..=index, self.hooks.boot_producer_layers());
        } else {
            client.assumes_no_other_settings |= !self.hooks.customizes(ClientKind::Producer);
        }
    }

    /// Marks a client in code if nothing uses it, and adds the hooks that may change it.
    pub(super) fn apply_wiring(&self, client: &mut LayeredClient, code: &CodeClient) {
        self.wiring.mark_if_unused(client, code);
        client.is_unused |= self.hooks.owns_map(code) || self.quarkus.owns_map(code);
        self.activation.restrict(client, &code.site);
        if code.target.library == SPRING && !client.is_test {
            self.hooks.apply(client);
        }
    }

    /// Returns the reasons why other code of the module may change the settings of a client.
    pub(super) fn external_change_reasons(
        &self,
        code: &CodeClient,
        module: &Module<'_>,
    ) -> impl Iterator<Item = &'static str> {
        let library = code.target.library;
        let role = code.target.role;
        let has = |word| !annotations::jvm_files_mentioning(module, word).is_empty();
        let may_be_transactional = (library == ALPAKKA && has("Transactional"))
            || (library == FS2 && role == Role::Producer && has("TransactionalProducerSettings"));

        [
            (
                library == SPRING && role == Role::Consumer && self.listeners.are_unread,
                "a listener adds consumer properties",
            ),
            (library == SPRING && self.updated.contains(&role), "other code changes a factory"),
            (
                [ALPAKKA, FS2].contains(&library) && self.derived.contains(&role),
                "other code derives settings from these",
            ),
            (may_be_transactional, "the library's transactions may add settings"),
        ]
        .into_iter()
        .filter_map(|(applies, reason)| applies.then_some(reason))
    }

    /// Returns a write for each annotation setting that applies to a client, and for each reported parameter.
    /// These become document entries, to which suppression comments can attach.
    pub(super) fn annotation_writes(&self, module: &Module<'_>) -> Vec<Write> {
        let micronaut_settings =
            self.micronaut.clients.iter().flat_map(|client| client.defaults.iter().chain(&client.overrides));
        let has_client = |write: &Write| {
            let application =
                Application::for_source_file(&module.files.path(&write.place.key.source), module.files);
            self.wiring.replaced.contains(&Role::Consumer)
                || self.wiring.application.is_some()
                || application
                    .iter()
                    .flat_map(|application| &application.scenarios)
                    .flat_map(Scenario::sources)
                    .any(|file| file.contains_any(&["afka"]))
        };

        let writes = self.listeners.settings().chain(micronaut_settings).filter_map(|setting| {
            let at = setting.location()?;
            Some(annotations::annotation_write(
                at.source(),
                &setting.key,
                at.entry().marked_value().into(),
                at.value_span,
            ))
        });

        let parameters = self.ack_parameters.locations.iter();
        let parameters =
            parameters.map(|at| annotations::annotation_write(&at.source, "", String::new(), at.span));
        writes.filter(has_client).chain(parameters).collect()
    }

    /// Records the properties and classes of frameworks that a source file names outside its comments.
    fn record_mentions(&mut self, text: &str) {
        let names = text.match_indices("spring.kafka").flat_map(|(at, _)| names_read_at(text, at));
        self.mentioned_properties.extend(names.map(|name| normalize_name(&name)));
        self.uses_kafka_properties |= text.contains("KafkaProperties");
        self.uses_quarkus_transactions |= text.contains("KafkaTransactions<");
    }

    /// Whether code reads a property, by its name or through a prefix.
    pub(super) fn reads_property(&self, property: &str) -> bool {
        let property = normalize_name(property);
        self.mentioned_properties.iter().any(|name| property.starts_with(name))
    }
}

fn normalize_name(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// Finds the writes that appear to modify Spring Boot's `KafkaProperties`, in the files that use that class.
fn kafka_properties_writes(module: &Module<'_>) -> Vec<Option<String>> {
    const PARTS: [&str; 6] =
        ["consumer", "getConsumer", "getProducer", "getProperties", "producer", "properties"];
    const SETTERS: [&str; 3] = ["setAcks", "setEnableAutoCommit", "setIsolationLevel"];

    let is_part = |owner: &Expr| {
        let getter = if let ExprKind::Call(callee, _) = &owner.kind { callee } else { owner };
        matches!(&getter.kind, ExprKind::Member(whole, name) if PARTS.contains(&&**name) && !matches!(whole.kind, ExprKind::This))
    };
    let is_write = |part: &Expr| match &part.kind {
        ExprKind::Assign(place, _) => matches!(&place.kind, ExprKind::Member(owner, _) if is_part(owner)),
        ExprKind::Call(callee, _) => {
            let ExprKind::Member(owner, name) = &callee.kind else { return false };
            let is_mutator = ["set", "put", "remove"].iter().any(|verb| name.starts_with(verb));
            SETTERS.contains(&&**name) || (is_mutator && is_part(owner))
        }
        _ => false,
    };

    let mut files = annotations::jvm_files_mentioning(module, "KafkaProperties");
    files.retain(|file| file.source.contains_any(&["autoconfigure.kafka", "kafka.autoconfigure"]));
    let mut writes = Vec::new();
    for file in files {
        let classes = file.unit().into_iter().flat_map(|unit| unit.all_classes());
        let code = classes.flat_map(|class| class.expressions()).flat_map(Expr::descendants);
        writes.extend(
            code.filter(|part| is_write(part))
                .map(|write| written_key(write, file).filter(|key| !is_delivery_key(key))),
        );
    }
    writes
}

/// Returns the key that a call such as `put` is given, or that a setter or a field of `KafkaProperties` is named after.
fn written_key(write: &Expr, file: &SourceFile) -> Option<String> {
    let target = match &write.kind {
        ExprKind::Call(_, arguments) if arguments.len() == 2 => {
            return Some(annotations::constant_text(file, &arguments[0].value)).filter(|key| is_known(key));
        }
        ExprKind::Call(target, _) | ExprKind::Assign(target, _) => target,
        _ => return None,
    };
    let ExprKind::Member(_, name) = &target.kind else { return None };
    let words: Vec<_> = split_words(name.trim_start_matches("set")).map(str::to_lowercase).collect();
    Some(words.join(".")).filter(|key| KeyId::named(key).is_some())
}
