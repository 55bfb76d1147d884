//! Adds usage information from the rest of the build to the client of a Go library.

use std::path::Path;

use memchr::memmem;

use crate::{
    input::{
        client::{ClientLayer, Explicit, LayerSetting, LayerValue, LayeredClient},
        code::{
            ir::simple_name,
            module::Module,
            site::CodeClient,
            source_file::SourceFile,
            target::{Configuration, TypedLibrary},
        },
    },
    kafka::{self, KeyId, Role, family::Trait},
};

/// Method calls that show that a combined producer/consumer client is used as a producer.
const PRODUCING: [&str; 3] = [".Produce(", ".ProduceSync(", ".TryProduce("];
/// Code snippets that create a consumer.
const CONSUMING: [&str; 3] = ["kafka.NewReader(", ".NewConsumerGroup", "kgo.NewClient("];

/// Adds usage information to a client, and returns a copy for each role in which it is used.
pub(super) fn clients_by_role(
    mut client: LayeredClient,
    code: &CodeClient,
    library: &TypedLibrary,
    module: &Module<'_>,
) -> Vec<LayeredClient> {
    let constructor = code.target.paths.first().map_or("", |path| simple_name(path));
    let mut facts =
        vec![LayerSetting::from_framework("constructor", constructor.into(), "the code calls it")];
    if code.target.role == Role::Consumer && !library.calls.is_empty() {
        let patterns = library.calls.iter().flat_map(|group| find_used_call_patterns(group, module));
        let names: Vec<&str> = patterns.map(|text| text.trim_matches(['.', '('])).collect();
        facts.push(LayerSetting::from_framework(
            "calls",
            names.join(", ").as_str().into(),
            "found in the code",
        ));
    }

    if code.target.role == Role::Producer && has_struct_client(library, module, code) {
        let fields = library.keys().filter(|key| is_role_specific(*key, kafka::ClientType::Producer));
        for key in fields.filter(|key| may_be_assigned_elsewhere(key.name(), code, module)) {
            facts.push(LayerSetting {
                explicit: Explicit::Conditional,
                ..LayerSetting::from_framework(key.name(), LayerValue::Unknown, "other code may assign it")
            });
        }
    }
    client.layers.push(ClientLayer::new(facts));

    if code.target.role != Role::Shared {
        return vec![client];
    }
    let has_option = |role| {
        let mut keys = code.writes().filter_map(|write| KeyId::named_in(library.family, &write.key));
        client.is_open() || keys.any(|key| is_role_specific(key, role))
    };
    let consumes = has_option(kafka::ClientType::Consumer);
    let produces =
        !consumes || has_option(kafka::ClientType::Producer) || may_be_used_to_produce(code, module);
    let roles = [produces.then_some(Role::Producer), consumes.then_some(Role::Consumer)];
    roles.into_iter().flatten().map(|role| LayeredClient { role: Some(role), ..client.clone() }).collect()
}

/// Whether code that may have access to a franz-go client produces records.
///
/// A file that creates a client of its own is taken to use that one, unless it accepts a client as a parameter
/// or one of the two files refers to a declaration of the other.
fn may_be_used_to_produce(code: &CodeClient, module: &Module<'_>) -> bool {
    let refers_to = |user: &SourceFile, other: &SourceFile| {
        other.unit().is_none_or(|unit| unit.declared_names().any(|name| user.has_word(name)))
    };
    let has_access = |file: &SourceFile| {
        !file.source.contains_any(&["kgo.NewClient("])
            || file.source.contains_any(&[" *kgo.Client,", " *kgo.Client)"])
            || module.file(&code.site.source).is_none_or(|creator| {
                creator.path == file.path || refers_to(file, creator) || refers_to(creator, file)
            })
    };
    let mut files = module.sources.iter().chain(module.build().files_in_kafka_modules(module.files));
    files.any(|file| is_go_code(file) && file.source.contains_any(&PRODUCING) && has_access(file))
}

fn is_role_specific(key: KeyId, client: kafka::ClientType) -> bool {
    !key.has_trait(Trait::AnyRole)
        && key.definitions(client).iter().all(|definition| definition.client == client)
}

/// Whether the library's producer is a struct with exported fields.
fn has_struct_client(library: &TypedLibrary, module: &Module<'_>, code: &CodeClient) -> bool {
    let targets = module.unit_of(&code.site.source).map_or(&[][..], |unit| unit.dialect.targets);
    targets.iter().any(|target| {
        target.configuration == Configuration::Literal && target.library == library.family.name()
    })
}

fn is_go_code(file: &SourceFile) -> bool {
    !file.is_test && file.front_end.dialect.name == "go"
}

/// Returns the call patterns from `group` that the Go code uses. Searches the client's package and the
/// packages that create no consumer of their own first, and falls back to the whole build.
fn find_used_call_patterns(group: &[&'static str], module: &Module<'_>) -> Vec<&'static str> {
    let has = |file: &SourceFile, text: &str| {
        let bytes = file.source.bytes();
        // These methods take arguments, unlike the `ReadMessage()` of a WebSocket.
        memmem::find_iter(bytes, text)
            .any(|at| !text.ends_with('(') || bytes.get(at + text.len()) != Some(&b')'))
    };
    let found_in = |files: &[&SourceFile]| {
        group.iter().copied().filter(|text| files.iter().any(|file| has(file, text))).collect::<Vec<_>>()
    };

    let build: Vec<&SourceFile> =
        module.build().files_in_kafka_modules(module.files).filter(|file| is_go_code(file)).collect();
    let package = |file: &SourceFile| file.path.parent().map(Path::to_owned);
    let owners = build.iter().filter(|file| CONSUMING.iter().any(|text| has(file, text)));
    let owners: Vec<_> = owners.map(|file| package(file)).collect();
    let others = build.iter().copied().filter(|file| !owners.contains(&package(file)));

    let preferred: Vec<_> = module.sources.iter().filter(|file| is_go_code(file)).chain(others).collect();
    let patterns = found_in(&preferred);
    if patterns.is_empty() { found_in(&build) } else { patterns }
}

/// Whether any Go code in the build may assign `field` in a way that the client's known settings do not
/// reflect.
fn may_be_assigned_elsewhere(field: &str, code: &CodeClient, module: &Module<'_>) -> bool {
    let is_set = code.writes().any(|write| *write.key == *field);
    let has_assignment = |file: &SourceFile| {
        let text = file.source.bytes();
        let name = file.source.name();
        file.occurrences(field).any(|at| {
            let line = text[..at].rsplit(|byte| b"\n(, \t".contains(byte)).next().unwrap_or_default();
            let is_write = line.starts_with(b"&")
                || text[at + field.len()..].starts_with(b".Unmarshal")
                || matches!(text[at + field.len()..].trim_ascii_start(), [b'=', next, ..] if *next != b'=');
            if !is_write || !line.ends_with(b".") {
                return false;
            }
            if code.inputs.iter().any(|input| input.source.name() == name && input.span.contains(at)) {
                return !is_set;
            }
            // A function that creates another client assigns the fields of that one.
            let start = memmem::rfind(&text[..at], b"\nfunc ").unwrap_or(0);
            let is_own = code.site.source.name() == name && (start..at).contains(&code.site.span.start);
            let creates = |word: &&str| memmem::find(&text[start..at], word.as_bytes()).is_some();
            is_own || ![".Writer{", ".NewWriter(", ".WriterConfig{", ".NewConfig("].iter().any(creates)
        })
    };
    module.build().files_in_kafka_modules(module.files).filter(|file| is_go_code(file)).any(has_assignment)
}
