//! Reads the name of a build module's artifact.

use std::path::Path;

use super::pom::Pom;
use crate::input::assembly::Files;

/// Returns the name that a Maven, Gradle, Go or Python module declares.
pub(crate) fn artifact_name(module: &Path, files: &Files) -> Option<String> {
    let read =
        |name: &str| Some(String::from_utf8_lossy(files.scan(&module.join(name)).ok()?.bytes()).into_owned());
    let after = |name: &str, prefix: &str| {
        read(name)?.lines().find_map(|line| Some(line.trim().strip_prefix(prefix)?.to_owned()))
    };
    let maven = || Pom::parse(&module.join("pom.xml"), &read("pom.xml")?)?.artifact;
    let gradle = |name| Some(after(name, "rootProject.name")?.split(['"', '\'']).nth(1)?.to_owned());
    let go = || {
        let is_version =
            |part: &str| part.strip_prefix('v').is_some_and(|number| number.parse::<u32>().is_ok());
        Some(
            after("go.mod", "module ")?
                .split_whitespace()
                .next()?
                .rsplit('/')
                .find(|part| !is_version(part))?
                .to_owned(),
        )
    };
    let python = || {
        let table: toml::Table = read("pyproject.toml")?.parse().ok()?;
        let project = table.get("project").or_else(|| table.get("tool")?.get("poetry"))?;
        Some(project.get("name")?.as_str()?.to_owned())
    };
    maven()
        .or_else(|| ["settings.gradle", "settings.gradle.kts"].into_iter().find_map(gradle))
        .or_else(go)
        .or_else(python)
}
