//! Reads the clients that Micronaut's `@KafkaClient`, `@KafkaListener` and `@SendTo` declare.

use super::annotations::{
    annotation_setting, array_elements, constant_text, count_annotations, jvm_files_mentioning,
    uses_micronaut,
};
use super::asynchronous::listener_caveats;
use crate::{
    base::source::{FileSpan, Span},
    input::{
        client::{Caveat, LayerSetting},
        code::{
            ir::{Annotation, ClassDef, Expr, ExprKind, Function},
            module::Module,
            site::{HOLE, is_known},
            source_file::SourceFile,
        },
        document::{ClientKind, UNKNOWN},
        frameworks::{config_source::audit::MICRONAUT, micronaut::AnnotatedClient},
    },
};

/// Micronaut's client annotations, each with its client kind and its delivery-related members.
const ANNOTATIONS: [(ClientKind, &str, &[&str]); 2] = [
    (ClientKind::Producer, "KafkaClient", &["acks", "properties", "transactionalId"]),
    (ClientKind::Consumer, "KafkaListener", &["isolation", "offsetStrategy", "properties"]),
];

#[derive(Default)]
pub(super) struct Annotations {
    pub(super) clients: Vec<AnnotatedClient>,
    /// The roles for which an annotation with delivery settings may have been missed, because only
    /// annotations on classes are read.
    pub(super) unread: Vec<ClientKind>,
}

impl Annotations {
    pub(super) fn read(module: &Module<'_>) -> Self {
        let mut annotations = Self::default();
        let mut on_members = Vec::new();
        for (role, name, members) in ANNOTATIONS {
            let has_settings = module.has_attribute(name, members);
            for file in jvm_files_mentioning(module, name).into_iter().filter(|file| uses_micronaut(file)) {
                let classes = file.unit().into_iter().flat_map(|unit| &unit.classes);
                let clients: Vec<_> = classes
                    .filter_map(|class| {
                        let members =
                            Members { module, file, annotation: class.modifiers.annotation(&[name])? };
                        let methods = class.functions.iter().map(|method| &**method);
                        let listeners = methods
                            .filter(|method| method.modifiers.annotation(&["Topic", "Topics"]).is_some());
                        let caveats = members.caveats(role, class, listeners);
                        Some(AnnotatedClient { caveats, ..members.client(role, class) })
                    })
                    .collect();

                let has_member = |member: &&str| file.has_word(member);
                if has_settings
                    && clients.len() != count_annotations(file, name)
                    && members.iter().any(has_member)
                {
                    annotations.unread.push(role);
                }
                annotations.clients.extend(clients);
                on_members.extend(clients_on_members(module, file, role, name));
            }

            let is_read = annotations.clients.iter().any(|client| client.role == role);
            if has_settings && !is_read {
                annotations.unread.push(role);
            }
        }

        annotations.clients.extend(on_members);
        annotations.clients.extend(forwarding_producers(module));
        annotations.clients.extend(streams_client(module));
        annotations
    }
}

/// Returns the clients that the annotation `name` declares on methods, fields and parameters, without its settings.
fn clients_on_members(
    module: &Module<'_>,
    file: &SourceFile,
    role: ClientKind,
    name: &str,
) -> Vec<AnnotatedClient> {
    let mut clients = Vec::new();
    for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
        let functions = || class.functions.iter().chain(&class.constructors);
        let fields = functions().flat_map(|function| &function.parameters).chain(&class.fields);
        let modifiers =
            fields.map(|field| &field.modifiers).chain(functions().map(|function| &function.modifiers));
        clients.extend(modifiers.filter_map(|modifiers| modifiers.annotation(&[name])).map(|annotation| {
            let client = Members { module, file, annotation }.client(role, class);
            AnnotatedClient { defaults: Vec::new(), overrides: Vec::new(), ..client }
        }));
    }
    clients
}

/// Returns a producer for each listener method whose results `@SendTo` forwards.
fn forwarding_producers(module: &Module<'_>) -> Vec<AnnotatedClient> {
    let mut producers = Vec::new();
    for file in jvm_files_mentioning(module, "SendTo").into_iter().filter(|file| uses_micronaut(file)) {
        for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
            producers.extend(class.functions.iter().filter_map(|method| {
                let find = |name| {
                    method.modifiers.annotation(&[name]).or_else(|| class.modifiers.annotation(&[name]))
                };
                let annotation = find("SendTo").and(find("KafkaListener"))?;
                Some(Members { module, file, annotation }.forwarding_producer(class))
            }));
        }
    }
    producers
}

/// Returns the Streams client of a module that builds a topology. It is open if code can change its settings.
fn streams_client(module: &Module<'_>) -> Option<AnnotatedClient> {
    let files = jvm_files_mentioning(module, "ConfiguredStreamBuilder");
    let file = files.iter().find(|file| uses_micronaut(file))?;
    let reads_settings = |file: &&SourceFile| {
        let is_property = |at: usize| !file.source.bytes()[..at].ends_with(b"micronaut.");
        file.source.contains_any(&["getConfiguration"]) || file.occurrences("configuration").any(is_property)
    };

    Some(AnnotatedClient {
        role: ClientKind::Streams,
        class: file.source.file_name().split('.').next()?.to_owned(),
        file: file.source.clone(),
        id: None,
        defaults: Vec::new(),
        overrides: Vec::new(),
        is_open: files.iter().any(reads_settings),
        caveats: Vec::new(),
    })
}

struct Members<'a> {
    module: &'a Module<'a>,
    file: &'a SourceFile,
    annotation: &'a Annotation,
}

impl Members<'_> {
    /// Builds the client that the annotation declares. Follows `KafkaClientIntroductionAdvice` and
    /// `KafkaConsumerProcessor` in micronaut-kafka 5.7.0.
    fn client(&self, role: ClientKind, class: &ClassDef) -> AnnotatedClient {
        let id = ["id", "groupId", "value"].iter().find_map(|member| self.annotation.argument(member));
        let mut defaults = Vec::new();
        let mut overrides = Vec::new();
        if role == ClientKind::Producer {
            defaults.extend(self.member_setting("transactionalId", "transactional.id", |value| {
                Some(constant_text(self.file, value)).filter(|id| !id.is_empty())
            }));
            overrides.extend(self.member_setting("acks", "acks", |value| self.acks(value)));
        } else {
            defaults = self.consumer_defaults();
        }

        let listed = self
            .annotation
            .argument("properties")
            .into_iter()
            .flat_map(|array| array_elements(self.file, array));
        let properties: Vec<_> = listed.map(|element| self.property(element)).collect();
        let is_open = properties.iter().any(Option::is_none);
        overrides.extend(self.member_setting("maxBlock", "max.block.ms", |_| Some(HOLE.into())));
        overrides.extend(properties.into_iter().flatten());

        AnnotatedClient {
            role,
            class: class.name.to_string(),
            file: self.file.source.clone(),
            id: id.map(|id| constant_text(self.file, id).replace(HOLE, UNKNOWN)),
            defaults,
            overrides,
            is_open,
            caveats: Vec::new(),
        }
    }

    /// Returns the defaults that the members of `@KafkaListener` give its consumer.
    fn consumer_defaults(&self) -> Vec<LayerSetting> {
        let constant = |member, key, convert: fn(&str) -> Option<String>| {
            self.member_setting(member, key, |value| {
                value.last_name().map_or(Some(HOLE.into()), |name| convert(name))
            })
        };
        let defaults = [
            constant("offsetStrategy", "enable.auto.commit", |name| (name != "AUTO").then(|| "false".into())),
            constant("isolation", "isolation.level", |name| Some(name.to_lowercase())),
            constant("offsetReset", "auto.offset.reset", |name| {
                (name == "EARLIEST").then(|| "earliest".into())
            }),
            self.member_setting("sessionTimeout", "session.timeout.ms", |_| Some(HOLE.into())),
            self.member_setting("heartbeatInterval", "heartbeat.interval.ms", |_| Some(HOLE.into())),
        ];
        defaults.into_iter().flatten().collect()
    }

    /// Builds the producer of a listener with `@SendTo`. Follows `ConsumerState.sendToDestination` in
    /// micronaut-kafka 5.7.0.
    fn forwarding_producer(&self, class: &ClassDef) -> AnnotatedClient {
        let text = |member| self.annotation.argument(member).map(|value| constant_text(self.file, value));
        let ends_with = |member, end: &str| {
            self.annotation
                .argument(member)
                .is_some_and(|value| self.file.source.text(value.span).ends_with(end))
        };

        let is_transactional = ends_with("offsetStrategy", "SEND_TO_TRANSACTION");
        let group = (!is_transactional && !ends_with("uniqueGroupId", "true")).then(|| {
            text("groupId")
                .or_else(|| text("value"))
                .unwrap_or_else(|| "${micronaut.application.name:default}".into())
        });
        let transactional_id = self.member_setting("producerTransactionalId", "transactional.id", |value| {
            Some(constant_text(self.file, value)).filter(|id| is_transactional && !id.is_empty())
        });

        AnnotatedClient {
            role: ClientKind::Producer,
            class: class.name.to_string(),
            file: self.file.source.clone(),
            id: text("producerClientId").or(group).map(|id| id.replace(HOLE, UNKNOWN)),
            defaults: Vec::from_iter(transactional_id),
            overrides: Vec::new(),
            is_open: false,
            caveats: Vec::new(),
        }
    }

    /// Returns the caveats of the annotation on `class`, whose listener methods are `listeners`.
    fn caveats<'f>(
        &self,
        role: ClientKind,
        class: &ClassDef,
        listeners: impl Iterator<Item = &'f Function>,
    ) -> Vec<Caveat> {
        let Self { file, annotation, .. } = self;
        let start = annotation.arguments.first().map(|first| first.value.span.start);
        let start = start.or_else(|| file.occurrences(&annotation.name).last());
        let at = FileSpan { source: file.source.clone(), span: Span::at(start.unwrap_or_default()) };

        if role == ClientKind::Producer {
            if annotation.argument("transactionalId").is_some() {
                return Vec::new();
            }
            return MICRONAUT.for_code("@KafkaClient without transactionalId", None, &at);
        }

        let text = |member| annotation.argument(member).map(|value| file.source.text(value.span));
        let strategy =
            annotation.argument("offsetStrategy").map_or(Some("AUTO"), |value| Some(&**value.last_name()?));

        let mut caveats = Vec::new();
        if text("batch").as_deref() != Some("true") {
            caveats.extend(MICRONAUT.for_code("@KafkaListener.offsetStrategy", strategy, &at));
            let has_strategy =
                text("errorStrategy").is_some_and(|text| text.contains("RE") && !text.contains("NONE"));
            if !has_strategy {
                for caveat in MICRONAUT.for_code("the default errorStrategy", None, &at) {
                    caveats.push(Caveat {
                        remedy: Some("errorStrategy in @KafkaListener".to_owned()),
                        ..caveat
                    });
                }
            }
        }

        let is_blocking = |method: &Function| method.modifiers.annotation(&["Blocking"]).is_some();
        for method in listeners.filter(|method| strategy != Some("DISABLED") && !is_blocking(method)) {
            caveats.extend(listener_caveats(&MICRONAUT, self.module, file, class, method));
        }
        caveats
    }

    fn member_setting(
        &self,
        member: &str,
        key: &str,
        convert: impl Fn(&Expr) -> Option<String>,
    ) -> Option<LayerSetting> {
        let value = self.annotation.argument(member)?;
        annotation_setting(self.module, self.file, key, convert(value)?, value.span)
    }

    fn acks(&self, value: &Expr) -> Option<String> {
        Some(match &*self.file.source.text(value.span) {
            raw if raw.ends_with("DEFAULT") => return None,
            "-1" => "all".into(),
            raw => match raw.rsplit("Acknowledge.").next() {
                Some("NONE") => "0".into(),
                Some("ONE") => "1".into(),
                Some("ALL") => "all".into(),
                _ => constant_text(self.file, value),
            },
        })
    }

    /// Converts `@Property(name = …, value = …)` to a setting. Returns `None` if the name is unknown.
    fn property(&self, element: &Expr) -> Option<LayerSetting> {
        let ExprKind::Call(_, arguments) = &element.kind else { return None };
        let property = Annotation { name: "Property".into(), arguments: arguments.clone() };
        let key = Some(constant_text(self.file, property.argument("name")?)).filter(|key| is_known(key))?;
        annotation_setting(
            self.module,
            self.file,
            &key,
            constant_text(self.file, property.argument("value")?),
            element.span,
        )
    }
}
