//! Finds the Maven and Gradle modules of a repository by the names that dependencies use for them.

use std::path::{Path, PathBuf};

use foldhash::HashMap;

use crate::{
    base::source::file_name, input::assembly::Files, input::code::module::Module, input::layout::JvmModules,
};

/// The `src` directories of a repository's modules, by [`normalized`] artifact id or else directory name.
struct ProjectModules(HashMap<String, Vec<PathBuf>>);

impl ProjectModules {
    fn read(root: &Path, files: &Files) -> Self {
        let mut modules = HashMap::<_, Vec<_>>::default();
        for directory in &JvmModules::below(root, files).0 {
            let name = artifact_id(directory, files).unwrap_or_else(|| file_name(directory).into());
            modules.entry(normalized(&name)).or_default().push(directory.join("src"));
        }
        Self(modules)
    }
}

/// Returns the `src` directories of the modules called `name` that are nearest to the source tree `from`.
pub(super) fn modules_named(module: &Module<'_>, from: &Path, name: &str) -> Vec<PathBuf> {
    let root = module.search_root();
    let all = module.files.cached(root, || ProjectModules::read(root, module.files));
    let named = all.0.get(&normalized(name)).into_iter().flatten().filter(|other| *other != from);
    let nearest = from.ancestors().find(|above| named.clone().any(|other| other.starts_with(above)));
    named.filter(|other| nearest.is_some_and(|above| other.starts_with(above))).cloned().collect()
}

/// Returns the last name of each `project(":a:b")` and `projects.a.b` in a Gradle statement.
pub(super) fn gradle_project_names(statement: &str) -> impl Iterator<Item = &str> {
    let paths = statement.split("project(").skip(1).filter_map(|rest| rest.split(['"', '\'']).nth(1));
    let accessors = statement.split("projects.").skip(1).filter_map(|rest| {
        rest.split(|next: char| !next.is_alphanumeric() && next != '.').next()?.rsplit('.').next()
    });
    paths.filter_map(|path| path.rsplit(':').next()).chain(accessors)
}

fn artifact_id(directory: &Path, files: &Files) -> Option<String> {
    let pom = files.source(&directory.join("pom.xml")).ok()?;
    let text = String::from_utf8_lossy(pom.bytes());
    let outside_parent = [text.split("<parent>").next()?, text.rsplit("</parent>").next()?];
    let (_, rest) = outside_parent.into_iter().find_map(|part| part.split_once("<artifactId>"))?;
    Some(rest.split_once('<')?.0.into())
}

/// Removes the differences between a name such as `order-events` and Gradle's accessor `orderEvents`.
fn normalized(name: &str) -> String {
    name.replace(|next: char| !next.is_alphanumeric(), "").to_lowercase()
}
