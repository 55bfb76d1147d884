//! Reads how a module's code uses the channels of SmallRye Reactive Messaging.
//!
//! The input is a module's annotations, such as `@Incoming`, and its dependencies. The result is a [`ChannelUsage`].
//! It tells `input::frameworks::quarkus` which channels the code declares, and adds caveats and open layers to their clients.
//!
//! Start with [`ChannelUsage::read`] in this file.

mod dependencies;
mod map_keys;

use self::map_keys::written_keys;
use super::annotations::{
    array_elements, code_occurrences, constant_text, jvm_files_mentioning, unlisted_annotations,
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{FileSpan, Span},
    },
    input::{
        client::{Caveat, ClientLayer, LayerSetting, LayeredClient},
        code::{
            ir::{Expr, ExprKind, Field, Function, Modifiers, Name, simple_name},
            module::Module,
            site::{CodeClient, Location, is_known},
            source_file::SourceFile,
        },
        document::ClientKind,
        frameworks::{
            config_source::{audit::SMALLRYE, is_for_other_role},
            quarkus::{DeclaredChannels, is_global_setting},
        },
    },
};

const STREAMS: &[&str] = &[
    "Flow",
    "Flowable",
    "Flux",
    "KeyedMulti",
    "Multi",
    "MultiSplitter",
    "Processor",
    "ProcessorBuilder",
    "Publisher",
    "PublisherBuilder",
];
/// The types that carry their own acknowledgement, unlike a payload.
const MESSAGES: &[&str] = &[
    "IncomingKafkaRecord",
    "IncomingKafkaRecordBatch",
    "KafkaRecord",
    "KafkaRecordBatch",
    "Message",
    "OutgoingKafkaRecord",
];
/// The types through which code can reach a channel without an annotation.
const LOOKUPS: [&str; 3] = ["ChannelRegistry", "KafkaClientService", "KafkaConnector"];
/// The identifier of the map bean that all channels receive.
const DEFAULT_BEAN: &str = "default-kafka-broker";

/// The channels and configuration beans that a module's annotations declare.
#[derive(Default)]
pub(super) struct ChannelUsage {
    ends: Vec<ChannelEnd>,
    /// The identifiers of the map beans. Each configures the channel of the same name.
    map_beans: Vec<(AnnotatedName, Keys)>,
    /// The implementations of `ClientCustomizer`, each of which may change any channel.
    customizers: Vec<(FileSpan, Keys)>,
    /// The bodies of the map beans and customizers.
    bodies: Vec<FileSpan>,
    /// Whether a file has more channel annotations than were read.
    has_unread_ends: bool,
    /// The annotation at which an application's channels are listed if no file configures them.
    pub(super) anchor: Option<Location>,
}

/// The keys that a bean sets. `None` means any key.
type Keys = Option<Vec<String>>;

/// A method or injection point that sends to a channel or receives from it.
struct ChannelEnd {
    name: AnnotatedName,
    role: ClientKind,
    acknowledges_on_receipt: bool,
    /// The effects of its method's other annotations.
    caveats: Vec<Caveat>,
    /// The channels to which its method passes each message, with its acknowledgement.
    outputs: Vec<String>,
    /// Whether it is a `KafkaTransactions`, or `None` if its type may wrap one.
    is_transactional: Option<bool>,
}

/// The name in an annotation such as `@Incoming("orders")`.
struct AnnotatedName {
    /// The name, or `None` if it is a constant that was not found.
    text: Option<String>,
    at: FileSpan,
}

impl AnnotatedName {
    fn may_be(&self, name: &str) -> bool {
        self.text.as_ref().is_none_or(|text| text == name)
    }
}

impl ChannelUsage {
    pub(super) fn read(module: &Module<'_>) -> Self {
        let mut usage = Self::default();
        for file in jvm_files_mentioning(module, "reactive.messaging") {
            let reader = AnnotationReader { module, file };
            let earlier_ends = usage.ends.len();
            for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
                let functions = class.functions.iter().chain(&class.constructors);
                let fields = functions.flat_map(|function| &function.parameters).chain(&class.fields);
                usage.ends.extend(fields.filter_map(|field| reader.injected_end(field)));
                usage.ends.extend(class.functions.iter().flat_map(|function| reader.method_ends(function)));
            }
            usage.has_unread_ends |= usage.ends.len() - earlier_ends < reader.count_ends();

            if let Some(customizer) = reader.customizer() {
                usage.customizers.push(customizer);
                usage.bodies.extend(reader.bodies(|method| &*method.name == "customize"));
            }
        }

        for file in jvm_files_mentioning(module, "smallrye.common.annotation") {
            let reader = AnnotationReader { module, file };
            usage.map_beans.extend(reader.map_beans());
            usage
                .bodies
                .extend(reader.bodies(|method| method.modifiers.annotation(&["Identifier"]).is_some()));
        }

        if let Some(first_end) = usage.ends.first()
            && dependencies::has_kafka_connector(module)
            && dependencies::is_application(module)
            && !has_microprofile_settings(module)
        {
            let FileSpan { source, span } = first_end.name.at.clone();
            usage.anchor = Some(Location { source, span });
        }
        usage
    }

    /// Returns what the binding of properties needs to know about the code.
    pub(super) fn declared(&self, module: &Module<'_>) -> DeclaredChannels {
        if self.ends.is_empty() || !dependencies::has_kafka_connector(module) {
            return DeclaredChannels::default();
        }

        let named_ends =
            sorted_unique(self.ends.iter().filter_map(|end| Some((end.name.text.as_deref()?, end.role))));
        let mut attachable = Vec::new();
        for ends in named_ends.chunk_by(|a, b| a.0 == b.0) {
            // Two ends are joined in memory.
            if let [(name, role)] = *ends
                && !dependencies::has_other_connector(module)
            {
                attachable.push((role, name.to_owned()));
            }
        }

        let transactional = self.ends.iter().filter(|end| end.is_transactional == Some(true));
        let is_complete = !self.has_unread_ends
            && dependencies::is_self_contained(module)
            && LOOKUPS.iter().all(|class| jvm_files_mentioning(module, class).is_empty());
        let names: Option<Vec<String>> = self.ends.iter().map(|end| end.name.text.clone()).collect();
        DeclaredChannels {
            attachable,
            transactional: transactional.filter_map(|end| end.name.text.clone()).collect(),
            used: if is_complete { names } else { None },
        }
    }

    /// Whether `code` is only a map through which a bean configures channels.
    pub(super) fn owns_map(&self, code: &CodeClient) -> bool {
        let encloses = |body: &FileSpan| {
            body.source.name() == code.site.source.name()
                && (body.span.start..body.span.end).contains(&code.site.span.start)
        };
        code.is_inferred() && !self.ends.is_empty() && self.bodies.iter().any(encloses)
    }

    /// Whether a client's channel may be injected as `KafkaTransactions`.
    pub(super) fn may_have_transactions(&self, client: &LayeredClient) -> bool {
        let Some(name) = &client.application.channel else { return true };
        let mut ends = self.ends.iter().filter(|end| end.name.may_be(name)).peekable();
        self.has_unread_ends || ends.peek().is_none() || ends.any(|end| end.is_transactional != Some(false))
    }

    /// Finds a method after `stages` that acknowledges on receipt. In-memory channels pass that back to Kafka.
    fn later_acknowledgement<'e>(&'e self, mut stages: Vec<&'e ChannelEnd>) -> Option<Caveat> {
        let mut unvisited: Vec<_> = self.ends.iter().filter(|end| end.role == ClientKind::Consumer).collect();
        while let Some(stage) = stages.pop() {
            for next in unvisited.extract_if(.., |end| stage.outputs.iter().any(|name| end.name.may_be(name)))
            {
                if next.acknowledges_on_receipt {
                    return Some(Caveat::early_acknowledgement("a later stage", next.name.at.clone(), false));
                }
                stages.push(next);
            }
        }
        None
    }

    /// Applies the acknowledgement strategy, the map beans and the customizers of a channel to its client.
    pub(super) fn adjust(&self, client: &mut LayeredClient) {
        let Some(name) = client.application.channel.clone() else { return };
        let role = client.metadata.reader;
        let ends = self.ends.iter().filter(|end| Some(end.role) == role && end.name.may_be(&name));
        client.depends_on.extend(ends.clone().map(|end| end.name.at.source.clone()));
        client.caveats.extend(ends.clone().flat_map(|end| end.caveats.clone()));
        client.caveats.extend(self.later_acknowledgement(ends.clone().collect()));

        let has_id = client.settings().any(|setting| setting.key == "transactional.id");
        if let Some(end) = ends.clone().next()
            && has_id
            && !self.may_have_transactions(client)
        {
            client.caveats.extend(SMALLRYE.for_code(
                "a channel without KafkaTransactions",
                None,
                &end.name.at,
            ));
        }

        let early = ends.filter(|end| end.acknowledges_on_receipt).min_by_key(|end| end.name.text.is_none());
        client.caveats.extend(early.map(|ChannelEnd { name, .. }| {
            Caveat::early_acknowledgement("the PRE_PROCESSING strategy", name.at.clone(), name.text.is_some())
        }));

        for (bean, keys) in &self.map_beans {
            // The default bean replaces all of `kafka.*`, and one with an unknown name may be that bean.
            let is_default = bean.may_be(DEFAULT_BEAN);
            let keys = if is_default { None } else { keys.as_deref() };
            if (is_default || bean.may_be(&name))
                && let Some(layer) = bean_layer(client, &bean.at, keys, "a map bean configures the channel")
            {
                insert_above_globals(client, layer);
            }
        }

        for (at, keys) in &self.customizers {
            let layer = bean_layer(client, at, keys.as_deref(), "a ClientCustomizer may change the channel");
            client.layers.extend(layer);
        }
    }
}

/// Makes a client depend on a bean. Returns the bean's open layer, unless its keys are all for other roles.
fn bean_layer(
    client: &mut LayeredClient,
    at: &FileSpan,
    keys: Option<&[String]>,
    reason: &str,
) -> Option<ClientLayer> {
    client.depends_on.push(at.source.clone());
    let role = client.metadata.reader?;
    let layer = match keys {
        Some(keys) if keys.iter().all(|key| is_for_other_role(key, role)) => return None,
        Some(keys) => ClientLayer::open_for(keys.to_vec(), reason),
        None => ClientLayer::open(reason),
    };
    Some(ClientLayer { opened_at: Some(at.clone()), ..layer })
}

/// Inserts a layer above the connector's defaults and `kafka.*`, and below `mp.messaging.*`.
fn insert_above_globals(client: &mut LayeredClient, mut open: ClientLayer) {
    let is_below = |setting: &LayerSetting| setting.location().is_none() || is_global_setting(setting);
    let mut layers = client.layers.iter().enumerate().rev();
    let last = layers.find_map(|(index, layer)| Some((index, layer.settings.iter().rposition(is_below)?)));
    if let Some((index, position)) = last {
        open.settings = client.layers[index].settings.split_off(position + 1);
        open.reports_duplicates = client.layers[index].reports_duplicates;
    }
    client.layers.insert(last.map_or(0, |(index, _)| index + 1), open);
}

/// Whether MicroProfile's own file configures channels, in which case they are listed there.
fn has_microprofile_settings(module: &Module<'_>) -> bool {
    let path = module.root.join("main/resources/META-INF/microprofile-config.properties");
    module.files.source(&path).is_ok_and(|source| source.contains_any(&["mp.messaging."]))
}

fn is_one_of(declared_type: Option<&Name>, names: &[&str]) -> bool {
    declared_type.is_some_and(|name| names.contains(&simple_name(name)))
}

/// Reads the messaging annotations of one file.
struct AnnotationReader<'a> {
    module: &'a Module<'a>,
    file: &'a SourceFile,
}

impl AnnotationReader<'_> {
    /// Returns the names in an annotation, which may be repeated or be inside its plural form.
    fn names(&self, modifiers: &Modifiers, annotation: &str) -> Vec<AnnotatedName> {
        let uses =
            modifiers.annotations.iter().filter(|applied| applied.name.trim_end_matches('s') == annotation);
        let values = uses
            .flat_map(|applied| &applied.arguments)
            .flat_map(|argument| array_elements(self.file, &argument.value));

        let name = |value: &Expr| {
            let value = match &value.kind {
                ExprKind::Call(_, arguments) => arguments.first().map_or(value, |first| &first.value),
                _ => value,
            };
            AnnotatedName {
                text: self.constant(value),
                at: FileSpan { source: self.file.source.clone(), span: value.span },
            }
        };
        values.map(name).collect()
    }

    /// Returns the text of a constant. One of another file is known if all constants of its name agree.
    fn constant(&self, value: &Expr) -> Option<String> {
        let local = constant_text(self.file, value);
        if is_known(&local) {
            return Some(local);
        }
        let name = value.last_name()?;
        let mut texts = jvm_files_mentioning(self.module, name).into_iter().flat_map(|file| {
            let classes = file.unit().into_iter().flat_map(|unit| unit.all_classes());
            let fields = classes.flat_map(|class| &class.fields).filter(move |field| field.name == *name);
            fields.map(move |field| Some(constant_text(file, field.default.as_ref()?)))
        });
        texts.next()?.filter(|first| is_known(first) && texts.all(|other| other.as_ref() == Some(first)))
    }

    fn bodies(&self, is_wanted: fn(&Function) -> bool) -> Vec<FileSpan> {
        let methods =
            self.file.unit().into_iter().flat_map(|unit| &unit.classes).flat_map(|class| &class.functions);
        let bodies = methods.filter(|method| is_wanted(method)).filter_map(|method| method.body.as_ref());
        bodies.map(|body| FileSpan { source: self.file.source.clone(), span: body.span }).collect()
    }

    /// Counts the channel annotations in the file's text, including Kotlin's `@field:Channel`.
    fn count_ends(&self) -> usize {
        let text = self.file.source.bytes();
        let count = |name: &str| {
            let is_applied = |at: &usize| text[at + name.len()..].trim_ascii_start().starts_with(b"(");
            code_occurrences(self.file, name).filter(is_applied).count()
        };
        ["Channel", "Incoming", "Outgoing"].into_iter().map(count).sum()
    }

    /// Finds a use of `ClientCustomizer`. Its keys are known only if the file has a single implementation.
    fn customizer(&self) -> Option<(FileSpan, Keys)> {
        const CLASS: &str = "ClientCustomizer";
        let source = &self.file.source;
        let mut uses = code_occurrences(self.file, CLASS)
            .filter(|at| !source.text(source.whole_line(*at)).starts_with("import "));
        let start = uses.next()?;

        let classes = self.file.unit().into_iter().flat_map(|unit| &unit.classes);
        let methods: Vec<_> = classes
            .flat_map(|class| &class.functions)
            .filter(|method| &*method.name == "customize")
            .collect();
        let keys = match (&methods[..], uses.next()) {
            ([method], None) => {
                method.parameters.get(2).and_then(|given| written_keys(self.file, method, Some(given)))
            }
            _ => None,
        };
        Some((FileSpan { source: source.clone(), span: Span::new(start, start + CLASS.len()) }, keys))
    }

    fn map_beans(&self) -> Vec<(AnnotatedName, Keys)> {
        let may_be_map = |declared: Option<&Name>| declared.is_none_or(|name| name.ends_with("Map"));
        let mut beans = Vec::new();
        for class in self.file.unit().into_iter().flat_map(|unit| &unit.classes) {
            // Quarkus treats a method with a qualifier as a producer even without `@Produces`.
            for method in class.functions.iter().filter(|method| may_be_map(method.return_type.as_ref())) {
                let name = self.names(&method.modifiers, "Identifier").pop();
                beans.extend(name.map(|name| (name, written_keys(self.file, method, None))));
            }
            let fields = class.fields.iter().filter(|field| {
                may_be_map(field.declared_type.as_ref())
                    && field.modifiers.annotation(&["Produces"]).is_some()
            });
            beans.extend(
                fields.flat_map(|field| self.names(&field.modifiers, "Identifier")).map(|name| (name, None)),
            );
        }
        beans
    }

    /// Reads a `@Channel` field or parameter. An injected stream of payloads is acknowledged on receipt.
    fn injected_end(&self, field: &Field) -> Option<ChannelEnd> {
        let name = self.names(&field.modifiers, "Channel").pop()?;
        let is_stream = is_one_of(field.declared_type.as_ref(), STREAMS);
        Some(ChannelEnd {
            role: if is_stream { ClientKind::Consumer } else { ClientKind::Producer },
            caveats: Vec::new(),
            outputs: Vec::new(),
            acknowledges_on_receipt: is_stream && self.has_payload_stream(name.at.span.end, 1),
            is_transactional: match field.declared_type.as_deref().map(simple_name) {
                Some("KafkaTransactions") => Some(true),
                Some("Emitter" | "MutinyEmitter") => Some(false),
                _ => is_stream.then_some(false),
            },
            name,
        })
    }

    fn method_ends(&self, method: &Function) -> Vec<ChannelEnd> {
        let caveats = |at: &FileSpan| {
            let annotations = method.modifiers.annotations.iter();
            let listed = annotations
                .flat_map(|annotation| SMALLRYE.for_code(&format!("@{}", annotation.name), None, at));
            listed.chain(unlisted_annotations(&SMALLRYE, self.module, self.file, method)).collect()
        };

        let incoming = self.names(&method.modifiers, "Incoming").into_iter().map(|name| ChannelEnd {
            role: ClientKind::Consumer,
            caveats: caveats(&name.at),
            outputs: self
                .names(&method.modifiers, "Outgoing")
                .into_iter()
                .filter_map(|output| output.text)
                .collect(),
            acknowledges_on_receipt: self.uses_pre_processing(method, name.at.span.end),
            is_transactional: Some(false),
            name,
        });

        let outgoing = self.names(&method.modifiers, "Outgoing").into_iter().map(|name| ChannelEnd {
            caveats: caveats(&name.at),
            name,
            role: ClientKind::Producer,
            acknowledges_on_receipt: false,
            outputs: Vec::new(),
            is_transactional: Some(false),
        });
        incoming.chain(outgoing).collect()
    }

    /// Whether a method whose signature follows the offset `start` has the strategy `PRE_PROCESSING`. The
    /// default follows `MediatorConfigurationSupport.processDefaultAcknowledgement` in SmallRye 4.28.0.
    fn uses_pre_processing(&self, method: &Function, start: usize) -> bool {
        if let Some(explicit) = method.modifiers.annotation(&["Acknowledgment"]) {
            let strategy = explicit.argument("value").and_then(Expr::last_name);
            return strategy.is_some_and(|name| &**name == "PRE_PROCESSING");
        }
        let returns_stream = is_one_of(method.return_type.as_ref(), STREAMS);
        method.modifiers.annotation(&["Outgoing", "Outgoings"]).is_some()
            && match method.parameters.first().map(|parameter| parameter.declared_type.as_ref()) {
                Some(input) if is_one_of(input, STREAMS) => {
                    self.has_payload_stream(start, 1 + usize::from(returns_stream))
                }
                Some(input) => returns_stream && !is_one_of(input, MESSAGES),
                None => returns_stream && self.has_payload_stream(start, 1),
            }
    }

    /// Whether any of the next `count` stream types after `start` has payloads rather than messages as its
    /// elements. It searches the text, because the IR has no type arguments.
    fn has_payload_stream(&self, start: usize, count: usize) -> bool {
        const MAX_SIGNATURE: usize = 2048;
        let rest = &self.file.source.bytes()[start..];
        let text = String::from_utf8_lossy(&rest[..rest.len().min(MAX_SIGNATURE)]);
        let words = text.split(|char: char| !char.is_alphanumeric() && !"._\"".contains(char));
        let words = words
            .map(simple_name)
            .filter(|word| word.starts_with(char::is_alphabetic) && !["extends", "out"].contains(word));
        let streams = words.clone().zip(words.skip(1)).filter(|(outer, _)| STREAMS.contains(outer));
        streams.take(count).any(|(_, element)| !MESSAGES.contains(&element))
    }
}
