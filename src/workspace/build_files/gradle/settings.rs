//! Reads the versions that a Gradle settings script gives: in a plugin rule, or in a version catalogue of its own.

use crate::{
    input::layout::{Catalog, GradleScript, GradleStatement},
    workspace::build_files::{
        coordinates::{Coordinates, Scripts},
        libraries::SPRING_BOOT_PLUGIN,
        release_line::ReleaseLine,
    },
};

pub(super) struct SettingsScript<'a> {
    pub(super) model: &'a GradleScript,
    pub(super) variables: &'a Scripts,
    /// The script's index in `variables`.
    pub(super) index: usize,
}

impl SettingsScript<'_> {
    /// Returns the version of Spring Boot's plugin in a rule such as `if (requested.id.id == "…") useVersion(v)`.
    pub(super) fn boot_plugin_version(&self) -> Option<ReleaseLine> {
        let text = Some(self.model.text.text()).filter(|text| text.contains("eachPlugin"))?;

        let ids = self.model.text.literals_from(0).filter(|id| id.text == SPRING_BOOT_PLUGIN);
        let rules = ids.filter_map(|id| {
            let statement = self
                .model
                .statements
                .innermost_at(id.start)
                .filter(|statement| statement.is_inside(&["eachPlugin"]))?;
            let rest = text[id.end..]
                .trim_start_matches(|next: char| next.is_whitespace() || "){->:".contains(next));
            let at = text.len() - rest.strip_prefix("useVersion")?.len();

            let condition = text[..id.start].rsplit(['\n', '{', '}']).next()?.replace([' ', '\t'], "");
            let is_switch = |block: GradleStatement<'_>| {
                block.has_word(&["when", "switch"]) && block.head().contains("(requested.id.id)")
            };
            let is_plain = |block: GradleStatement<'_>| {
                is_switch(block) || block.has_word(&["eachPlugin", "pluginManagement", "resolutionStrategy"])
            };
            let conditions = ["", "case", "if(requested.id.id==", "if(requested.id.id.startsWith("];
            let is_certain = conditions.contains(&condition.trim_start_matches("else"))
                && statement.ancestors().all(is_plain);

            let version =
                self.variables.version_after(self.index, at, Coordinates::kind(id.text, "")?, id.text);
            Some(version.mark_as_guess((!is_certain).then_some("its plugin rule has a condition")))
        });
        rules.last()
    }

    /// Returns the libraries, plugins and bundles in `versionCatalogs`, with accessors such as `libs.kafka.clients`.
    pub(super) fn catalog_entries(&self) -> Vec<(String, Coordinates)> {
        if !self.model.text.text().contains("versionCatalogs") {
            return Vec::new();
        }

        let mut entries = Vec::new();
        let mut bundles = Vec::new();
        for statement in self.model.statements.iter() {
            let Some(catalog) = catalog_of(statement) else { continue };
            let quoted_name = self.literals(catalog).first().map(|(text, _)| *text);
            let Some(name) = quoted_name.or(catalog.identifiers().next()) else { continue };

            let accessor = |kind: &str, alias: &str| format!("{name}.{kind}{}", Catalog::accessor(alias));
            let literals = self.literals(statement);
            let (alias, group, artifact, end) = match (statement.identifiers().next(), &literals[..]) {
                (Some("library"), [(alias, _), (notation, end)]) => {
                    let whole = self.variables.coordinates_at(self.index, &[end - notation.len() - 2]).next();
                    entries.extend(whole.map(|(_, coordinates)| (accessor("", alias), coordinates)));
                    continue;
                }
                (Some("library"), [(alias, _), (group, _), (artifact, end), ..]) => {
                    (accessor("", alias), *group, *artifact, *end)
                }
                (Some("plugin"), [(alias, _), (id, end), ..]) => (accessor("plugins.", alias), *id, "", *end),
                (Some("bundle"), [(alias, _), members @ ..]) => {
                    bundles.extend(
                        members.iter().map(|(member, _)| (accessor("bundles.", alias), accessor("", member))),
                    );
                    continue;
                }
                _ => continue,
            };
            entries.push((alias, self.coordinates(catalog, group, artifact, end)));
        }

        for (bundle, member) in bundles {
            if let Some((_, library)) = entries.iter().find(|(name, _)| *name == member) {
                entries.push((bundle, library.clone()));
            }
        }
        entries
    }

    /// Returns a catalogue's entry with the `.version(…)` or `.versionRef(…)` that follows the offset `end`.
    fn coordinates(
        &self,
        catalog: GradleStatement<'_>,
        group: &str,
        artifact: &str,
        end: usize,
    ) -> Coordinates {
        let text = self.model.text.text();
        let call = text[end..].trim_start_matches(|next: char| next.is_whitespace() || "),.".contains(next));

        let definition = || {
            let name = self.model.text.literals_from(end).next()?.text;
            let versions = catalog.descendants().filter(|inner| {
                inner.identifiers().next() == Some("version") && catalog_of(*inner).is_some()
            });
            let mut aliases = versions.filter_map(|version| self.literals(version).first().copied());
            aliases.find(|(alias, _)| *alias == name).map(|(_, alias_end)| alias_end)
        };
        let at = if call.starts_with("versionRef") {
            definition()
        } else {
            call.strip_prefix("version").map(|rest| text.len() - rest.len())
        };

        // A block such as `{ strictly(…) }` changes how Gradle chooses between versions.
        let is_plain = at.is_some_and(|at| !text[at..].trim_start_matches([')', ' ']).starts_with('{'));
        let has_version = call.starts_with("version");
        let release_line = match Coordinates::kind(group, artifact) {
            Some(kind) if has_version => {
                let label = if artifact.is_empty() { group } else { artifact };
                let version = self.variables.version_after(self.index, at.unwrap_or(end), kind, label);
                Some(
                    version
                        .mark_as_guess((!is_plain).then_some("its catalogue entry is not a plain version")),
                )
            }
            _ => None,
        };
        Coordinates { group: group.into(), artifact: artifact.into(), has_version, release_line }
    }

    /// Returns the text and the end of each string before a statement's first block.
    fn literals(&self, statement: GradleStatement<'_>) -> Vec<(&str, usize)> {
        let head = statement.head_span();
        let inside = self.model.text.literals_from(head.start).take_while(|literal| literal.start < head.end);
        inside.map(|literal| (literal.text, literal.end)).collect()
    }
}

/// Returns the block of the catalogue that directly contains a statement, so that no condition is between them.
fn catalog_of(statement: GradleStatement<'_>) -> Option<GradleStatement<'_>> {
    let mut blocks = statement.ancestors();
    let catalog = blocks.next()?;
    blocks.next()?.has_word(&["versionCatalogs"]).then_some(catalog)
}
