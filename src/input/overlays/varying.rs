//! Finds the client settings of a chart that depend on chance, the time, the cluster or the release's history.
//! One render shows only one of their outcomes.

use std::{
    collections::{HashMap, HashSet},
    ops::Range,
};

use super::{
    kustomization::is_listed,
    mentions::{guarantee_key, has_client_settings, mentions, words},
    strict_yaml,
};
use crate::{input::document::UNKNOWN, kafka::is_secret_key};

const FUNCTIONS: &str =
    "ago lookup now randAlpha randAlphaNum randAscii randBytes randInt randNumeric shuffle uuidv4";
const FIELDS: [&str; 3] = [".Release.IsInstall", ".Release.IsUpgrade", ".Release.Revision"];
/// The functions that make a choice. Without one, the namespace is only a part of a name or an address.
const COMPARISONS: &str = "contains dig eq get has hasKey hasPrefix hasSuffix index ne pluck regexMatch";
const SETTING_WORDS: &str = "applicationid client consumer group kafka producer topic transaction";
/// The longest chain of named templates that a value is followed through.
const MAX_CALL_DEPTH: usize = 16;
const MAX_KEY_BYTES: usize = 1000;

/// The code between `{{` and `}}`, without trim markers.
struct Action<'a> {
    code: &'a str,
    /// The code, extended to the `end` of its block if it opens one.
    range: Range<usize>,
}

impl<'a> Action<'a> {
    fn keyword(&self) -> &'a str {
        words(self.code).next().unwrap_or_default()
    }

    fn is_block(&self) -> bool {
        self.range.len() > self.code.len()
    }

    /// Returns the functions, fields and variables.
    fn names(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        let unquoted = self.code.split(['"', '`']).step_by(2);
        unquoted.flat_map(|code| code.split(|c: char| !c.is_alphanumeric() && !"$._".contains(c)))
    }

    fn assigned_variable(&self) -> Option<&'a str> {
        let name = self.code.split_once('=')?.0.trim_end_matches([':', ' ']);
        (name.starts_with('$') && !name.contains(' ')).then_some(name)
    }

    fn defined_name(&self) -> Option<&'a str> {
        strings(self.code).next().filter(|_| self.keyword() == "define")
    }
}

fn strings(code: &str) -> impl Iterator<Item = &str> {
    code.split(['"', '`']).skip(1).step_by(2)
}

struct Template<'a> {
    text: &'a str,
    /// The text with spaces in place of its actions.
    literal: String,
    actions: Vec<Action<'a>>,
}

impl<'a> Template<'a> {
    fn parse(text: &'a str) -> Self {
        let (mut literal, mut actions, mut open) = (String::new(), Vec::<Action<'_>>::new(), Vec::new());
        while let Some((before, rest)) = text[literal.len()..].split_once("{{") {
            let is_padding = |c: char| c == '-' || c.is_whitespace();
            let rest = rest.trim_start_matches(is_padding);
            let comment = rest.starts_with("/*").then(|| rest.find("*/")).flatten().unwrap_or(0);
            let Some(length) = rest[comment..].find("}}").map(|at| comment + at) else { break };
            let start = text.len() - rest.len();
            literal.push_str(before);
            literal.push_str(&" ".repeat(start + length + 2 - literal.len()));
            let code = if comment > 0 { "" } else { rest[..length].trim_end_matches(is_padding) };
            let action = Action { code, range: start..start + code.len() };
            match code.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default() {
                "block" | "define" | "if" | "range" | "with" => open.push(vec![actions.len()]),
                "else" => open.last_mut().into_iter().for_each(|block| block.push(actions.len())),
                "end" => open.pop().into_iter().flatten().for_each(|index| actions[index].range.end = start),
                _ => {}
            }
            actions.push(action);
        }
        literal.push_str(&text[literal.len()..]);
        Self { text, literal, actions }
    }

    /// Returns the outermost actions that vary. Adds each named template that yields one such value to `helpers`.
    fn varying(&self, helpers: &mut HashSet<&'a str>) -> Vec<&Action<'a>> {
        let (mut found, mut variables, mut helper) = (Vec::<&Action<'_>>::new(), HashSet::new(), None);
        for action in &self.actions {
            if let Some(name) = action.defined_name() {
                let has_keys =
                    || [": ", ":\n", "="].iter().any(|end| self.literal[action.range.clone()].contains(end));
                helper = Some((name, action.range.end)).filter(|_| !has_keys());
                variables.clear();
                continue;
            }
            let varies = |name: &str| {
                is_listed(name, FUNCTIONS)
                    || name.contains(".Capabilities.")
                    || name.ends_with(".Release.Namespace")
                        && action.names().any(|other| is_listed(other, COMPARISONS))
                    || FIELDS.iter().any(|field| name.ends_with(field))
                    || name.split('.').next().is_some_and(|variable| variables.contains(variable))
            };
            let is_nested = found.last().is_some_and(|outer| outer.range.contains(&action.range.start));
            if is_nested
                || action.names().any(varies)
                || strings(action.code).any(|name| helpers.contains(name))
            {
                variables.extend(action.assigned_variable().filter(|name| *name != "$_"));
                helpers.extend(helper.filter(|(_, end)| action.range.start < *end).map(|(name, _)| name));
                found.extend((!is_nested).then_some(action));
            }
        }
        found
    }

    /// Returns the text that names the value at `offset`. The name of a variable is on the line above its `value`.
    fn key_at(&self, offset: usize) -> &str {
        let before =
            (offset.saturating_sub(MAX_KEY_BYTES)..offset).find_map(|at| self.literal.get(at..offset));
        let before = before.unwrap_or_default();
        let (above, line) = before.rsplit_once('\n').unwrap_or(("", before));
        let previous = above.trim_end().rfind('\n').map_or(0, |at| at + 1);
        let continues = self.literal[offset - line.len()..].trim_start().starts_with("value")
            || line.trim().is_empty() && above.trim_end().ends_with(':');
        if continues { &before[previous..] } else { line }
    }
}

/// Whether a text names a client setting other than a credential.
fn names_setting(text: &str) -> bool {
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    let mut names = lines.flat_map(words).filter(|word| !is_secret_key(word));
    text.contains("kind: KafkaConnect")
        || names.any(|name| has_client_settings(name) || name != "retries" && guarantee_key(name).is_some())
}

/// Returns the texts of a chart's templates and values files, with an unknown value in place of each varying one
/// that a client may get. Fails with the index of the text and the line if a choice between settings varies.
pub(crate) fn mask_varying_values(texts: &[&str]) -> Result<Vec<String>, (usize, usize)> {
    let templates: Vec<_> = texts.iter().map(|text| Template::parse(text)).collect();
    let (mut helpers, mut varying) = (HashSet::new(), Vec::new());
    for _ in 0..MAX_CALL_DEPTH {
        let known = helpers.len();
        varying = templates.iter().map(|template| template.varying(&mut helpers)).collect();
        if helpers.len() == known {
            break;
        }
    }
    let insertions = std::cell::LazyCell::new(|| insertions(&templates));
    let mut visited = HashSet::new();
    let mut inserts_setting = |text| {
        let mut pending = vec![text];
        while let Some(text) = pending.pop() {
            if names_setting(text) {
                return true;
            }
            let values = words(text).filter_map(|word| Some(&word[word.find(".Values.")?..]));
            let names = values.chain(strings(text)).filter(|name| visited.insert(*name));
            pending.extend(names.filter_map(|name| insertions.get(name)).flatten());
        }
        false
    };
    let mut all = Vec::new();
    for (index, (template, actions)) in templates.iter().zip(varying).enumerate() {
        let (text, mut parts, mut done) = (template.text, Vec::new(), 0);
        for action in actions {
            let key = template.key_at(action.range.start);
            let is_assignment = action.assigned_variable().is_some();
            let is_value = !action.is_block()
                && !is_assignment
                && !key.trim().is_empty()
                && !mentions(action.code, "b64enc indent toyaml tojson");
            if is_value {
                let name = key.rsplit_once([':', '=']).map_or(key, |(name, _)| name);
                if names_setting(name) || mentions(name, SETTING_WORDS) && !words(name).any(is_secret_key) {
                    parts.extend([&text[done..action.range.start], "`", UNKNOWN, "`"]);
                    done = action.range.end;
                }
            } else if names_setting(key) || inserts_setting(&text[action.range.clone()]) {
                return Err((index, text[..action.range.start].lines().count()));
            }
        }
        all.push(parts.concat() + &text[done..]);
    }
    Ok(all)
}

/// Returns the text of each named template, and of each value by a path such as `.Values.env`.
fn insertions<'a>(templates: &[Template<'a>]) -> HashMap<String, Vec<&'a str>> {
    let mut found = HashMap::<_, Vec<_>>::new();
    for Template { text, actions, .. } in templates {
        for (name, action) in actions.iter().filter_map(|action| Some((action.defined_name()?, action))) {
            found.entry(name.to_owned()).or_default().push(&text[action.range.clone()]);
        }
        let roots = strict_yaml::parse(text.as_bytes()).unwrap_or_default();
        let mut pending: Vec<_> = roots.iter().map(|root| (".Values".to_owned(), root)).collect();
        while let Some((path, node)) = pending.pop() {
            let fields = node.fields().filter(|_| path.len() < MAX_KEY_BYTES);
            pending.extend(fields.map(|(key, value)| (format!("{path}.{key}"), value)));
            found.entry(path).or_default().extend(text.get(node.span().start..node.span().end));
        }
    }
    found
}
