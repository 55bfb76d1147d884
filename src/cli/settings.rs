//! `--show-settings FILE`: shows how a file is read, the options that apply to it, and where each is set.

use std::{collections::BTreeSet, path::Path, sync::Arc};

use super::{
    CliError, Status, Terminal,
    check::BaselineArgs,
    reading::{ReadingArgs, current_dir},
};
use crate::{
    analysis::rule::rules,
    base::{
        sort::sorted_unique,
        source::{file_name, normalize_path},
        vfs::{Disk, FileSystem},
    },
    engine::{
        error::Error,
        load::reading::load_clients,
        notices::NoNotices,
        request::{
            applied::{FileSettings, ReleaseOrigin, ReleaseSelection},
            files::{self, Input},
            lookup::Lookup,
            scope::Overrides,
            task::Task,
            walk::why_not_found,
            work_tree::WorkTreeOptions,
        },
    },
    input::{client::Client, reader},
    kafka::{KeyId, Role},
    model::classify::{Classification, Kind},
    render::{escaped, table},
    workspace::project::SettingSource,
};

/// Returns the role of an existing file, and the reason for it.
fn describe_role(task: &Task, loaded: &LoadedClients, lookup: &Lookup) -> Result<(String, String), CliError> {
    let classification = match &loaded.classification {
        Some(classification) => classification.clone(),
        None => {
            task.classify(&reader::read(files::read_in(&*lookup.file_system, &task.input, &lookup.here)?))
        }
    };

    if !loaded.clients.is_empty() && (loaded.classification.is_none() || !classification.is_checked()) {
        return Ok(("a layer".into(), "the clients below read it".into()));
    }
    if !loaded.gaps.is_empty() && classification.kind == Kind::NotKafka {
        return Ok(("unknown".into(), "its settings are not checked".into()));
    }

    let role = match classification.kind {
        Kind::Dialect(dialect) => format!("{}, not checked", dialect.title()),
        kind if classification.is_checked() => kind.name().to_owned(),
        kind => format!("{}, not checked", kind.name()),
    };
    Ok((role, classification.because))
}

/// Returns the reason why a run over the working directory skips a file.
fn why_skipped(task: &Task, lookup: &Lookup, is_untracked: bool) -> Option<String> {
    let path = task.input.path(&lookup.here);
    if let Some(pattern) = task.applied.project.excluded(Path::new(&task.input.shown)) {
        return Some(format!("{} excludes it", pattern.by));
    }
    if is_untracked {
        return Some("git does not track it (--tracked)".into());
    }
    let root = if path.starts_with(&lookup.here) { &lookup.here } else { path.parent()? };
    why_not_found(&path, root, &*lookup.file_system).map(Into::into)
}

/// The clients that a check of one file loads, with their releases and gaps.
#[derive(Default)]
struct LoadedClients {
    /// The classification of the file, unless it is only a layer.
    classification: Option<Classification>,
    /// The settings of the declared clients whose last own file it is.
    declared: Option<Arc<FileSettings>>,
    /// The description of each client that takes settings from the file.
    clients: Vec<String>,
    /// The releases of those clients, each with its origin.
    releases: BTreeSet<[String; 2]>,
    /// The reasons why some settings are not checked.
    gaps: BTreeSet<String>,
}

impl LoadedClients {
    fn of(input: &Input, lookup: Lookup) -> Result<Self, CliError> {
        let mut loaded = Self::default();
        for (task, file) in load_clients(lookup, vec![input.clone()], &mut NoNotices)?.0 {
            let classification = task.classify(&file);
            for (part, of_part) in
                classification.zip_clients(&file).filter(|(_, of_part)| of_part.is_checked())
            {
                let release = describe_release(&task.applied.releases_for(part), &task.applied);
                loaded.clients.push(format!("{}\n  release: {}", describe_client(part, of_part), release[0]));
                loaded.releases.insert(release);
            }
            loaded.gaps.extend(file.gaps().into_iter().map(|gap| gap.reason));

            if task.input.shown == input.shown {
                loaded.classification = Some(classification);
                let has_declared_client = file.parts().iter().any(|part| part.declared().is_some());
                loaded.declared = has_declared_client.then(|| Arc::clone(&task.applied));
            }
        }
        Ok(loaded)
    }
}

fn describe_release(release: &ReleaseSelection, applied: &FileSettings) -> [String; 2] {
    let origin = match release.from {
        ReleaseOrigin::Settings if applied.certainty.is_exact => applied.settings.client.by.to_string(),
        _ => release.because.to_string(),
    };
    [release.releases.to_string(), origin]
}

/// Returns the name, the prefixes and the layers of a client.
fn describe_client(client: &Client, classification: &Classification) -> String {
    let title = client.title().map_or_default(|title| format!(" ({title})"));

    let settings = classification.views.iter().flat_map(|view| view.settings(client));
    let prefixes = settings.filter(|(name, _)| KeyId::named(name).is_some()).filter_map(|(name, entry)| {
        let length = entry.raw_key().replace(['-', '_'], ".").to_ascii_lowercase().strip_suffix(name)?.len();
        Some(if length == 0 { "none" } else { &entry.raw_key()[..length] })
    });

    let mut layers: Vec<_> = match (client.declared(), client.layered()) {
        (Some(declared), _) => declared.files.iter().map(|layer| layer.file.name()).collect(),
        (_, Some(layered)) => {
            layered.settings().filter_map(|setting| Some(setting.location()?.source().name())).collect()
        }
        _ => vec![client.source().name()],
    };
    layers.dedup();

    let roles = match classification.kind {
        Kind::Role(Role::Shared) => "producer and consumer",
        kind => kind.name(),
    };
    let lists = [("prefixes", sorted_unique(prefixes)), ("layers", layers)];
    let lists = lists.into_iter().filter(|(_, items)| !items.is_empty());
    lists.fold(format!("{roles}{}", escaped(&title)), |text, (name, items)| {
        format!("{text}\n  {name}: {}", escaped(&items.join(", ")))
    })
}

/// Returns the files that `--tracked` reads if `file` is named, and whether only that makes it one of them.
fn tracked_view(
    args: &ReadingArgs,
    file: &Path,
    here: &Path,
    reads_index: bool,
) -> Result<(Arc<dyn FileSystem>, bool), Error> {
    let config = args.project.config.iter().map(|path| here.join(path));
    let work_tree =
        WorkTreeOptions { here, reads_index, config: args.project.config.as_deref(), baseline: None }
            .open()?;
    let path = normalize_path(here.join(file));
    let is_untracked = work_tree.tracked_files(config.clone())?.kind(&path).is_none();
    Ok((Arc::new(work_tree.tracked_files(config.chain([path]))?), is_untracked))
}

/// Prints the options that apply to `file`, which need not exist.
pub(super) fn run(
    args: &ReadingArgs,
    overrides: Overrides,
    file: &Path,
    baseline_args: &BaselineArgs,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let working_dir = current_dir();
    let (file_system, is_untracked) = if baseline_args.ignores_untracked() {
        tracked_view(args, file, &working_dir, baseline_args.staged)?
    } else {
        (Arc::new(Disk) as _, false)
    };
    let lookup = Lookup::new_in(
        file_system,
        &working_dir,
        args.project.config.as_deref(),
        args.project.isolated,
        overrides,
    )?
    .with_roots(&[file.into()]);

    let input = files::named_input(file, &working_dir);
    let of_file = lookup.settings_for(&input, terminal)?;
    let exists = lookup.file_system.is_file(&input.path(&working_dir));
    let mut loaded =
        if exists { LoadedClients::of(&input, lookup.clone())? } else { LoadedClients::default() };
    let applied = loaded.declared.take().unwrap_or(of_file);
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

    let task = Task { input: input.clone(), applied: Arc::clone(&applied) };
    if loaded.releases.is_empty() {
        loaded.releases.insert(describe_release(&applied.default_releases(), &applied));
    }
    for [releases, origin] in loaded.releases.clone() {
        row("client", releases, origin);
    }

    if exists {
        let (action, reason) = match why_skipped(&task, &lookup, is_untracked) {
            Some(reason) if is_untracked => ("skipped", reason),
            Some(reason) => ("skipped", reason + "; another file's client may still load it"),
            None if reader::is_candidate(file_name(file)) => ("read", String::new()),
            None => ("only searched", "no reader takes files of this name".into()),
        };
        row("if not named", action.into(), reason);
        for reason in &loaded.gaps {
            row("not checked", "some settings".into(), reason.clone());
        }
    } else {
        row("file", "not found".into(), String::new());
    }

    let (is_test, origin) =
        if task.is_test(&working_dir) { ("yes", "its path or build task") } else { ("no", "") };
    row("test", is_test.into(), origin.into());
    let (role, origin) = if exists {
        describe_role(&task, &loaded, &lookup)?
    } else {
        (settings.role.value.map_or("by content", Role::name).into(), settings.role.by.to_string())
    };
    row("role", role, origin);
    rows.extend(option_rows(&applied));

    let style = terminal.style;
    writeln!(terminal.out(), "{}", escaped(&input.shown))?;
    writeln!(terminal.out(), "{}", table(style, ["setting", "value", "from"], rows))?;
    for client in &loaded.clients {
        writeln!(terminal.out(), "\n{client}")?;
    }
    Ok(Status::Clean)
}

/// Returns the name, value and origin of each option that decides how a file is checked.
fn option_rows(applied: &FileSettings) -> Vec<[String; 3]> {
    let settings = &applied.settings;
    let mut rows: Vec<[String; 3]> = Vec::new();
    let mut row = |name: &str, value: String, origin: String| rows.push([name.into(), value, origin]);

    let complete = if settings.complete.value { "yes" } else { "no; code may add settings" };
    row("complete", complete.into(), settings.complete.by.to_string());
    row("fail-on", settings.fail_on.value.name().into(), settings.fail_on.by.to_string());
    if let Some(project) = applied.project.forbidding_comments() {
        row("suppression-comments", "false".into(), project.layers[0].shown.to_string());
    }
    for pipeline in &settings.pipelines {
        row("pipeline", pipeline.value.clone(), pipeline.by.to_string());
    }

    if let Some(select) = &settings.select {
        let names: Vec<&str> = select.iter().map(|name| name.value.as_str()).collect();
        let origin = select.first().map_or(SettingSource::Default, |name| name.by.clone());
        row("select", names.join(", "), origin.to_string());
    }
    row("preview", if settings.preview.value { "yes" } else { "no" }.into(), settings.preview.by.to_string());

    for step in &settings.steps {
        let label = if step.applies { "also applied" } else { "ignored" };
        row(label, step.rule.value.clone(), step.rule.by.to_string());
    }
    for (rule, level) in &settings.severity {
        row("severity", format!("{rule} = {}", level.value.name()), level.by.to_string());
    }
    row("rules", format!("{} of {}", applied.selection.rules.iter().count(), rules().len()), String::new());
    rows
}
