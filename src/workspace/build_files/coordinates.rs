//! Extracts dependency coordinates from build scripts and resolves the variables in their versions.

use std::{
    fmt::Write as _,
    iter,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    libraries::{self, CLIENTS, KAFKA_GROUP, Library, SPRING_BOOT_PLUGIN},
    release_line::{ArtifactKind, ReleaseLine},
};
use crate::input::layout::{Comments, Script, ScriptLiteral};

/// A set of build scripts with a shared variable scope. The first definition of a variable takes precedence.
#[derive(Debug, Default)]
pub(super) struct Scripts {
    pub(super) scripts: Vec<(PathBuf, Arc<Script>)>,
}

/// An artifact or plugin declared in a script or version catalogue.
#[derive(Clone, Debug)]
pub(super) struct Coordinates {
    /// The group, or the id of a plugin.
    pub(super) group: String,
    /// The artifact id, which is empty for a plugin.
    pub(super) artifact: String,
    pub(super) has_version: bool,
    /// The version of the artifact, if it is a known artifact and has one.
    pub(super) release_line: Option<ReleaseLine>,
}

impl Coordinates {
    /// Returns the kind of an artifact or plugin whose version is worth reading.
    pub(super) fn kind(group: &str, artifact: &str) -> Option<ArtifactKind> {
        if group == SPRING_BOOT_PLUGIN && artifact.is_empty() {
            return Library::named("spring-boot").map(ArtifactKind::Library);
        }
        ArtifactKind::of(group, artifact)
            .or_else(|| Library::binder_bom(group, artifact).map(ArtifactKind::Library))
    }

    /// Returns the evidence, unless it says nothing about the release of kafka-clients.
    pub(super) fn release_line(&self) -> Option<&ReleaseLine> {
        let release_line = self.release_line.as_ref()?;
        Library::binder_bom(&self.group, &self.artifact).is_none().then_some(release_line)
    }
}

/// A version string and its location in a build script.
struct ScriptVersion {
    text: String,
    script: usize,
    offset: usize,
    /// The variable that the version is assigned to, if any.
    name: Option<String>,
    /// Whether the script also assigns a different version to the same variable.
    is_reassigned: bool,
}

/// The maximum number of characters to quote from an unrecognised line.
const MAX_QUOTED_CHARS: usize = 100;

/// The maximum length of a chain of variable references.
const MAX_VARIABLE_DEPTH: usize = 8;

impl Scripts {
    pub(super) fn add(&mut self, path: &Path, text: &str, comments: Comments) {
        self.scripts.push((path.into(), Script::new(text, comments).into()));
    }

    /// Adds variables from a file that is not a script, as `(line, name, value)`, by generating a script that
    /// assigns each on its original line.
    pub(super) fn add_variables<'a>(
        &mut self,
        path: &Path,
        variables: impl Iterator<Item = (usize, &'a str, &'a str)>,
    ) {
        let mut script = String::new();
        let mut line = 1;
        for (at, name, value) in variables {
            script.extend(iter::repeat_n('\n', at.saturating_sub(line)));
            line = line.max(at);
            let _ = write!(script, "{name} = \"{}\" ", value.replace(['"', '\\', '\n'], ""));
        }
        self.add(path, &script, Comments::Hash);
    }

    /// Returns the dependency and plugin coordinates in the script at `index`, with their byte offsets.
    pub(super) fn coordinates(&self, index: usize) -> Vec<(usize, Coordinates)> {
        self.coordinates_at(index, &self.candidate_offsets(index))
            .chain(self.parse_clojure_dependency(index))
            .collect()
    }

    /// Returns the offsets of the literals in a script that may be coordinates under any values of the variables.
    pub(super) fn candidate_offsets(&self, index: usize) -> Vec<usize> {
        let literals = self.scripts[index].1.literals_from(0);
        let candidates = literals
            .filter(|literal| literal.text.contains('$') || self.parse_literal(index, literal).is_some());
        candidates.map(|literal| literal.start).collect()
    }

    /// Returns the coordinates among the literals that start at `offsets`.
    pub(super) fn coordinates_at(
        &self,
        index: usize,
        offsets: &[usize],
    ) -> impl Iterator<Item = (usize, Coordinates)> {
        offsets.iter().filter_map(move |offset| {
            let literal = self.scripts[index].1.literals_from(*offset).next()?;
            Some((*offset, self.parse_literal(index, &literal)?))
        })
    }

    fn parse_literal(&self, index: usize, literal: &ScriptLiteral<'_>) -> Option<Coordinates> {
        let next = || self.scripts[index].1.literals_from(literal.end).next();
        self.parse_string_notation(index, literal)
            .or_else(|| self.parse_plugin(index, literal))
            .or_else(|| self.parse_split_notation(index, literal, &next()?))
    }

    /// Returns the first line of a script that mentions Kafka or a Kafka library, for use if no version is
    /// found.
    pub(super) fn first_kafka_mention(&self, index: usize) -> Option<ReleaseLine> {
        let line = self.scripts[index].1.text().lines().position(libraries::mentions_kafka)?;
        Some(self.unrecognised_version(index, line + 1))
    }

    fn unrecognised_version(&self, index: usize, line: usize) -> ReleaseLine {
        let (path, script) = &self.scripts[index];
        let text =
            script.text().lines().nth(line - 1).unwrap_or_default().trim().chars().take(MAX_QUOTED_CHARS);
        ReleaseLine::unclear(ArtifactKind::Clients, path, line, text.collect(), "unrecognised version")
    }

    /// Parses the version that follows offset `at`, such as the argument of `useVersion`, and derives its
    /// kafka-clients release.
    pub(super) fn version_after(
        &self,
        index: usize,
        at: usize,
        kind: ArtifactKind,
        artifact: &str,
    ) -> ReleaseLine {
        match self.parse_version_after(index, at) {
            Some(version) => self.line_for(kind, artifact, &version),
            None => self.unrecognised_version(index, self.scripts[index].1.line(at)),
        }
    }

    /// Derives the kafka-clients release from the version assigned to `variable`.
    pub(super) fn version_in_variable(
        &self,
        variable: &str,
        kind: ArtifactKind,
        artifact: &str,
    ) -> Option<ReleaseLine> {
        Some(self.line_for(kind, artifact, &self.assigned_version(variable, 0)?))
    }

    /// Parses coordinates in a single string, such as `"org.apache.kafka:kafka-clients:3.9.1"`.
    fn parse_string_notation(&self, index: usize, literal: &ScriptLiteral<'_>) -> Option<Coordinates> {
        let (start, rest) = literal.text.split_once(':')?;
        // Expanding variables is slow, and most literals are unrelated to Kafka.
        let is_relevant = start.starts_with('$') || !rest.contains('$') || {
            let artifact = rest.split(':').next()?;
            Coordinates::kind(start, artifact).is_some() || libraries::may_depend_on_clients(start, artifact)
        };
        let expanded = if is_relevant { self.expand_variables(literal.text) } else { None };

        let mut parts = expanded.as_deref().unwrap_or(literal.text).split('@').next()?.split(':');
        let group = parts.next()?;
        let artifact = parts.next()?;
        if !is_artifact(group, artifact) {
            return None;
        }

        let version = parts.next();
        let release_line = Coordinates::kind(group, artifact).and_then(|kind| match version {
            Some(version) if version.contains('$') => {
                Some(self.unrecognised_version(index, self.scripts[index].1.line(literal.start)))
            }
            Some("") => Some(self.version_after(index, literal.end, kind, artifact)),
            Some(version) => {
                let is_last_part = parts.next().is_none();
                let raw =
                    if is_last_part { literal.text.rsplit(':').next().unwrap_or(version) } else { version };
                Some(self.line_for(kind, artifact, &self.resolve_literal(index, literal, raw, version)))
            }
            None => None,
        });

        Some(Coordinates {
            group: group.into(),
            artifact: artifact.into(),
            has_version: version.is_some(),
            release_line,
        })
    }

    /// Parses coordinates that are split over several strings, such as
    /// `group: 'org.apache.kafka', name: 'kafka-clients', version: v` or
    /// `"org.apache.kafka" % "kafka-clients" % v`.
    fn parse_split_notation(
        &self,
        index: usize,
        group: &ScriptLiteral<'_>,
        name: &ScriptLiteral<'_>,
    ) -> Option<Coordinates> {
        let text = self.scripts[index].1.text();
        let between = &text[group.end..name.start];
        let separator = between.trim_matches(|c: char| c.is_whitespace() || ",:=".contains(c));
        let is_pair =
            between.contains([',', '%', '=']) && matches!(separator, "" | "name" | "%" | "%%" | "%%%");
        if !is_pair {
            return None;
        }

        let kind = Coordinates::kind(group.text, name.text);
        let is_relevant = kind.is_some() || libraries::may_depend_on_clients(group.text, name.text);
        if !is_relevant || !is_artifact(group.text, name.text) {
            return None;
        }

        let has_version =
            text[name.end..].trim_start().starts_with([',', '%']) || text[name.end..].starts_with(" rev");
        let release_line = match kind {
            Some(kind) if has_version => Some(self.version_after(index, name.end, kind, name.text)),
            _ => None,
        };
        Some(Coordinates { group: group.text.into(), artifact: name.text.into(), has_version, release_line })
    }

    /// Parses a plugin declaration, such as `id("org.springframework.boot") version "3.2.1"`.
    fn parse_plugin(&self, index: usize, literal: &ScriptLiteral<'_>) -> Option<Coordinates> {
        let (before, after) = self.scripts[index].1.text().split_at(literal.start);
        let before = before.trim_end_matches(['(', ' ', '\t', ':', '=']);
        if !before.ends_with("id") && !before.ends_with("plugin") {
            return None;
        }

        let after = after[literal.end - literal.start..].trim_start_matches([')', ' ', '\t', '.', ',']);
        let has_version = after.starts_with("version");
        let release_line = match Coordinates::kind(literal.text, "") {
            Some(kind) if has_version => Some(self.version_after(index, literal.end, kind, literal.text)),
            _ => None,
        };
        Some(Coordinates { group: literal.text.into(), artifact: String::new(), has_version, release_line })
    }

    /// Parses a Clojure dependency: `[org.apache.kafka/kafka-clients "3.9.1"]` or
    /// `org.apache.kafka/kafka-clients {:mvn/version "3.9.1"}`.
    fn parse_clojure_dependency(&self, index: usize) -> Option<(usize, Coordinates)> {
        let script = &self.scripts[index].1;
        let name = "org.apache.kafka/kafka-clients";
        let end = script.text().find(name)? + name.len();

        let version = script.literals_from(end).next()?;
        let version = ScriptVersion {
            text: version.text.into(),
            script: index,
            offset: version.start,
            name: None,
            is_reassigned: false,
        };
        let release_line = Some(self.line_for(ArtifactKind::Clients, CLIENTS, &version));
        Some((
            end,
            Coordinates {
                group: KAFKA_GROUP.into(),
                artifact: CLIENTS.into(),
                has_version: true,
                release_line,
            },
        ))
    }

    /// Parses the literal or variable that gives the version after offset `end`, skipping punctuation and
    /// keywords such as `version`.
    fn parse_version_after(&self, index: usize, end: usize) -> Option<ScriptVersion> {
        let text = self.scripts[index].1.text();
        let punctuation: &[char] = &[')', ']', ' ', '\t', '\r', '\n', '.', ',', '%', '+', ':', '=', '(', '{'];
        let mut rest = text[end..].trim_start_matches(punctuation);
        for word in ["version", "versionRef", "strictly", "require", "prefer", "rev", "force"] {
            let after = rest
                .strip_prefix(word)
                .filter(|after| after.starts_with(punctuation) || after.starts_with("Ref"));
            if let Some(after) = after {
                rest = after.strip_prefix("Ref").unwrap_or(after).trim_start_matches(punctuation);
            }
        }

        let at = text.len() - rest.len();
        // The version is on the same line, or on the next if each argument has its own line.
        if text[end..at].matches('\n').count() > 1 {
            return None;
        }

        if rest.starts_with(['"', '\'']) {
            let literal =
                self.scripts[index].1.literals_from(at).next().filter(|literal| literal.start == at)?;
            let expanded = self.expand_variables(literal.text)?;
            return Some(self.resolve_literal(index, &literal, literal.text, &expanded));
        }

        let name: String =
            rest.chars().take_while(|next| next.is_alphanumeric() || "_.$[]\"'()".contains(*next)).collect();
        self.resolve_variable(&name, 0)
    }

    /// Resolves a string literal that contains either a version or the name of a version variable.
    fn resolve_literal(
        &self,
        index: usize,
        literal: &ScriptLiteral<'_>,
        raw: &str,
        expanded: &str,
    ) -> ScriptVersion {
        let by_name = raw
            .strip_prefix('$')
            .or_else(|| (!is_version(raw)).then_some(raw))
            .and_then(|name| self.resolve_variable(name, 0));
        by_name.unwrap_or_else(|| ScriptVersion {
            text: expanded.into(),
            script: index,
            offset: literal.start,
            name: None,
            is_reassigned: false,
        })
    }

    /// Resolves a variable reference: `kafkaVersion`, `versions.kafka`, `${property("kafkaVersion")}` or
    /// `V.kafka`.
    fn resolve_variable(&self, expression: &str, depth: usize) -> Option<ScriptVersion> {
        let inner = expression.trim_start_matches(['$', '{']).trim_end_matches('}').trim();
        let inner = inner
            .trim_end_matches(['(', ')', '[', ']'])
            .trim_end_matches(".get")
            .trim_end_matches(".toString");
        let quoted = inner.split(['"', '\'']).nth(1);
        // Looking up one name twice would double the work at each level of a circular definition.
        let last = inner.rsplit_once('.').map(|(_, last)| last);
        let mut names = [quoted, Some(inner), last].into_iter().flatten().filter(|name| !name.is_empty());
        names.find_map(|name| self.assigned_version(name, depth))
    }

    /// Looks up the version assigned to the variable `name`, which must match exactly.
    fn assigned_version(&self, name: &str, depth: usize) -> Option<ScriptVersion> {
        for (index, (_, script)) in self.scripts.iter().enumerate() {
            for literal in script.assigned_literals(name) {
                if is_version(literal.text) {
                    return self
                        .overriding_property(script, &literal)
                        .or_else(|| Some(self.version_from_assignment(index, &literal, name)));
                }
                if depth < MAX_VARIABLE_DEPTH && literal.text.starts_with('$') {
                    return self.resolve_variable(literal.text, depth + 1);
                }
            }
        }
        None
    }

    fn version_from_assignment(
        &self,
        script: usize,
        literal: &ScriptLiteral<'_>,
        name: &str,
    ) -> ScriptVersion {
        let mut assigned = self.scripts[script].1.assigned_literals(name);
        let is_reassigned = assigned.any(|other| is_version(other.text) && other.text != literal.text);
        ScriptVersion {
            text: literal.text.into(),
            script,
            offset: literal.start,
            name: Some(name.into()),
            is_reassigned,
        }
    }

    /// Returns the `gradle.properties` value, if any, that overrides the fallback in an expression such as
    /// `findProperty('kafka') ?: '3.9.1'`.
    fn overriding_property(&self, script: &Script, fallback: &ScriptLiteral<'_>) -> Option<ScriptVersion> {
        let (_, lookup) = script.text()[..fallback.start].rsplit(['\n', ';']).next()?.split_once("ropert")?;
        if !lookup.contains('?') {
            return None;
        }
        let name = lookup.split(['"', '\'']).nth(1)?;

        let files =
            self.scripts.iter().enumerate().filter(|(_, (path, _))| path.ends_with("gradle.properties"));
        let mut values =
            files.filter_map(|(index, (_, file))| Some((index, file.assigned_literals(name).next()?)));
        values.next().map(|(index, literal)| self.version_from_assignment(index, &literal, name))
    }

    /// Expands the variables in a string. Returns `None` if any is unknown.
    fn expand_variables(&self, text: &str) -> Option<String> {
        let mut expanded = String::new();
        let mut rest = text;
        while let Some(start) = rest.find('$') {
            expanded.push_str(&rest[..start]);

            let expression = &rest[start..];
            let end = if expression.starts_with("${") {
                expression.find('}')? + 1
            } else {
                end_of_name(expression)
            };

            match self.resolve_variable(&expression[..end], 0) {
                Some(version) => expanded.push_str(&version.text),
                None => expanded.push_str(&self.variable_value(&expression[..end])?),
            }
            rest = &expression[end..];
        }
        Some(expanded + rest)
    }

    /// Returns the value of a variable that is not a version, such as `$quarkusPlatformGroupId`.
    fn variable_value(&self, expression: &str) -> Option<String> {
        let name = expression.trim_start_matches(['$', '{']).trim_end_matches('}');
        self.scripts.iter().find_map(|(_, script)| {
            script.assigned_literals(name).next().map(|literal| literal.text.to_owned())
        })
    }

    fn line_for(&self, kind: ArtifactKind, artifact: &str, version: &ScriptVersion) -> ReleaseLine {
        let (path, script) = &self.scripts[version.script];
        ReleaseLine::new(
            kind,
            artifact,
            &version.text,
            path,
            script.line(version.offset),
            version.name.as_deref(),
        )
        .mark_as_guess(version.is_reassigned.then_some("the variable is also given another version"))
    }
}

/// Returns the end offset of the leading variable reference, such as `$kafkaVersion` or `$versions.kafka`.
fn end_of_name(text: &str) -> usize {
    let is_part = |next: char| next.is_alphanumeric() || next == '_';
    let mut at = 1;
    loop {
        at += text[at..].find(|next| !is_part(next)).unwrap_or(text.len() - at);
        match text[at..].strip_prefix('.') {
            Some(member) if member.starts_with(char::is_alphabetic) => at += 1,
            _ => return at,
        }
    }
}

/// Whether two strings look like a group and an artifact, rather than a host and port or an image name.
fn is_artifact(group: &str, artifact: &str) -> bool {
    group.contains('.')
        && group.starts_with(|first: char| first.is_ascii_alphabetic())
        && group.chars().all(|c| c.is_ascii_alphanumeric() || ".-_".contains(c))
        && artifact.starts_with(|first: char| first.is_ascii_alphabetic())
        && (!artifact.split('_').next().is_some_and(|name| name.contains([' ', '.']))
            || Library::of(group, artifact).is_some())
}

/// Whether a string is a version rather than a variable name.
fn is_version(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '[' | '(' | ']' | '+'))
        || text.starts_with("latest.")
}
