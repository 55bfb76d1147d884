//! Build scripts → the versions that their dependency coordinates name, variables resolved.

use std::{
    fmt::Write as _,
    iter,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    evidence::{Evidence, Kind},
    libraries::{self, CLIENTS, KAFKA_GROUP, Library, SPRING_BOOT_PLUGIN},
    script::{Comments, Literal, Script},
};

/// Scripts that share variables. The first definition of a variable wins.
#[derive(Debug, Default)]
pub(super) struct Scripts {
    pub(super) scripts: Vec<(PathBuf, Arc<Script>)>,
}

/// An artifact or a plugin that a script or a version catalog names.
#[derive(Clone, Debug)]
pub(super) struct Coordinates {
    /// The group, or the id of a plugin.
    pub(super) group: String,
    /// Empty for a plugin.
    pub(super) artifact: String,
    pub(super) has_version: bool,
    /// The release, if it has a version and is in the table of libraries.
    pub(super) evidence: Option<Evidence>,
}

impl Coordinates {
    pub(super) fn kind(group: &str, artifact: &str) -> Option<Kind> {
        if group == SPRING_BOOT_PLUGIN && artifact.is_empty() {
            Library::named("spring-boot").map(Kind::Library)
        } else {
            Kind::of(group, artifact)
        }
    }
}

/// A version as a text, and the place that decided.
struct Version {
    text: String,
    script: usize,
    at: usize,
    /// The variable that holds it, if one does.
    name: Option<String>,
    /// Whether the script also gives that variable another version.
    is_reassigned: bool,
}

/// How much of a line is shown that is not understood.
const LONGEST: usize = 100;

/// How often one variable may lead to the next.
const DEEPEST: usize = 8;

impl Scripts {
    pub(super) fn add(&mut self, path: &Path, text: &str, comments: Comments) {
        self.scripts.push((path.into(), Script::new(text, comments).into()));
    }

    /// Adds variables that stand in a file of another kind, each with its line, as a script that assigns
    /// them.
    pub(super) fn add_assigned<'a>(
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

    /// The coordinates in a script, each with its offset.
    pub(super) fn coordinates(&self, index: usize) -> Vec<(usize, Coordinates)> {
        let literals = self.scripts[index].1.literals();
        let found = literals.iter().enumerate().filter_map(|(at, literal)| {
            let coordinates = self
                .whole(index, literal)
                .or_else(|| self.plugin(index, literal))
                .or_else(|| self.in_parts(index, literal, literals.get(at + 1)?));
            Some((literal.start, coordinates?))
        });
        found.chain(self.clojure(index)).collect()
    }

    /// The first line of a script that names Kafka or a library for it, for use when no version is found.
    pub(super) fn mention(&self, index: usize) -> Option<Evidence> {
        let line = self.scripts[index].1.text().lines().position(libraries::is_mentioned)?;
        Some(self.unrecognised(index, line + 1))
    }

    fn unrecognised(&self, index: usize, line: usize) -> Evidence {
        let (path, script) = &self.scripts[index];
        let text = script.text().lines().nth(line - 1).unwrap_or_default().trim().chars().take(LONGEST);
        Evidence::unclear(Kind::Clients, path, line, text.collect(), "unrecognised version")
    }

    /// The release for the version that follows an offset, as after `useVersion`.
    pub(super) fn version_after(&self, index: usize, at: usize, kind: Kind, artifact: &str) -> Evidence {
        match self.behind(index, at) {
            Some(version) => self.say(kind, artifact, &version),
            None => self.unrecognised(index, self.scripts[index].1.line(at)),
        }
    }

    /// The release for the version in a variable.
    pub(super) fn version_in(&self, variable: &str, kind: Kind, artifact: &str) -> Option<Evidence> {
        Some(self.say(kind, artifact, &self.assigned(variable, 0)?))
    }

    /// `"org.apache.kafka:kafka-clients:3.9.1"`
    fn whole(&self, index: usize, literal: &Literal<'_>) -> Option<Coordinates> {
        let (start, rest) = literal.text.split_once(':')?;
        // Replacing variables is slow, and most literals are about something else.
        let is_relevant = start.starts_with('$') || !rest.contains('$') || {
            let artifact = rest.split(':').next()?;
            Kind::of(start, artifact).is_some() || libraries::may_depend_on_clients(start, artifact)
        };
        let filled = is_relevant.then(|| self.filled_in(literal.text)).flatten();
        let mut parts = filled.as_deref().unwrap_or(literal.text).split('@').next()?.split(':');
        let (group, artifact) =
            parts.next().zip(parts.next()).filter(|(group, name)| is_artifact(group, name))?;
        let version = parts.next();
        let evidence = Kind::of(group, artifact).and_then(|kind| match version {
            Some(version) if version.contains('$') => {
                Some(self.unrecognised(index, self.scripts[index].1.line(literal.start)))
            }
            Some("") => Some(self.version_after(index, literal.end, kind, artifact)),
            Some(version) => {
                let raw =
                    literal.text.rsplit(':').next().filter(|_| parts.next().is_none()).unwrap_or(version);
                Some(self.say(kind, artifact, &self.written(index, literal, raw, version)))
            }
            None => None,
        });
        Some(Coordinates {
            group: group.into(),
            artifact: artifact.into(),
            has_version: version.is_some(),
            evidence,
        })
    }

    /// `group: 'org.apache.kafka', name: 'kafka-clients', version: v`,
    /// `"org.apache.kafka" % "kafka-clients" % v`
    fn in_parts(&self, index: usize, group: &Literal<'_>, name: &Literal<'_>) -> Option<Coordinates> {
        let text = self.scripts[index].1.text();
        let separator =
            text[group.end..name.start].trim_matches(|c: char| c.is_whitespace() || ",:=".contains(c));
        let is_pair = text[group.end..name.start].contains([',', '%', '='])
            && matches!(separator, "" | "name" | "%" | "%%" | "%%%");
        let kind = Kind::of(group.text, name.text);
        if !is_pair || kind.is_none() && !libraries::may_depend_on_clients(group.text, name.text) {
            return None;
        }
        let has_version =
            text[name.end..].trim_start().starts_with([',', '%']) || text[name.end..].starts_with(" rev");
        is_artifact(group.text, name.text).then(|| Coordinates {
            group: group.text.into(),
            artifact: name.text.into(),
            has_version,
            evidence: kind
                .filter(|_| has_version)
                .map(|kind| self.version_after(index, name.end, kind, name.text)),
        })
    }

    /// `id("org.springframework.boot") version "3.2.1"`
    fn plugin(&self, index: usize, literal: &Literal<'_>) -> Option<Coordinates> {
        let (before, after) = self.scripts[index].1.text().split_at(literal.start);
        let before = before.trim_end_matches(['(', ' ', '\t', ':', '=']);
        if !before.ends_with("id") && !before.ends_with("plugin") {
            return None;
        }
        let after = after[literal.end - literal.start..].trim_start_matches([')', ' ', '\t', '.', ',']);
        let has_version = after.starts_with("version");
        let kind = Coordinates::kind(literal.text, "").filter(|_| has_version);
        let evidence = kind.map(|kind| self.version_after(index, literal.end, kind, literal.text));
        Some(Coordinates { group: literal.text.into(), artifact: String::new(), has_version, evidence })
    }

    /// `[org.apache.kafka/kafka-clients "3.9.1"]`, `org.apache.kafka/kafka-clients {:mvn/version "3.9.1"}`
    fn clojure(&self, index: usize) -> Option<(usize, Coordinates)> {
        let script = &self.scripts[index].1;
        let name = "org.apache.kafka/kafka-clients";
        let end = script.text().find(name)? + name.len();
        let version = script.literals().into_iter().find(|literal| literal.start >= end)?;
        let version = Version {
            text: version.text.into(),
            script: index,
            at: version.start,
            name: None,
            is_reassigned: false,
        };
        let evidence = Some(self.say(Kind::Clients, CLIENTS, &version));
        Some((
            end,
            Coordinates { group: KAFKA_GROUP.into(), artifact: CLIENTS.into(), has_version: true, evidence },
        ))
    }

    /// The version that follows an artifact: a literal or a variable, behind signs and a word that says so.
    fn behind(&self, index: usize, end: usize) -> Option<Version> {
        let text = self.scripts[index].1.text();
        let signs: &[char] = &[')', ']', ' ', '\t', '\r', '\n', '.', ',', '%', '+', ':', '=', '(', '{'];
        let mut rest = text[end..].trim_start_matches(signs);
        for word in ["version", "versionRef", "strictly", "require", "prefer", "rev", "force"] {
            let behind = rest
                .strip_prefix(word)
                .filter(|behind| behind.starts_with(signs) || behind.starts_with("Ref"));
            if let Some(behind) = behind {
                rest = behind.strip_prefix("Ref").unwrap_or(behind).trim_start_matches(signs);
            }
        }
        let at = text.len() - rest.len();
        // A version stands on the same line, or the coordinates are spread over one argument a line.
        if text[end..at].matches('\n').count() > 1 {
            return None;
        }
        if rest.starts_with(['"', '\'']) {
            let literal = self.scripts[index].1.literals().into_iter().find(|literal| literal.start == at)?;
            return Some(self.written(index, &literal, literal.text, &self.filled_in(literal.text)?));
        }
        let name: String =
            rest.chars().take_while(|next| next.is_alphanumeric() || "_.$[]\"'()".contains(*next)).collect();
        self.variable(&name, 0)
    }

    /// A version that a literal holds, or whose name it holds.
    fn written(&self, index: usize, literal: &Literal<'_>, raw: &str, filled_in: &str) -> Version {
        let by_name = raw
            .strip_prefix('$')
            .or_else(|| (!is_version(raw)).then_some(raw))
            .and_then(|name| self.variable(name, 0));
        by_name.unwrap_or_else(|| Version {
            text: filled_in.into(),
            script: index,
            at: literal.start,
            name: None,
            is_reassigned: false,
        })
    }

    /// The value of a variable: `kafkaVersion`, `versions.kafka`, `${property("kafkaVersion")}`, `V.kafka`.
    fn variable(&self, expression: &str, depth: usize) -> Option<Version> {
        let inner = expression.trim_start_matches(['$', '{']).trim_end_matches('}').trim();
        let inner = inner
            .trim_end_matches(['(', ')', '[', ']'])
            .trim_end_matches(".get")
            .trim_end_matches(".toString");
        let quoted = inner.split(['"', '\'']).nth(1);
        // Looking up one name twice would double the work at each level of a circular definition.
        let last = inner.rsplit_once('.').map(|(_, last)| last);
        let mut names = [quoted, Some(inner), last].into_iter().flatten().filter(|name| !name.is_empty());
        names.find_map(|name| self.assigned(name, depth))
    }

    /// The version that is assigned to exactly this name.
    fn assigned(&self, name: &str, depth: usize) -> Option<Version> {
        for (index, (_, script)) in self.scripts.iter().enumerate() {
            for literal in script.assigned(name) {
                if is_version(literal.text) {
                    return self
                        .overriding_property(script, &literal)
                        .or_else(|| Some(self.version(index, &literal, name)));
                }
                if depth < DEEPEST && literal.text.starts_with('$') {
                    return self.variable(literal.text, depth + 1);
                }
            }
        }
        None
    }

    fn version(&self, script: usize, literal: &Literal<'_>, name: &str) -> Version {
        let mut all = self.scripts[script].1.assigned(name);
        let is_reassigned = all.any(|other| is_version(other.text) && other.text != literal.text);
        Version {
            text: literal.text.into(),
            script,
            at: literal.start,
            name: Some(name.into()),
            is_reassigned,
        }
    }

    /// The value in `gradle.properties` that replaces the literal in `findProperty('kafka') ?: '3.9.1'`.
    fn overriding_property(&self, script: &Script, fallback: &Literal<'_>) -> Option<Version> {
        let (_, lookup) = script.text()[..fallback.start].rsplit(['\n', ';']).next()?.split_once("ropert")?;
        let name = lookup.split(['"', '\'']).nth(1).filter(|_| lookup.contains('?'))?;
        let files =
            self.scripts.iter().enumerate().filter(|(_, (path, _))| path.ends_with("gradle.properties"));
        let mut values = files.filter_map(|(index, (_, file))| Some((index, file.assigned(name).next()?)));
        values.next().map(|(index, literal)| self.version(index, &literal, name))
    }

    /// A literal with its variables filled in; `None` where one of them is not known.
    fn filled_in(&self, text: &str) -> Option<String> {
        let mut filled = String::new();
        let mut rest = text;
        while let Some(start) = rest.find('$') {
            filled.push_str(&rest[..start]);
            let expression = &rest[start..];
            let end = if expression.starts_with("${") {
                expression.find('}')? + 1
            } else {
                end_of_name(expression)
            };
            match self.variable(&expression[..end], 0) {
                Some(version) => filled.push_str(&version.text),
                None => filled.push_str(&self.plain_variable(&expression[..end])?),
            }
            rest = &expression[end..];
        }
        Some(filled + rest)
    }

    /// A variable that holds no version: `$quarkusPlatformGroupId`.
    fn plain_variable(&self, expression: &str) -> Option<String> {
        let name = expression.trim_start_matches(['$', '{']).trim_end_matches('}');
        self.scripts
            .iter()
            .find_map(|(_, script)| script.assigned(name).next().map(|literal| literal.text.to_owned()))
    }

    fn say(&self, kind: Kind, artifact: &str, version: &Version) -> Evidence {
        let (path, script) = &self.scripts[version.script];
        Evidence::new(kind, artifact, &version.text, path, script.line(version.at), version.name.as_deref())
            .doubted(version.is_reassigned.then_some("the variable is also given another version"))
    }
}

/// Where `$kafkaVersion` or `$versions.kafka` ends in a text.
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

/// Whether two texts can be a group and an artifact, unlike a host and a port or the name of an image.
fn is_artifact(group: &str, artifact: &str) -> bool {
    group.contains('.')
        && group.starts_with(|first: char| first.is_ascii_alphabetic())
        && group.chars().all(|c| c.is_ascii_alphanumeric() || ".-_".contains(c))
        && artifact.starts_with(|first: char| first.is_ascii_alphabetic())
        && !artifact.split('_').next().is_some_and(|name| name.contains([' ', '.']))
}

/// Whether a text is a version and not the name of one.
fn is_version(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '[' | '(' | ']' | '+'))
        || text.starts_with("latest.")
}
