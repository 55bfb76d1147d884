//! Reads the Kafka clients in a HOCON file: the `kafka-clients` objects of Alpakka and Pekko, and other
//! objects that hold client keys.

use std::{collections::HashSet, path::Path};

use memchr::memmem;

use crate::{
    base::{sort::group_by_key, source::Source, stage::is_stage, version::VersionSet},
    input::{
        assembly::Files,
        client::{ClientLayer, Inference, LayerSetting, LayeredClient, OverlaidValue},
        deployments::container::{Contents, Deployment, Part, has_unit, infer_client_kind},
        document::{ClientKind, FrameworkDefault, FrameworkSetting, Gap, GapKind, Host, Syntax},
        syntax::{
            hocon::{
                find_includers, has_hocon_extension,
                include::{ExpandedHocon, find_reference_conf, may_have_includes, parse_file},
                resolve::HoconConfig,
            },
            variables::EnvVar,
        },
    },
    kafka::{ClientType, DeliveryUse, KeyId},
};

/// The name of the object whose entire contents Alpakka and Pekko pass to the client.
const CLIENTS: &str = "kafka-clients.";

const INHERITS: &str = "it inherits from another HOCON file";

/// Reads the clients in a HOCON file. Returns `None` if the file has another syntax, or contains none.
pub(crate) fn read(source: &Source, files: &Files) -> Option<Deployment> {
    let name = source.file_name().to_ascii_lowercase();
    let path = files.path(source);
    let (stem, extension) = name.rsplit_once('.')?;
    let mentions = |word: &str| memmem::find(source.bytes(), word.as_bytes()).is_some();

    let is_included = !find_includers(&path, files).is_empty();
    let has_other_files =
        is_included || may_have_includes(source) || find_reference_conf(&path, files).is_some();
    if !(has_other_files || ["afka", "bootstrap"].into_iter().any(mentions)) {
        return None;
    }

    let is_alpakka = mentions("kafka-clients") && ["akka", "pekko"].into_iter().any(mentions);
    let has_hocon_name = extension == "hocon" || matches!(stem, "application" | "reference");
    let file = match parse_file(source) {
        Ok(file) => file,
        Err(gap) => {
            let is_reported = is_alpakka || (has_hocon_name && gap.kind == GapKind::LIMIT);
            return is_reported.then(|| Deployment::unchecked(source, gap));
        }
    };

    // Outside a JVM project, a flat `.conf` is more often read by kcat or a Kafka tool, which keep the quotes.
    let is_quoted_resource = path.ancestors().any(|directory| directory.ends_with("resources"))
        && file
            .assignments
            .iter()
            .any(|assignment| source.bytes().get(assignment.value_span.end) == Some(&b'"'));
    if !(file.is_unambiguous || is_alpakka || has_hocon_name || is_included || is_quoted_resource) {
        return None;
    }

    let expanded = ExpandedHocon::new(file.assignments, &path, files);
    let config = HoconConfig::new(&expanded.assignments);
    let mut parts: Vec<Part<'_>> =
        client_prefixes(&config).map(|prefix| read_client(&config, prefix, &expanded)).collect();

    let has_custom_map = parts.iter().any(|part| part.inference.is_some());
    let has_defaults = stem.contains("default");
    let overlaid = if has_custom_map && !has_hocon_name {
        overlaid_values(&path, &config, has_defaults, files)
    } else {
        Vec::new()
    };
    if has_defaults || !overlaid.is_empty() {
        for part in parts.iter_mut().filter(|part| part.inference.is_some()) {
            part.inference = Some(Inference::DefaultsFile);
        }
    }

    let mut gaps: Vec<Gap> = expanded.gaps.iter().cloned().chain(config.exceeded_limit()).collect();
    let mut whole = Part::default();
    // An application loads `application.conf` by default, even if `prod.conf` includes it.
    if is_included && !expanded.is_circular && stem != "application" {
        parts = parts.into_iter().map(Part::mark_checked_elsewhere).collect();
        gaps.clear();
        for assignment in expanded
            .assignments
            .iter()
            .filter(|assignment| assignment.file.is_none() && KeyId::named(&assignment.key).is_some())
        {
            whole.set_variable(&EnvVar::new(
                &assignment.key,
                assignment.key_span,
                Some(&source.text(assignment.value_span)),
                assignment.value_span,
            ));
        }
    } else if parts.is_empty() {
        return None;
    }

    let mut deployment =
        Contents { parts, whole, comments: file.comments }.assemble_read_only(source, Syntax::Json);
    add_unresolved_include_layer(&mut deployment.clients, &expanded, source);
    for client in &mut deployment.clients {
        client.overlaid.clone_from(&overlaid);
    }
    Some(deployment.with_gaps(gaps))
}

/// Returns the delivery settings that the overlays in the same directory give to the clients of `path`.
///
/// An overlay replaces a delivery setting of `path` and has no client of its own, so it only has an effect if code
/// stacks it on top. A file that is named after a stage does not count, because it leaves the other stages unchanged.
fn overlaid_values(
    path: &Path,
    config: &HoconConfig<'_>,
    has_defaults: bool,
    files: &Files,
) -> Vec<OverlaidValue> {
    let mut overlaid = Vec::new();
    for entry in files.list(path.parent().unwrap_or(path)).iter() {
        let is_candidate = has_hocon_extension(&entry.path)
            && entry.path != path
            && !entry
                .name()
                .split(['.', '-', '_'])
                .any(|word| is_stage(word) || word == "reference" || word.starts_with("default"));
        if !is_candidate {
            continue;
        }

        let Some(source) = files.scan(&entry.path).ok().filter(|source| !may_have_includes(source)) else {
            continue;
        };
        let Ok(file) = parse_file(&source) else { continue };
        let replaced = file.assignments.iter().filter_map(|assignment| {
            let key = DeliveryUse::Decisive.keys().find(|key| assignment.path.ends_with(key))?;
            // Above a file of defaults, an overlay may also add a key.
            let mut own = config.children(assignment.path.strip_suffix(key)?);
            let (_, own) =
                own.find(|(name, _)| *name == key || (has_defaults && KeyId::named(name).is_some()))?;
            let value = source.text(assignment.value_span).trim_matches('"').to_owned();
            Some(OverlaidValue { beside: own.last()?.value_span, key, value })
        });
        let replaced: Vec<_> = replaced.collect();
        // Above a file of defaults, only an address makes an object a client of its own.
        let has_own_client = || {
            if has_defaults {
                file.assignments.iter().any(|assignment| assignment.path.ends_with("bootstrap.servers"))
            } else {
                client_prefixes(&HoconConfig::new(&file.assignments)).next().is_some()
            }
        };
        if !replaced.is_empty() && !has_own_client() {
            overlaid.extend(replaced);
        }
    }
    overlaid
}

/// Marks the settings before the last unresolved include as possibly overridden, by moving the later settings
/// into a new open layer.
fn add_unresolved_include_layer(clients: &mut [LayeredClient], expanded: &ExpandedHocon, source: &Source) {
    if expanded.overridable_count == 0 {
        return;
    }
    let earlier = expanded.assignments[..expanded.overridable_count].iter();
    let earlier: HashSet<_> = earlier
        .map(|assignment| (assignment.file.as_ref().unwrap_or(source).name(), assignment.key_span))
        .collect();
    let is_later = |setting: &mut LayerSetting| {
        setting.location().is_some_and(|at| !earlier.contains(&(at.source().name(), at.entry().key_span)))
    };
    for client in clients {
        let settings =
            client.layers.iter_mut().flat_map(|layer| layer.settings.extract_if(.., is_later)).collect();
        client.layers.push(ClientLayer { settings, ..ClientLayer::open(INHERITS) });
    }
}

/// The paths of the objects that configure a client, each with its trailing dot.
fn client_prefixes<'c>(config: &'c HoconConfig<'_>) -> impl Iterator<Item = &'c str> {
    let mut keys = Vec::new();
    for (path, _) in config.children("") {
        let mut starts = [0].into_iter().chain(path.match_indices('.').map(|(dot, _)| dot + 1));
        let start = path.find(CLIENTS).map(|at| at + CLIENTS.len());
        if let Some(start) =
            start.or_else(|| starts.find(|start| resolve_key(&path[..*start], &path[*start..]).is_some()))
        {
            keys.push(path.split_at(start));
        }
    }
    let mut sections = group_by_key(keys);
    sections.retain(|(prefix, keys)| is_client(prefix, keys));
    // The nested sections of a job's source or sink configure one client. The innermost has Kafka's own keys.
    let is_outer = |prefix: &str| {
        job_role(prefix).is_some()
            && sections.iter().any(|(other, _)| *other != prefix && other.starts_with(prefix))
    };
    let decides = |keys: &[&str]| keys.iter().any(|key| DeliveryUse::Guarantee.includes(key));
    let clients = sections.iter().filter(|(prefix, keys)| !is_outer(prefix) || decides(keys));
    let prefixes: Vec<_> = clients.map(|(prefix, _)| *prefix).collect();
    prefixes.into_iter()
}

/// Returns the role of a section in the job of a tool such as SeaTunnel.
fn job_role(prefix: &str) -> Option<ClientKind> {
    [("sink.", ClientKind::Producer), ("source.", ClientKind::Consumer)]
        .into_iter()
        .find_map(|(start, role)| prefix.starts_with(start).then_some(role))
}

/// Resolves a name in the object at `prefix` to a client key. An application-defined Kafka block may use
/// hyphens for dots.
fn resolve_key(prefix: &str, name: &str) -> Option<KeyId> {
    let is_custom_block = || {
        (prefix.ends_with("producer.") || prefix.ends_with("consumer."))
            && prefix.contains("afka")
            && !["akka.kafka.", "pekko.kafka."].iter().any(|library| prefix.starts_with(library))
    };
    KeyId::named(name).or_else(|| KeyId::named(&is_custom_block().then(|| name.replace('-', "."))?))
}

/// Whether an object configures a client. One Kafka key is not enough, because other software has `ssl.*`
/// keys and topics have `compression.type`.
fn is_client(prefix: &str, keys: &[&str]) -> bool {
    let is_specific = |key: &&str| key.contains(['.', '-']) && !key.starts_with("ssl");
    let is_named = ["afka", "producer", "consumer"].iter().any(|word| prefix.contains(word));
    let has_client_keys = || keys.len() > 1 && keys.iter().any(is_specific);
    prefix.ends_with(CLIENTS) || keys.contains(&"bootstrap.servers") || (is_named && has_client_keys())
}

fn read_client<'a>(config: &HoconConfig<'_>, prefix: &str, expanded: &ExpandedHocon) -> Part<'a> {
    let is_passed_whole = prefix.ends_with(CLIENTS);
    let is_setting = |key: &str| is_passed_whole || resolve_key(prefix, key).is_some();
    let client_key = |name| resolve_key(prefix, name).map_or(name, |key| key.name());
    let ancestors = config.ancestors(prefix);

    let mut names = [prefix].into_iter().chain(ancestors.iter().copied());
    let reader = if is_passed_whole { names.find_map(role_in_path) } else { None };
    let reader = reader.or(job_role(prefix).map(|side| role_in_path(prefix).unwrap_or(side)));
    let reader = reader.unwrap_or_else(|| {
        let keys: Vec<&str> = config.children(prefix).map(|(key, _)| client_key(key)).collect();
        infer_role(prefix, &keys)
    });

    // A job may have two sinks of one name, which HOCON itself would merge.
    let is_repeated = job_role(prefix)
        .and(prefix.split_inclusive('.').next())
        .is_some_and(|side| config.children(side).any(|(_, assignments)| assignments.len() > 1));

    let mut settings = Vec::new();
    for (key, assignments) in
        config.children(prefix).filter(|(key, _)| reader == ClientKind::Streams || is_setting(key))
    {
        let Some((assignment, value)) = config.value(assignments) else { continue };
        let value = value.filter(|value| !is_repeated && (is_passed_whole || !has_unit(value)));
        let raw_key = if assignment.key.ends_with(key) { &assignment.key } else { key };
        settings.push(EnvVar {
            key: client_key(key).to_owned(),
            file: assignment.file.clone().map(|file| (file, Syntax::Json)),
            ..EnvVar::new(raw_key, assignment.key_span, value.as_deref(), assignment.value_span)
        });
    }

    let mut part = Part::new(Host::Hocon, Some(reader))
        .with_external_settings()
        .with_name(prefix.trim_end_matches('.'))
        .with_settings(settings, &expanded.included);
    part.inference = (!is_passed_whole).then_some(Inference::CustomMap);
    if is_passed_whole && reader == ClientKind::Consumer {
        part.add_default(FrameworkSetting::new(
            "enable.auto.commit",
            "false",
            FrameworkDefault::Alpakka,
            VersionSet::ALL,
        ));
    }

    let is_external = |path: &&str| {
        !path.starts_with("akka.kafka.")
            && !path.starts_with("pekko.kafka.")
            && config.children(path).next().is_none()
    };
    if !expanded.gaps.is_empty() || ancestors.iter().any(is_external) {
        part.with_unseen_settings(INHERITS)
    } else if job_role(prefix).is_some() {
        part.with_unseen_settings("the tool that runs the job adds settings")
    } else {
        part
    }
}

/// Infers the role of an application-defined object from its keys or, if both roles know them, from its own
/// name.
fn infer_role(prefix: &str, keys: &[&str]) -> ClientKind {
    let name = prefix.rsplit('.').nth(1).unwrap_or_default().to_ascii_lowercase();
    let suits = |client| keys.iter().filter_map(|key| KeyId::named(key)).all(|key| key.is_known_to(client));
    match (infer_client_kind(keys.iter().copied()), name.contains("producer"), name.contains("consumer")) {
        (ClientKind::Clients, true, false) if suits(ClientType::Producer) => ClientKind::Producer,
        (ClientKind::Clients, false, true) if suits(ClientType::Consumer) => ClientKind::Consumer,
        (kind, ..) => kind,
    }
}

/// Infers the role from the last `producer` or `consumer` in a path such as `akka.kafka.producer` or
/// `orders-consumer`.
fn role_in_path(path: &str) -> Option<ClientKind> {
    let roles = [("producer", ClientKind::Producer), ("consumer", ClientKind::Consumer)];
    roles.into_iter().filter_map(|(word, role)| Some((path.rfind(word)?, role))).max().map(|(_, role)| role)
}
