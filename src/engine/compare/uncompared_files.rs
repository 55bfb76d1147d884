//! Finds the files with changed Kafka settings that no compared client shows. A reviewer reads silence as "nothing changed".

use std::collections::{HashMap, HashSet};

use super::{
    base_pass::BasePass,
    changed_files::{ChangedFile, changed_files_where, is_outside_tests},
    old_files::OldFiles,
    value_changes::ComparedClients,
};
use crate::{
    analysis::report::UncomparedFile,
    base::{sort::sorted_unique, source::Source},
    engine::{pass::run::Pass, request::file_request::FileRequest},
    input::search::any_setting::{WrittenSetting, written_settings},
    model::resolve::take_known_matches,
};

pub(super) fn uncompared_files(
    compared: &ComparedClients<'_>,
    base: &BasePass,
    old_files: &OldFiles<'_>,
    request: &FileRequest,
    pass: &Pass,
) -> Vec<UncomparedFile> {
    let mut files = changed_files_where(base, old_files, request, is_outside_tests);
    // The lines of a chart cannot be traced to the values that it renders.
    if compared.has_rendered_change {
        let rendered = pass.renders.files.values().filter(|file| !file.environment.has_failed);
        let inputs: HashSet<_> = rendered.flat_map(|file| &file.render.inputs).map(|path| &**path).collect();
        files.retain(|file| !old_files.path(file.name()).ancestors().any(|path| inputs.contains(path)));
    }

    let compared_lines = [0, 1].map(|side| {
        let names = files.iter().filter_map(|file| file.sides()[side]).map(Source::name);
        let mut lines: HashMap<_, _> = names.map(|name| (name, HashSet::new())).collect();
        for at in compared.lines(side) {
            if let Some(lines) = lines.get_mut(at.source.name()) {
                lines.extend(at.line()..=at.source.line_at(at.span.end));
            }
        }
        lines
    });

    let uncompared = files.iter().filter_map(|file| {
        let mut changed = changed_settings(file);
        for (side, source) in file.sides().into_iter().enumerate() {
            let lines = source.and_then(|source| compared_lines[side].get(source.name()));
            changed[side].retain(|setting| !lines.is_some_and(|lines| lines.contains(&setting.line)));
        }
        let [removed, added] = changed;
        let calls = compared.unread_edits.iter().filter(|call| call.source.name() == file.name());
        let lines =
            sorted_unique(added.iter().map(|setting| setting.line).chain(calls.map(|call| call.line())));
        (!removed.is_empty() || !lines.is_empty()).then(|| UncomparedFile { path: file.name().into(), lines })
    });
    let mut uncompared: Vec<_> = uncompared.collect();
    uncompared.sort_by(|a, b| a.path.cmp(&b.path));
    uncompared
}

/// Returns the settings that only the old text of a file has, and those that only the current one has.
pub(super) fn changed_settings(file: &ChangedFile) -> [Vec<WrittenSetting>; 2] {
    let settings = file.sides().map(|source| source.map_or_default(written_settings));
    let mut unmatched = settings.each_ref().map(Vec::from_iter);
    take_known_matches(&mut unmatched, |setting| Some((&setting.path, &setting.value)));
    unmatched.map(|settings| settings.into_iter().cloned().collect())
}
