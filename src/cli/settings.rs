//! `--show-settings FILE`: shows how a file is read, the options that apply to it, and where each is set.

use std::{path::Path, sync::Arc};

use super::{
    CliError, Status, Terminal,
    reading::{ReadingArgs, current_dir},
};
use crate::{
    analysis::rule::rules,
    base::{sort::sorted_unique, source::file_name},
    engine::lint::{
        FileSettings, Lookup, NoNotices, Overrides, ReleaseOrigin, Task,
        files::{self, Input},
        load_clients, why_not_found,
    },
    input::{document::Document, reader},
    kafka::{KeyId, Role},
    model::classify::{Classification, Kind},
    render::{escaped, table},
    workspace::project::{SettingSource, Sourced},
};

/// Returns a file's role and the reason for it. For a file that does not exist, returns the configured role
/// and its source.
fn describe_role(
    input: Input,
    applied: &Arc<FileSettings>,
    file: &Path,
    has_clients: bool,
    has_gaps: bool,
) -> Result<(String, String), CliError> {
    if !file.is_file() {
        let setting = &applied.settings.role;
        return Ok((setting.value.map_or("by content", Role::name).into(), setting.by.to_string()));
    }
    let source = files::read(&input)?;
    let found = Task { input, applied: Arc::clone(applied) }.classify(&reader::read(source));
    if has_clients && !found.is_checked() {
        return Ok(("a layer".into(), "the clients below read it".into()));
    }
    if has_gaps && found.kind == Kind::NotKafka {
        return Ok(("unknown".into(), "its settings are not checked".into()));
    }
    let role = match found.kind {
        Kind::Dialect(dialect) => format!("{}, not checked", dialect.title()),
        kind if found.is_checked() => kind.name().to_owned(),
        kind => format!("{}, not checked", kind.name()),
    };
    Ok((role, found.because))
}

/// Returns the reason why a run over the working directory skips a file.
fn why_skipped(task: &Task, lookup: &Lookup) -> Option<String> {
    let path = task.input.path(&lookup.here);
    if let Some(pattern) = task.applied.project.excluded(Path::new(&task.input.shown)) {
        return Some(format!("{} excludes it", pattern.by));
    }
    let root = if path.starts_with(&lookup.here) { &lookup.here } else { path.parent()? };
    why_not_found(&path, root, &*lookup.file_system).map(Into::into)
}

/// Returns the name, the prefixes and the layers of each client that takes settings from a file, and the reasons why
/// parts of it are not checked.
fn describe_clients(input: &Input, lookup: Lookup) -> Result<[Vec<String>; 2], CliError> {
    let (mut rows, mut gaps) = (Vec::new(), Vec::new());
    for (task, file) in load_clients(lookup, vec![input.clone()], &mut NoNotices)?.0 {
        let found = task.classify(&file);
        let parts = found.zip_parts(&file).filter(|(_, found)| found.is_checked());
        rows.extend(parts.map(|(part, found)| describe_client(part, found)));
        gaps.extend(file.gaps().into_iter().map(|gap| gap.reason));
    }
    Ok([rows, sorted_unique(gaps)])
}

fn describe_client(client: &Document, found: &Classification) -> String {
    let title = client.title().map(|title| format!(" ({title})")).unwrap_or_default();
    let settings = found.views.iter().flat_map(|view| view.settings(client));
    let prefixes = settings.filter(|(name, _)| KeyId::named(name).is_some()).filter_map(|(name, entry)| {
        let length = entry.raw_key().replace(['-', '_'], ".").to_ascii_lowercase().strip_suffix(name)?.len();
        Some(if length == 0 { "none" } else { &entry.raw_key()[..length] })
    });
    let mut layers: Vec<_> = match (client.declared(), client.client()) {
        (Some(declared), _) => declared.files.iter().map(|(source, _)| source.name()).collect(),
        (_, Some(own)) => {
            own.settings().filter_map(|setting| Some(setting.location()?.source().name())).collect()
        }
        _ => vec![client.source().name()],
    };
    layers.dedup();
    let roles = match found.kind {
        Kind::Role(Role::Shared) => "producer and consumer",
        kind => kind.name(),
    };
    let lists = [("prefixes", sorted_unique(prefixes)), ("layers", layers)];
    let lists = lists.into_iter().filter(|(_, items)| !items.is_empty());
    lists.fold(format!("{roles}{}", escaped(&title)), |text, (name, items)| {
        format!("{text}\n  {name}: {}", escaped(&items.join(", ")))
    })
}

/// Prints the options that apply to `file`, which need not exist.
pub(super) fn run(
    args: &ReadingArgs,
    overrides: Overrides,
    file: &Path,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let working_dir = current_dir();
    let lookup = Lookup::new(&working_dir, args.project.config.as_deref(), args.project.isolated, overrides)?;
    let input = files::named_input(file, &working_dir);
    let applied = lookup.settings_for(&input, terminal)?;
    let settings = &applied.settings;
    let mut rows: Vec<[String; 3]> = Vec::new();
    let mut row = |name: &str, value: String, origin: String| rows.push([name.into(), value, origin]);

    let layers = &applied.project.layers;
    let configuration = layers.first().map_or_else(|| "none".to_owned(), |layer| layer.shown.to_string());
    let extends: Vec<&str> = layers.iter().skip(1).map(|layer| &*layer.shown).collect();
    row(
        "configuration",
        configuration,
        if extends.is_empty() { String::new() } else { format!("extends {}", extends.join(", ")) },
    );
    if let Some(excluded) = applied.project.excluded(Path::new(&input.shown)) {
        row("excluded", excluded.value.clone(), excluded.by.to_string());
    }
    let client_origin = match applied.client_from {
        ReleaseOrigin::Settings => settings.client.by.to_string(),
        _ => applied.client_because.to_string(),
    };
    row("client", applied.clients.to_string(), client_origin);
    let task = Task { input: input.clone(), applied: Arc::clone(&applied) };
    let (mut clients, mut gaps) = (Vec::new(), Vec::new());
    if file.is_file() {
        let (action, reason) = match why_skipped(&task, &lookup) {
            Some(reason) => ("skips it", reason + "; another file's client may still load it"),
            None if reader::is_candidate(file_name(file)) => ("finds it", String::new()),
            None => ("only searches it", "no reader takes files of this name".into()),
        };
        row("directory run", action.into(), reason);

        [clients, gaps] = describe_clients(&input, lookup)?;
        for reason in &gaps {
            row("not checked", "some settings".into(), reason.clone());
        }
    } else {
        row("file", "not found".into(), String::new());
    }
    let (is_test, origin) =
        if task.is_test(&working_dir) { ("yes", "its path or build task") } else { ("no", "") };
    row("test", is_test.into(), origin.into());
    let (role, origin) = describe_role(input.clone(), &applied, file, !clients.is_empty(), !gaps.is_empty())?;
    row("role", role, origin);
    let yes_or_no = |setting: &Sourced<bool>| if setting.value { "yes" } else { "no" }.to_owned();
    row("complete", yes_or_no(&settings.complete), settings.complete.by.to_string());
    row("fail-on", settings.fail_on.value.name().into(), settings.fail_on.by.to_string());
    for pipeline in &settings.pipelines {
        row("pipeline", pipeline.value.clone(), pipeline.by.to_string());
    }
    if let Some(select) = &settings.select {
        let names: Vec<&str> = select.iter().map(|name| name.value.as_str()).collect();
        row(
            "select",
            names.join(", "),
            select.first().map_or(SettingSource::Default, |name| name.by.clone()).to_string(),
        );
    }
    row("preset", settings.preset.value.name.into(), settings.preset.by.to_string());
    row("preview", yes_or_no(&settings.preview), settings.preview.by.to_string());
    for step in &settings.steps {
        let label = if step.applies { "also applied" } else { "ignored" };
        row(label, step.rule.value.clone(), step.rule.by.to_string());
    }
    for (rule, level) in &settings.severity {
        row("severity", format!("{rule} = {}", level.value.name()), level.by.to_string());
    }
    row("rules", format!("{} of {}", applied.selection.rules.iter().count(), rules().len()), String::new());

    let style = terminal.look;
    writeln!(terminal.out(), "{}", escaped(&input.shown))?;
    writeln!(terminal.out(), "{}", table(style, ["setting", "value", "from"], rows))?;
    clients.iter().try_for_each(|client| writeln!(terminal.out(), "\n{client}"))?;
    Ok(Status::Clean)
}
