//! Finds the client settings of a chart that depend on chance, the time, the cluster or the release's history.
//! One render shows only one of their outcomes.

use std::{
    collections::{HashMap, HashSet},
    ops::Range,
};

use super::{kustomization::is_listed, strict_yaml};
use crate::{
    input::{
        document::UNKNOWN,
        search::{guarantee_key, has_client_settings, mentions, words},
        syntax::yaml::TemplateAction,
    },
    kafka::is_secret_key,
};

const FUNCTIONS: &str =
    "ago lookup now randAlpha randAlphaNum randAscii randBytes randInt randNumeric shuffle uuidv4";
const FIELDS: [&str; 3] = [".Release.IsInstall", ".Release.IsUpgrade", ".Release.Revision"];
/// The functions that make a choice. Without one, the namespace is only a part of a name or an address.
const COMPARISONS: &str = "contains dig eq get has hasKey hasPrefix hasSuffix index ne pluck regexMatch";
const SETTING_WORDS: &str = "applicationid client consumer group kafka producer topic transaction";
/// The fields whose contents a client may get under any name.
const INPUT_FIELDS: &str = "args command data env envFrom stringData";
/// The parts of names that may configure a client, or load its settings from elsewhere, without naming Kafka.
const LOADING_WORDS: &str = "catalina configimport configlocation configmapref envfrom java jvm messaging \
    micronaut profile quarkus retries secretref spring";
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

    /// Returns the map that the action changes in place.
    fn changed_map(&self) -> Option<&'a str> {
        let names = self.names().filter(|name| !name.is_empty());
        names
            .skip_while(|name| {
                !is_listed(name, "merge mergeOverwrite mustMerge mustMergeOverwrite set unset")
            })
            .nth(1)
    }

    fn defined_name(&self) -> Option<&'a str> {
        let name = strings(self.code).next()?;
        (self.keyword() == "define").then_some(name)
    }

    /// Whether the action's output is only the value of `key`, rather than a name, a block or encoded text.
    fn is_value_of(&self, key: &str, is_input: bool) -> bool {
        let is_input_field = |word: &str| word == "name" || is_listed(word, INPUT_FIELDS);
        if self.is_block() || (is_input && words(key).last().is_some_and(is_input_field)) {
            return false;
        }
        self.assigned_variable().is_none()
            && !key.trim().is_empty()
            && !mentions(self.code, "b64enc indent toyaml tojson")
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
    /// Whether the text is neither a resource nor a named template, so that only `tpl` evaluates it.
    is_values: bool,
}

impl<'a> Template<'a> {
    fn parse(text: &'a str) -> Self {
        let mut literal = String::new();
        let mut actions = Vec::<Action<'_>>::new();
        let mut open = Vec::new();
        while let Some((before, rest)) = text[literal.len()..].split_once("{{") {
            let is_padding = |c: char| c == '-' || c.is_whitespace();
            let rest = rest.trim_start_matches(is_padding);
            let comment = if rest.starts_with("/*") { rest.find("*/").unwrap_or(0) } else { 0 };
            let Some(length) = rest[comment..].find("}}").map(|at| comment + at) else { break };
            let start = text.len() - rest.len();
            literal.push_str(before);
            literal.push_str(&" ".repeat(start + length + 2 - literal.len()));

            let code = if comment > 0 { "" } else { rest[..length].trim_end_matches(is_padding) };
            let action = Action { code, range: start..start + code.len() };
            match TemplateAction::of(code) {
                TemplateAction::Open => open.push(vec![actions.len()]),
                TemplateAction::Else => {
                    if let Some(block) = open.last_mut() {
                        block.push(actions.len());
                    }
                }
                TemplateAction::End => {
                    for index in open.pop().unwrap_or_default() {
                        actions[index].range.end = start;
                    }
                }
                _ => {}
            }
            actions.push(action);
        }

        literal.push_str(&text[literal.len()..]);
        let is_values = !literal.lines().any(|line| line.starts_with("apiVersion:"))
            && actions.iter().all(|action| action.defined_name().is_none());
        Self { text, literal, actions, is_values }
    }

    /// Returns the outermost actions that vary. Adds the named templates and values keys with such a value to `helpers`.
    fn varying(&self, helpers: &mut HashSet<&'a str>) -> Vec<&Action<'a>> {
        let mut outermost = Vec::<&Action<'_>>::new();
        let mut variables = HashSet::new();
        let mut helper = None;
        for action in &self.actions {
            if let Some(name) = action.defined_name() {
                let has_keys =
                    [": ", ":\n", "="].iter().any(|end| self.literal[action.range.clone()].contains(end));
                helper = if has_keys { None } else { Some((name, action.range.end)) };
                variables.clear();
                continue;
            }

            let is_compared_namespace = |name: &str| {
                name.ends_with(".Release.Namespace")
                    && action.names().any(|other| is_listed(other, COMPARISONS))
            };
            let is_varying_value = |name: &str| {
                name.contains("Values.") && name.rsplit('.').next().is_some_and(|key| helpers.contains(key))
            };
            let varies = |name: &str| {
                is_listed(name, FUNCTIONS)
                    || name.contains(".Capabilities.")
                    || is_compared_namespace(name)
                    || is_varying_value(name)
                    || FIELDS.iter().any(|field| name.ends_with(field))
                    || name.split('.').next().is_some_and(|variable| variables.contains(variable))
            };
            let is_nested = outermost.last().is_some_and(|outer| outer.range.contains(&action.range.start));
            let is_varying = is_nested
                || action.names().any(varies)
                || strings(action.code).any(|name| helpers.contains(name));
            if !is_varying {
                continue;
            }

            // Whatever the action assigns, defines or changes varies too.
            variables.extend(action.assigned_variable().filter(|name| *name != "$_"));
            helpers.extend(helper.filter(|(_, end)| action.range.start < *end).map(|(name, _)| name));
            match action.changed_map() {
                Some(map) if map.contains(".Values") => helpers.extend(strings(action.code).next()),
                map => variables.extend(map.filter(|map| map.starts_with('$') && *map != "$")),
            }
            if self.is_values {
                let key = self
                    .parents(action)
                    .next()
                    .filter(|key| !is_listed(key, "name value") && !is_secret_key(key));
                helpers.extend(key);
            }

            if !is_nested {
                outermost.push(action);
            }
        }
        outermost
    }

    /// Returns the keys below which an action's output appears, innermost first.
    fn parents(&self, action: &Action<'_>) -> impl Iterator<Item = &'a str> {
        let indent = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
        let before = &self.text[..action.range.start];
        let line_start = &self.literal[before.rfind('\n').map_or(0, |at| at + 1)..before.len()];

        let block = self.text[action.range.clone()].lines().zip(self.literal[action.range.clone()].lines());
        let written =
            block.skip(1).find(|(_, literal)| !literal.trim().is_empty()).map(|(line, _)| indent(line));
        let piped =
            words(&self.text[action.range.clone()]).skip_while(|word| !word.ends_with("indent")).nth(1);
        // A list may be indented as far as its key.
        let piped = piped.and_then(|width| width.parse::<usize>().ok()).map(|width| width.saturating_add(1));

        let mut limit = if line_start.trim().is_empty() {
            written.or(piped).unwrap_or(usize::MAX)
        } else if line_start.trim_start().starts_with('#') {
            0
        } else {
            usize::MAX
        };
        before.lines().rev().take_while(|line| !line.contains("define \"")).filter_map(move |line| {
            let key = line[indent(line)..].split_once(':')?.0;
            (indent(line) < limit && !key.starts_with(['{', '#'])).then(|| {
                limit = indent(line);
                key
            })
        })
    }

    /// Whether an action's output may become a container's variable, argument or file.
    fn is_input(&self, action: &Action<'_>) -> bool {
        let key = self.key_at(action.range.start);
        let block = &self.literal[action.range.clone()];
        let parents: Vec<_> = self.parents(action).collect();
        let is_fragment = !self.is_values && !parents.iter().any(|key| is_listed(key, "metadata spec"));
        let may_be_input_in_values = || {
            self.is_values
                && !parents.iter().any(|key| mentions(key, "annotations labels name"))
                && !key.trim().is_empty()
                && !key.contains('#')
        };

        parents.iter().any(|key| is_listed(key, INPUT_FIELDS))
            || [key, block].iter().any(|text| text.contains("name:") && text.contains("value:"))
            || may_be_input_in_values()
            || (is_fragment && block.lines().any(|line| line.trim_start().starts_with([':', '='])))
    }

    /// Whether an action emits a key that is computed or is not a credential. All keys of a Secret that
    /// generates a password or a certificate count as credentials, unless one of `texts` uses them in a setting.
    fn emits_key(&self, action: &Action<'_>, texts: &[&str]) -> bool {
        let is_generated =
            self.literal.contains("kind: Secret") && mentions(self.text, "rand uuid password cert tls");
        let is_used = |name: &str, text: &str| {
            let reads_key = |variable: &str| variable.contains(&format!("key: {name}"));
            text.contains(&format!("$({name})"))
                || text.contains(&format!("${{{name}"))
                || text.split("- name:").any(|variable| reads_key(variable) && names_setting(variable))
        };
        let is_credential = |name: &str| {
            is_secret_key(name) || (is_generated && !texts.iter().any(|text| is_used(name, text)))
        };

        let lines = self.key_at(action.range.start).lines().chain(self.literal[action.range.clone()].lines());
        let names: Vec<_> = lines
            .map(str::trim)
            .filter(|line| line.contains([':', '=']) && !line.starts_with('#'))
            .map(|line| {
                line.trim_start_matches("- name:").split([':', '=']).next().and_then(|key| words(key).next())
            })
            .filter(|name| {
                !name.is_some_and(|name| {
                    is_listed(name, INPUT_FIELDS)
                        || is_listed(name, "key name optional secretKeyRef value valueFrom")
                })
            })
            .collect();

        if names.is_empty() {
            let first = self.actions.partition_point(|other| other.range.start < action.range.start);
            let mut inner =
                self.actions[first..].iter().take_while(|other| other.range.start < action.range.end);
            return inner.any(|other| {
                !other.is_block()
                    && other.assigned_variable().is_none()
                    && !other.code.is_empty()
                    && !is_listed(other.keyword(), "end fail")
            });
        }
        !names.into_iter().all(|name| name.is_some_and(is_credential))
    }

    /// Whether a block only adds or leaves out whole entries of literal text, none of which may configure a client.
    fn guards_unrelated_text(&self, action: &Action<'_>) -> bool {
        let first = self.actions.partition_point(|other| other.range.start < action.range.start);
        let mut inner = self.actions[first..].iter().take_while(|other| other.range.start < action.range.end);
        let key = self.key_at(action.range.start);
        let block = &self.literal[action.range.clone()];
        action.is_block()
            && inner.all(|other| other.code.is_empty() || is_listed(other.keyword(), "if else end"))
            && words(key).all(|word| is_listed(word, "data env"))
            && block.trim_start().lines().next().is_some_and(|first| first.contains(':') && !first.starts_with("value"))
            // In an application's own YAML, a short key such as `retries` gets its meaning from the keys above it.
            && !self.parents(action).any(|key| mentions(key, SETTING_WORDS) || mentions(key, "messaging spring"))
            && !names_setting(block)
            && !mentions(block, LOADING_WORDS)
    }

    /// Returns the text that names the value at `offset`. The name of a variable is on the line above its `value`.
    fn key_at(&self, offset: usize) -> &str {
        let before =
            (offset.saturating_sub(MAX_KEY_BYTES)..offset).find_map(|at| self.literal.get(at..offset));
        let before = before.unwrap_or_default();
        let (above, line) = before.rsplit_once('\n').unwrap_or(("", before));
        let previous = above.trim_end().rfind('\n').map_or(0, |at| at + 1);
        let is_open_key = || {
            let rest = &self.text[offset - before.len() + above.trim_end().len()..];
            above.trim_end().ends_with(':') && rest.lines().next().is_none_or(|rest| rest.trim().is_empty())
        };
        let continues = self.literal[offset - line.len()..].trim_start().starts_with("value")
            || (line.trim().is_empty() && is_open_key());
        if continues { &before[previous..] } else { line }
    }
}

/// Whether a text names a client setting other than a credential.
fn names_setting(text: &str) -> bool {
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    let mut names = lines.flat_map(words).filter(|word| !is_secret_key(word));
    text.contains("kind: KafkaConnect")
        || names.any(|name| has_client_settings(name) || (name != "retries" && guarantee_key(name).is_some()))
}

/// The texts of a chart's templates and values files, prepared for rendering.
#[derive(Default)]
pub(crate) struct MaskedChart {
    /// The texts, with an unknown value in place of each varying one that a client may get.
    pub(crate) texts: Vec<String>,
    /// The index of the text and the line of the first choice between settings that varies.
    pub(crate) first_choice: Option<(usize, usize)>,
    /// The texts without those choices. If they render the same templates, no choice has any effect. A template with a
    /// choice is left empty, and a choice in a named template or a value fails if it is reached.
    pub(crate) without_choices: Vec<String>,
}

/// Returns the offset of a block in `text` that names `variable`, and that only some renders have.
pub(crate) fn varying_mention(text: &str, variable: &str) -> Option<usize> {
    let template = Template::parse(text);
    let mut blocks = template.varying(&mut HashSet::new()).into_iter().map(|action| action.range.clone());
    blocks
        .find(|block| words(&template.literal[block.clone()]).any(|word| word == variable))
        .map(|block| block.start)
}

pub(crate) fn mask_varying_values(texts: &[&str]) -> MaskedChart {
    let templates: Vec<_> = texts.iter().map(|text| Template::parse(text)).collect();
    let varying = varying_actions(&templates);

    let insertions = std::cell::LazyCell::new(|| insertions(&templates));
    let uses_kafka =
        std::cell::LazyCell::new(|| texts.iter().any(|text| mentions(text, "kafka bootstrap broker")));
    let mut visited = HashSet::new();
    let mut inserts_setting = |code| {
        let mut pending = vec![code];
        while let Some(text) = pending.pop() {
            // A named template with a whole workload may pass its arguments on under any name.
            if names_setting(text) || (text != code && text.contains("containers:")) {
                return true;
            }
            let values = words(text).filter_map(|word| Some(&word[word.find(".Values.")?..]));
            let names = values.chain(strings(text)).filter(|name| visited.insert(*name));
            pending.extend(names.filter_map(|name| insertions.get(name)).flatten());
        }
        false
    };

    let mut masked = MaskedChart::default();
    for (index, (template, actions)) in templates.iter().zip(varying).enumerate() {
        let text = template.text;
        let mut parts = Vec::new();
        let mut done = 0;
        let mut has_choice = false;
        for action in actions.into_iter().filter(|action| !template.guards_unrelated_text(action)) {
            let key = template.key_at(action.range.start);
            let is_assignment = action.assigned_variable().is_some();
            let is_input = !is_assignment && template.is_input(action) && template.emits_key(action, texts);
            let code = &text[action.range.clone()];

            // A varying value that a client may get becomes an unknown one.
            if action.is_value_of(key, is_input) {
                let name = key.rsplit_once([':', '=']).map_or(key, |(name, _)| name);
                let resembles_setting = || mentions(name, SETTING_WORDS) && !words(name).any(is_secret_key);
                if is_input || names_setting(name) || resembles_setting() {
                    parts.extend(
                        [&text[done..action.range.start], "`", UNKNOWN, "`"].map(|part| (part, true)),
                    );
                    done = action.range.end;
                }
                continue;
            }

            // In `without_choices`, a varying choice gets a `fail` before it, or empties its template.
            let loads_variables = key.contains("envFrom") || code.contains("envFrom");
            let may_reach_client =
                is_input && (*uses_kafka || loads_variables) && !code.contains("kind: Job");
            if may_reach_client || names_setting(key) || inserts_setting(code) {
                masked
                    .first_choice
                    .get_or_insert_with(|| (index, text[..action.range.start].lines().count()));
                let failure = if action.keyword() == "else" {
                    "else if fail `varies` }}{{ "
                } else {
                    "fail `varies` }}{{ "
                };
                parts.extend([(&text[done..action.range.start], true), (failure, false)]);
                done = action.range.start;
                has_choice = true;
            }
        }

        parts.push((&text[done..], true));
        masked.texts.push(parts.iter().filter(|(_, is_real)| *is_real).map(|(part, _)| *part).collect());
        let is_resource =
            !template.is_values && template.actions.iter().all(|action| action.defined_name().is_none());
        let kept = if has_choice && is_resource {
            String::new()
        } else {
            parts.iter().map(|(part, _)| *part).collect()
        };
        masked.without_choices.push(kept);
    }
    masked
}

/// Returns the varying actions of each template. It repeats the search until no further named template or value varies.
fn varying_actions<'t, 'a>(templates: &'t [Template<'a>]) -> Vec<Vec<&'t Action<'a>>> {
    let mut helpers = HashSet::new();
    let mut varying = Vec::new();
    for _ in 0..MAX_CALL_DEPTH {
        let helpers_before = helpers.len();
        varying = templates.iter().map(|template| template.varying(&mut helpers)).collect();
        if helpers.len() == helpers_before {
            break;
        }
    }
    varying
}

/// Returns the text of each named template, and of each value by a path such as `.Values.env`.
fn insertions<'a>(templates: &[Template<'a>]) -> HashMap<String, Vec<&'a str>> {
    let mut by_name = HashMap::<_, Vec<_>>::new();
    for Template { text, actions, .. } in templates {
        for (name, action) in actions.iter().filter_map(|action| Some((action.defined_name()?, action))) {
            by_name.entry(name.to_owned()).or_default().push(&text[action.range.clone()]);
        }

        let roots = strict_yaml::parse(text.as_bytes()).unwrap_or_default();
        let mut pending: Vec<_> = roots.iter().map(|root| (".Values".to_owned(), root)).collect();
        while let Some((path, node)) = pending.pop() {
            if path.len() < MAX_KEY_BYTES {
                pending.extend(node.fields().map(|(key, value)| (format!("{path}.{key}"), value)));
            }
            by_name.entry(path).or_default().extend(text.get(node.span().start..node.span().end));
        }
    }
    by_name
}
