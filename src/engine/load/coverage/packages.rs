//! Decides whether an imported package is the project's own. Its code is then searched by itself.

use std::path::Path;

use crate::{
    base::source::file_name,
    input::{assembly::Files, layout::go_module_path, search::LibraryUse},
};

/// The starts of relative imports and of the usual aliases for a project's root.
const RELATIVE: [&str; 8] = [".", "@/", "~", "#", "src/", "crate::", "self::", "super::"];

/// Whether the file at `path` gets a client from the project's own code.
pub(super) fn is_in_project(used: &LibraryUse, path: &Path, files: &Files) -> bool {
    let package = &*used.package;
    if package.is_empty() {
        return false;
    }
    if RELATIVE.iter().any(|start| package.starts_with(start)) {
        return true;
    }

    let directory = path.parent().unwrap_or(path);
    let roots = || {
        let above = files.ancestors(directory).map(Path::to_owned);
        above.chain(files.project().modules(directory, files))
    };
    match path.extension().and_then(|extension| extension.to_str()).unwrap_or_default() {
        #[cfg(feature = "tree-sitter")]
        "java" | "kt" | "scala" | "groovy" => crate::input::code::declares_import(package, directory, files),
        #[cfg(not(feature = "tree-sitter"))]
        "java" | "kt" | "scala" | "groovy" => false,
        "go" => roots()
            .filter_map(|root| go_module_path(&root, files))
            .any(|module_path| Path::new(package).starts_with(module_path)),
        "py" => {
            let top = package.split('.').next().unwrap_or(package);
            let has_module = |root: &Path| {
                // A package `kafka` does not make `from kafka import …` in its sibling refer to it.
                let is_implicit = root.join("__init__.py");
                !files.file_system().is_file(&is_implicit)
                    && files
                        .list(root)
                        .iter()
                        .any(|entry| entry.name().strip_suffix(".py").unwrap_or(entry.name()) == top)
            };
            used.library.is_none() && roots().any(|root| has_module(&root) || has_module(&root.join("src")))
        }
        // A .NET project is named after the start of its namespaces, and a JavaScript package after its directory.
        _ => files.project().modules(directory, files).iter().map(|module| file_name(module)).any(|name| {
            package.strip_prefix(name).is_some_and(|rest| rest.starts_with('.'))
                || package.ends_with(&format!("/{name}"))
                || (package == name && used.library.is_none())
        }),
    }
}
