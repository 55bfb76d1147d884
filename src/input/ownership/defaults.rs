//! Decides whether a project may override a default in source code.

use std::path::Path;

use super::{
    reach::{OwnedLine, Reach},
    search::ProjectSearch,
};
use crate::{
    base::placeholder,
    input::{
        assembly::{Files, WrittenDefault},
        frameworks::config_source::is_application_file,
        layout::deployed_module,
        reader::linked_variables,
        search::{Assignment, literal},
    },
};

/// Whether a line of the project may replace a default of the code in `directory`.
pub(crate) fn may_override(default: &WrittenDefault, directory: &Path, files: &Files) -> bool {
    let search = ProjectSearch::around(directory, files);
    let module = deployed_module(directory, files).unwrap_or_else(|| directory.into());

    // If the application's own file sets the property from placeholders, their names are searched too.
    let mut names = vec![default.name.clone()];
    let mut next = 0;
    while let Some(name) = names.get(next).cloned() {
        next += 1;
        for line in search.assignments(&name, files).iter() {
            let path = files.path(&line.at.source);
            let is_own_file = is_application_file(line.at.source.file_name())
                && ["", "main/resources"].iter().any(|below| path.parent() == Some(&directory.join(below)));
            if default.is_property && is_own_file {
                let unseen =
                    placeholder::names(&line.value).filter(|used| names.iter().all(|listed| listed != used));
                names.extend(unseen.map(str::to_owned).collect::<Vec<_>>());
            } else if replaces(line, default, &module, &search, files) {
                return true;
            }
        }
    }

    !search.is_complete
}

fn replaces(
    line: &Assignment,
    default: &WrittenDefault,
    module: &Path,
    search: &ProjectSearch,
    files: &Files,
) -> bool {
    let source = &line.at.source;
    let path = files.path(&line.at.source);
    let reach = OwnedLine::of_read_name(source, line.at.span, &line.section, files).reach(module, files);
    if matches!(reach, Reach::OtherModule | Reach::NotRead) {
        return false;
    }
    if search.positional_patch(&line.at, files).is_some() {
        return true;
    }
    if default.value.as_deref().and_then(literal).is_some_and(|value| literal(&line.value) == Some(value)) {
        return false;
    }

    // A container that runs the module has its own clients, which get the variable.
    let is_read = |variable: &str| {
        if default.is_property {
            !line.has_prefix && variable == source.text(line.at.span)
        } else {
            variable == default.name
        }
    };
    let linked = linked_variables(&path, line.at.line(), module, files);
    let is_accounted = default.reads_environments
        && linked.iter().any(|(variable, user)| user == module && is_read(variable));
    !is_accounted
}
