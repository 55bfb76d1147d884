//! Hover: a key's type and default, and its effective value in each client and profile that it reaches.

use gen_lsp_types::{Hover, Position, Range};

use super::{clients::DocumentClients, key_info::KeyInfo, markup::Markup, workspace::OpenDocument};
use crate::{
    analysis::report::Secrets,
    base::{
        source::FileSpan,
        version::{Version, VersionSet},
    },
    input::{
        client::{Client, LayeredClient},
        frameworks::spring::PropertyDescription,
    },
    kafka::{HIDDEN, KeyId, is_public_setting, redacted},
    model::{effective::SetBy, resolve::ClientConfig},
    render::{self, effective::ClientOfFile},
};

/// The maximum number of effective values that a hover lists for one key.
const MAX_VALUES: usize = 20;

pub(super) fn hover(document: OpenDocument<'_>, position: Position, markup: Markup) -> Option<Hover> {
    let clients = DocumentClients::load(document)?;
    let mut page = HoverContent {
        document,
        markup,
        definitions: Vec::new(),
        description: None,
        values: Vec::new(),
        notes: Vec::new(),
    };

    let mut range = None;
    let mut all_releases = VersionSet::NONE;
    for (config, releases) in clients.configs() {
        for target in targets_at(document, config.client, position) {
            let secrets = Secrets::of_client(config.client);
            for version in releases.releases.iter() {
                page.add_target(&config, &target, version, &secrets);
            }

            let library = releases
                .releases
                .family()
                .format_with_library(render::format_releases(releases.releases, VersionSet::ALL));
            merge_line(
                &mut page.notes,
                markup.text(&format!("{library} ({})", releases.because)),
                releases.releases,
            );
            all_releases = all_releases.union(releases.releases);
            range = Some(target.range);
        }
    }

    (!page.definitions.is_empty())
        .then(|| Hover { contents: markup.content(page.render(all_releases)).into(), range })
}

/// A setting under the cursor.
struct HoverTarget<'a> {
    /// The key of the client's entry, which may have a prefix such as `producer.`.
    key: &'a str,
    /// The key as it is spelled in the file.
    raw_key: &'a str,
    range: Range,
}

/// Returns the client's settings at `position`, including those that a higher layer overrides.
fn targets_at<'a>(
    document: OpenDocument<'_>,
    client: &'a Client,
    position: Position,
) -> Vec<HoverTarget<'a>> {
    let mut locations: Vec<(&str, &str, FileSpan)> =
        client.entries().map(|entry| (entry.key, entry.raw_key(), entry.into())).collect();
    for setting in client.layered().into_iter().flat_map(LayeredClient::settings) {
        if let Some(at) = setting.location() {
            let anchors = at.via.iter().cloned().chain([at.entry().into()]);
            locations.extend(anchors.map(|anchor| (&*setting.key, &*at.raw_key, anchor)));
        }
    }

    let in_document = locations.into_iter().filter(|(.., anchor)| document.is_same_file(&anchor.source));
    let targets = in_document.map(|(key, raw_key, at)| HoverTarget {
        key,
        raw_key,
        range: document.range(&at.source, at.span),
    });
    let mut targets: Vec<_> =
        targets.filter(|HoverTarget { range, .. }| (range.start..=range.end).contains(&position)).collect();
    targets.dedup_by_key(|target| target.key);
    targets
}

/// Distinct lines of markup, each with the releases to which it applies.
type Lines = Vec<(String, VersionSet)>;

fn merge_line(lines: &mut Lines, line: String, releases: VersionSet) {
    match lines.iter_mut().find(|(listed, _)| *listed == line) {
        Some((_, listed_releases)) => *listed_releases = listed_releases.union(releases),
        None => lines.push((line, releases)),
    }
}

struct HoverContent<'a> {
    document: OpenDocument<'a>,
    markup: Markup,
    definitions: Lines,
    description: Option<&'static str>,
    values: Lines,
    notes: Lines,
}

/// The effective value in one client, as plain text.
struct HoverValue {
    info: KeyInfo,
    client: String,
    value: Option<String>,
    origin: String,
}

impl HoverContent<'_> {
    fn add_target(
        &mut self,
        config: &ClientConfig<'_>,
        target: &HoverTarget<'_>,
        version: Version,
        secrets: &Secrets,
    ) {
        let markup = self.markup;
        let release = VersionSet::one(version);
        let mut resolved = Vec::from_iter(resolve_framework_key(config, target, version));
        if resolved.is_empty() {
            let clients = ClientOfFile::resolve(config, release, None);
            resolved.extend(clients.iter().filter_map(|client| resolve_client_key(client, target.key)));
        }

        let is_passed_through = |property: &PropertyDescription| {
            property.key.as_ref().is_some_and(|key| target.raw_key.contains(key))
        };
        if let Some(property) = PropertyDescription::named(target.raw_key)
            && !is_passed_through(&property)
        {
            let line = format!(
                "{}: {}, read by Spring",
                markup.code(&secrets.scrub(target.raw_key)),
                property.value
            );
            merge_line(&mut self.definitions, line, release);
        }

        let source = config.client.source();
        let file = if self.document.is_same_file(source) {
            String::new()
        } else {
            format!(" in {}", source.file_name())
        };
        let label =
            if config.client.declared().is_some() { config.client.title() } else { config.client.label() };
        let label = label.map_or_default(|label| format!(" ({label})"));

        for HoverValue { info, client, value, origin } in resolved {
            let definition = format!("{}: {}", markup.code(info.name), markup.text(&info.summary()));
            merge_line(&mut self.definitions, definition, release);
            self.description = self.description.or(info.description());
            let [client, origin] =
                [format!("{client}{file}{label}"), origin].map(|text| markup.text(&secrets.scrub(&text)));
            let value = value.map_or("unknown".into(), |value| markup.code(&secrets.scrub(&value)));
            merge_line(&mut self.values, format!("- {client}: {value} ({origin})"), release);
        }
    }

    fn render(&self, all_releases: VersionSet) -> String {
        let qualify = |(line, releases): &(String, VersionSet)| {
            if *releases == all_releases {
                line.clone()
            } else {
                format!("{line} (on {})", render::format_releases(*releases, all_releases))
            }
        };

        let mut values: Vec<String> = self.values.iter().take(MAX_VALUES).map(qualify).collect();
        if self.values.len() > MAX_VALUES {
            values.push(format!(
                "- and {} more: see {}",
                self.values.len() - MAX_VALUES,
                self.markup.code("ackward effective")
            ));
        }

        let mut paragraphs: Vec<String> = self.definitions.iter().map(qualify).collect();
        paragraphs.extend(self.description.map(|text| self.markup.text(text)));
        if !values.is_empty() {
            paragraphs.push(format!("Effective value:\n{}", values.join("\n")));
        }
        paragraphs.extend(self.notes.iter().map(|(note, _)| note.clone()));
        paragraphs.join("\n\n")
    }
}

/// Resolves the hovered key as a Streams, Connect or MirrorMaker 2 setting. Returns `None` for client keys.
fn resolve_framework_key(
    config: &ClientConfig<'_>,
    target: &HoverTarget<'_>,
    version: Version,
) -> Option<HoverValue> {
    let entry = config.client.last(target.key)?;
    let name = config.settings.explicit.iter().find(|setting| setting.by == SetBy::Entry(entry.index))?.key;
    let info = KeyInfo::framework_keys(config, version)
        .find(|info| info.name == name && KeyId::named(name).is_none())?;

    let show =
        |value| if is_public_setting(name, value) { redacted(name, value).into() } else { HIDDEN.into() };
    let is_invalid = entry.known_value().is_some_and(|value| !info.accepts(value));
    Some(HoverValue {
        info,
        client: config.role.to_string(),
        value: if is_invalid { None } else { entry.known_value().map(show) },
        origin: entry.describe() + if is_invalid { ": invalid" } else { "" },
    })
}

/// Resolves the client setting that `key` sets, or would set if nothing overrode it.
fn resolve_client_key(client: &ClientOfFile<'_>, key: &str) -> Option<HoverValue> {
    let effective = &client.runs.first()?.effective;
    let has_key = |entry: usize| client.configured.entry(entry).key == key;
    let settings = || effective.settings.iter();
    let setting = settings()
        .find(|setting| matches!(setting.by, Some(SetBy::Entry(entry)) if has_key(entry)))
        .or_else(|| {
            let is_ignored = client.ignored.iter().any(|ignored| has_key(ignored.entry));
            let matches = |name| key == name || (is_ignored && key.ends_with(name));
            let named = settings().filter(|setting| matches(setting.definition.key.name()));
            named.max_by_key(|setting| setting.definition.key.name().len())
        })?;

    let (value, origin) = client.describe_setting(effective, setting);
    Some(HoverValue {
        info: KeyInfo::for_client_key(setting.definition, effective.version),
        client: client.name(),
        value,
        origin,
    })
}
