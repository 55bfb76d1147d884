//! Moves findings, rows and gaps from rendered text to the files of the project.

use std::path::{Path, PathBuf};

use crate::{
    analysis::{
        finding::{ClientId, FileId, Finding},
        report::{NotChecked, Secrets},
        rows::{ListedClient, ListedGuarantee},
        suppress::silence,
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::{FileSpan, Span, escaped},
    },
    engine::{
        load::{
            inventory::Inventory,
            loaded::{Interest, LoadedFile},
            skipped::file_gaps,
        },
        request::rendering::renders::RenderedFile,
    },
    input::{
        client::{Client, ClientEntry},
        document::{Gap, describe_environments},
        overlays::Tool,
    },
    kafka::{HIDDEN, is_public_setting, redacted},
};

/// Text by which an overlay may change a setting without naming it.
const INDIRECT_CHANGES: [&str; 5] = ["/env", "/config", "/data", "$patch", "replacements:"];

/// The maximum number of characters of a rendered value in a message.
const MAX_QUOTED_LENGTH: usize = 80;

/// A setting in rendered text.
struct RenderedSetting<'a> {
    file: &'a RenderedFile,
    entry: ClientEntry<'a>,
}

impl<'a> RenderedSetting<'a> {
    /// Finds the setting at a place in a rendered file. Prefers the entry that `client` receives, and falls back to
    /// the file's own entry.
    fn at(at: &FileSpan, client: &'a Client, inventory: &'a Inventory) -> Option<Self> {
        let file = inventory.renders.file(&at.source)?;
        let received = client
            .entries()
            .find(|entry| at.is_in(entry.source()) && entry.location().span.contains(at.span.start));
        let in_file = || inventory.named(at.source.name())?.parsed.whole().entry_at(at);
        Some(Self { file, entry: received.or_else(in_file)? })
    }

    fn is_public(&self) -> bool {
        let (key, value) = (self.entry.key, self.entry.marked_value());
        is_public_setting(key, value) && redacted(key, value) == value
    }

    /// Returns the place in the project that decides the part of the setting at `span`: its key or its value.
    fn deciding_line(&self, span: Span, inventory: &Inventory) -> Option<(FileId, Span)> {
        let key = self.entry.key_location().span;
        let (path, span) = if key.cover(span) == key {
            self.find_key(|_| true)?
        } else {
            self.file.deciding_line(self.entry.value_location().span)?
        };
        Some((file_id(&path, inventory)?, span))
    }

    fn find_key(&self, is_searched: impl Fn(&Path) -> bool) -> Option<(PathBuf, Span)> {
        let key = self.file.source.text(self.entry.key_location().span);
        find_key(self.file, &key, is_searched)
    }

    fn quote(&self) -> String {
        let value = if self.is_public() { self.entry.marked_value() } else { HIDDEN };
        let value = if value.chars().count() > MAX_QUOTED_LENGTH { "…" } else { value };
        escaped(&format!("{}={value}", self.entry.raw_key())).into()
    }
}

/// Finds a key in the selected inputs of a rendered file, if it occurs only once there.
fn find_key(file: &RenderedFile, key: &str, is_searched: impl Fn(&Path) -> bool) -> Option<(PathBuf, Span)> {
    let key = key.trim_matches(['"', '\'']);
    let is_in_name = |c: char| c.is_alphanumeric() || "._-".contains(c);

    let mut places = Vec::new();
    for (path, text) in file.render.texts().filter(|(path, _)| is_searched(path)) {
        let spans = text.match_indices(key).map(|(start, _)| Span::new(start, start + key.len()));
        let words = spans.filter(|span| {
            let before = text[..span.start].rsplit('\n').next().unwrap_or_default();
            !before.contains('#')
                && !before.ends_with(is_in_name)
                && !text[span.end..].starts_with(is_in_name)
        });
        places.extend(words.take(2).map(|span| (path.clone(), span)));
    }
    if places.len() == 1 { places.pop() } else { None }
}

/// Returns the place in the project of a reported setting that reaches no client, such as one that Strimzi drops.
fn place_of_dropped(finding: &Finding, file: &RenderedFile, inventory: &Inventory) -> Option<(FileId, Span)> {
    let span = finding.span()?;
    let text = file.source.text(span);
    let (key, value) = text.split_once([':', '=']).unwrap_or((&text, ""));
    if !finding.keys.iter().any(|reported| reported == key.trim_matches(['"', '\'', ' '])) {
        return None;
    }

    let value = Span::new(span.end - value.trim_start().len(), span.end);
    let (path, span) = find_key(file, key, |_| true).or_else(|| file.deciding_line(value))?;
    Some((file_id(&path, inventory)?, span))
}

fn file_id(path: &Path, inventory: &Inventory) -> Option<FileId> {
    let index = *inventory.render_inputs.get(path)?;
    (inventory.files[index].interest != Interest::Excluded).then_some(index)
}

/// Extends the place of a value over the operation and path of a one-line JSON patch.
fn with_patch_target((file, value): (FileId, Span), inventory: &Inventory) -> (FileId, Span) {
    let source = inventory.files[file].parsed.source();
    let start = Span::new(source.whole_line(value.start).start, value.start);
    let text = source.text(start).replace(['"', '\'', ' '], "");
    let is_patch = text.starts_with("-{op:") && text.ends_with("value:") && text.matches(':').count() == 3;
    (file, if is_patch { start.cover(value) } else { value })
}

/// Returns the display path of the chart or kustomization of a rendered file.
pub(crate) fn manifest_name(file: &RenderedFile, inventory: &Inventory) -> String {
    let loaded = file_id(file.manifest(), inventory).map(|id| inventory.files[id].name().to_owned());
    loaded.unwrap_or_else(|| inventory.cache.name(file.manifest()))
}

/// Moves a finding and its related locations out of rendered text. Returns the places whose text may be shown.
pub(crate) fn move_finding(
    finding: &mut Finding,
    client: ClientId,
    inventory: &Inventory,
) -> Vec<(FileId, Span)> {
    let part = client.client(&inventory.files);
    let parsed_of = |id: FileId| &*inventory.files[id].parsed;
    let is_rendered = |id: FileId| inventory.renders.file(parsed_of(id).source()).is_some();
    let first = parsed_of(finding.file);

    let mut public = Vec::new();
    let mut locate = |setting: &RenderedSetting<'_>, span| {
        let place = setting.deciding_line(span, inventory)?;
        if setting.is_public() {
            public.push(with_patch_target(place, inventory));
        }
        Some(place)
    };

    // Move the related locations, and drop those that remain in rendered text.
    finding.related.retain_mut(|related| {
        let setting = RenderedSetting::at(&related.at, part, inventory);
        if let Some((file, span)) = setting.and_then(|setting| locate(&setting, related.at.span)) {
            related.file = file;
            related.at = parsed_of(file).source().at(span);
        }
        !is_rendered(related.file)
    });

    let environment = inventory.renders.of_client(part).or_else(|| inventory.renders.file(first.source()));
    finding.fix.take_if(|fix| environment.is_some() || fix.edits.iter().any(|edit| is_rendered(edit.file)));

    // Move the finding itself, and collect the other places at which a comment may suppress it.
    let mut comment_places = Vec::from_iter(environment.map(|file| (file.manifest().to_owned(), None)));
    if let Some(file) = inventory.renders.file(first.source()) {
        let setting = finding.at.as_ref().and_then(|at| RenderedSetting::at(at, part, inventory));
        let setting = setting.filter(|RenderedSetting { entry, .. }| {
            finding.keys.iter().any(|key| key == entry.raw_key() || key == entry.key)
        });
        let place = match (&setting, finding.span()) {
            (Some(setting), Some(span)) => locate(setting, span),
            _ => place_of_dropped(finding, file, inventory),
        };

        if let Some((id, span)) = place {
            finding.file = id;
            finding.at = Some(parsed_of(id).source().at(span));
            // The label of such a requirement says that the key is not set.
            if finding.shortfall.as_ref().is_some_and(|facts| !facts.is_set) {
                finding.label = None;
                finding.lacks_first_key = false;
            }
        } else {
            move_to_manifest(finding, file, setting.as_ref(), inventory);
        }

        // A suppression comment in a base does not apply to a value that an overlay sets.
        let is_at_base = || finding.at.is_none() && file_id(&file.base, inventory) == Some(finding.file);
        if (file.render.unit.tool == Tool::Helm || is_at_base())
            && let Some(origin) = &file.origin
        {
            let key = setting.and_then(|setting| setting.find_key(|path| path == origin));
            comment_places.push((origin.clone(), key.map(|(_, span)| span)));
        }
    }

    let secrets = environment.map(|_| [Secrets::of(first), Secrets::of_client(part)]);
    reword(finding, |text| {
        let text = inventory.renders.reword(text, part);
        secrets.iter().flatten().fold(text, |text, secrets| secrets.scrub(&text).into_owned())
    });
    move_to_suppression(finding, comment_places, inventory);
    public
}

/// Points a finding at its chart or overlay. If the overlay does not change the finding's keys, points it at the base
/// instead.
fn move_to_manifest(
    finding: &mut Finding,
    file: &RenderedFile,
    setting: Option<&RenderedSetting<'_>>,
    inventory: &Inventory,
) {
    let is_inherited = file.base != file.manifest() && {
        let mut overlay =
            file.render.texts().filter(|(path, _)| path.starts_with(file.render.unit.directory()));
        let words = || finding.keys.iter().map(String::as_str).chain(INDIRECT_CHANGES);
        !overlay.any(|(_, text)| words().any(|word| text.contains(word)))
    };
    let base = if is_inherited { file_id(&file.base, inventory) } else { None };
    finding.file = base.or_else(|| file_id(file.manifest(), inventory)).unwrap_or(finding.file);
    finding.at = None;

    if file.render.output.is_ok() {
        let text = setting.map_or_default(|setting| format!("`{}` ", setting.quote()));
        finding.message.remark(format!("{text}in {}", file.title()));
    }
}

/// Moves a finding to the first of `places` at which a comment suppresses it.
fn move_to_suppression(finding: &mut Finding, places: Vec<(PathBuf, Option<Span>)>, inventory: &Inventory) {
    let places = places.into_iter().filter_map(|(path, span)| Some((file_id(&path, inventory)?, span)));
    let suppressed = places.filter(|(file, _)| *file != finding.file).find_map(|(file, span)| {
        let document = inventory.files[file].parsed.document();
        let moved =
            vec![Finding { file, at: span.map(|span| document.source().at(span)), ..finding.clone() }];
        silence(document, file, moved).1.pop()
    });
    if let Some(suppressed) = suppressed {
        *finding = suppressed.finding;
    }
}

fn reword(finding: &mut Finding, change: impl Fn(&str) -> String) {
    if finding.shortfall.as_ref().is_some_and(|facts| facts.needs_rendering) {
        finding.advice.remedy = Some("fix the render that failed, or exclude its chart or overlay".into());
    }
    finding.message.reword(&change);
    let unmet = finding.shortfall.iter_mut().filter_map(|facts| Some(&mut facts.requirement.as_mut()?.cause));
    for text in unmet.chain(&mut finding.keys).chain(finding.advice.texts_mut()) {
        *text = change(text);
    }
    if let Some(label) = &mut finding.label {
        *label = change(label).into();
    }
    for related in &mut finding.related {
        related.message = change(&related.message).into();
    }
}

/// Lists a row under its chart or overlay.
pub(crate) fn move_row(mut row: ListedClient, inventory: &Inventory) -> ListedClient {
    let renders = &inventory.renders;
    let Some(part) = inventory.named(&row.path).map(|file| &file.parts()[row.part]) else { return row };

    let mut move_cell = |listed: &mut ListedGuarantee| {
        listed.answer.because = renders.reword(&listed.answer.because, part);
        let Some((name, span, _)) = &listed.location else { return };
        let Some(file) = renders.files.get(name) else { return };

        let is_yes = listed.answer.holds == Some(true);
        let is_wanted = if is_yes { renders.finds_lines_of_yes } else { renders.finds_deciding_lines };
        let loaded = if is_wanted { inventory.named(name) } else { None };
        let setting =
            loaded.and_then(|loaded| RenderedSetting::at(&loaded.parsed.source().at(*span), part, inventory));
        let line = setting.and_then(|setting| setting.deciding_line(*span, inventory)).map(|(id, span)| {
            let source = inventory.files[id].parsed.source();
            (source.name().to_owned(), span, source.line_at(span.start))
        });
        listed.location = line.or_else(|| Some((manifest_name(file, inventory), Span::at(0), 1)));
    };
    for listed in &mut row.guarantees {
        listed.for_each_answer(&mut move_cell);
    }
    if let Some(values) = &mut row.values {
        values.forget_lines_in(|name| renders.files.contains_key(name));
    }

    for source in &mut row.outside_sources {
        source.reason = renders.reword(&source.reason, part);
        source.cause = renders.reword(&source.cause, part);
    }
    row.release_reason = renders.reword(&row.release_reason, part).into();
    row.unread = row.unread.map(|reason| renders.reword(&reason, part));

    if let Some(file) = renders.file(part.source()) {
        row.path = manifest_name(file, inventory);
        row.span = None;
        row.line = None;
    }
    row
}

/// Returns the gaps of all rendered files. The environments of a chart share equal ones.
pub(crate) fn gaps(inventory: &Inventory) -> Vec<NotChecked> {
    let mut with_environment = Vec::new();
    for loaded @ LoadedFile { parsed, .. } in inventory.files.iter().filter(|file| file.has_affected_client())
    {
        let Some(file) = inventory.renders.file(parsed.source()) else { continue };
        for gap in file_gaps(loaded) {
            let mut reason = inventory.renders.reword(&gap.reason, parsed.whole());
            if file.render.output.is_ok() {
                reason = format!("{reason} (in {})", file.title());
            }
            let gap = Gap { span: None, reason, needs_rendering: false, ..gap };
            with_environment.push(((manifest_name(file, inventory), gap), &file.environment.name));
        }
    }

    let entries = group_by_key(with_environment).into_iter().map(|((path, gap), names)| {
        let names = describe_environments(&sorted_unique(names.into_iter().cloned()));
        NotChecked::new(&path, Gap { reason: format!("{}, in {names}", gap.reason), ..gap })
    });
    entries.collect()
}
