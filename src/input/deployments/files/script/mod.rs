//! Reads the connector JSON in shell scripts: a quoted `curl` argument or a here-document.
//!
//! The script itself is not parsed. A body is recognised by how it starts, so it is also found inside
//! functions, loops and command substitutions.
//!
//! Start with `read` below, which turns a script into a read-only `Deployment` with one client for each connector.
//! `word.rs` removes the shell's quoting from a body.

mod word;

use self::word::ShellText;
use crate::{
    base::source::{Source, Span},
    input::{
        deployments::container::{Contents, Deployment, Part, connectors},
        document::{Gap, GapKind, Host, Limit, MAX_OFFSET, Syntax},
        syntax::{
            json,
            tree::{Content, Member, Node},
        },
    },
};

const SIZE_LIMIT: Limit = Limit::new(1, "MiB in a shell script with connectors");
const CONNECTOR_CLASS: &str = "connector.class";

/// Reads the connectors in a shell script. Returns `None` if it contains none.
pub(crate) fn read(source: &Source) -> Option<Deployment> {
    if !source.contains_any(&[CONNECTOR_CLASS]) {
        return None;
    }
    if source.bytes().len() > SIZE_LIMIT.max << 20 {
        return Some(Deployment::unchecked(source, SIZE_LIMIT.exceeded()));
    }

    let (script, _) = source.as_utf8(MAX_OFFSET);
    let (bodies, comments) = scan(&script);
    let mut roots = Vec::new();
    let mut gaps = Vec::new();
    for body in bodies.iter().filter(|body| body.text.contains(CONNECTOR_CLASS)) {
        match json::parse_embedded(&body.text) {
            Ok(root) => roots.push((relocate(&root, body), body)),
            // Another command, such as jq or an outer shell, may still turn it into JSON.
            Err((span, cause)) => {
                let reason = format!("the connector is not valid JSON as written: {cause}");
                gaps.push(Gap::new(GapKind::SCRIPT, "scripts", reason).at(body.locate(span)));
            }
        }
    }

    let mut parts = Vec::new();
    for (root, body) in &roots {
        for connector in connectors(root).into_iter().flatten() {
            let mut part = connector.with_host(Host::Script).mask_templated_values(&script, &body.expansions);
            if body.may_add_json_members() {
                part = part.with_unseen_settings("a shell variable adds settings");
            }
            parts.push(part);
        }
    }
    if parts.is_empty() && gaps.is_empty() {
        return None;
    }

    let contents = Contents { parts, whole: Part::default(), comments };
    Some(contents.assemble_read_only(source, Syntax::Json).with_gaps(gaps))
}

/// Finds the quoted words and here-documents that start like a JSON object, and the comment lines.
fn scan(script: &str) -> (Vec<ShellText>, Vec<Span>) {
    let mut bodies = Vec::<ShellText>::new();
    let mut comments = Vec::new();
    let mut end = 0;
    let mut delimiter = None;
    for line in script.split_inclusive('\n') {
        let start = end;
        end += line.len();
        let is_new = |bodies: &[ShellText], at: usize| bodies.last().is_none_or(|body| body.end <= at);
        if is_new(&bodies, start) && line.trim_start().starts_with('#') {
            comments.push(Span::new(end - line.trim_start().len(), start + line.trim_end().len()));
            continue;
        }

        for quote in memchr::memchr2_iter(b'\'', b'"', line.as_bytes()).map(|at| start + at) {
            if is_new(&bodies, quote) && starts_object(&script[quote + 1..]) {
                bodies.push(ShellText::word(script, quote));
            }
        }

        // A here-document starts after the last line of its command, which a backslash may continue.
        delimiter = heredoc_delimiter(line).or(delimiter);
        if !line.trim_end().ends_with('\\')
            && let Some((name, is_quoted)) = delimiter.take()
            && is_new(&bodies, end)
            && starts_object(&script[end..])
        {
            let lines = script[end..].split_inclusive('\n').take_while(|line| line.trim() != name);
            let body = Span::new(end, end + lines.map(str::len).sum::<usize>());
            bodies.push(ShellText::here_document(script, body, is_quoted));
        }
    }
    (bodies, comments)
}

fn starts_object(text: &str) -> bool {
    text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(['"', '\\']))
}

/// The delimiter of the here-document that a line opens, and whether it is quoted.
fn heredoc_delimiter(line: &str) -> Option<(&str, bool)> {
    let word = line.split_once("<<")?.1.trim_start_matches(['-', ' ']);
    let unquoted = word.trim_start_matches(['\'', '"', '\\']);
    let name = unquoted.split(|next: char| next.is_whitespace() || "'\"<>|;&)".contains(next)).next()?;
    (!name.is_empty()).then_some((name, unquoted.len() < word.len()))
}

/// Copies a tree parsed from `body`, with its spans mapped to the script.
fn relocate<'a>(node: &Node<'a>, body: &ShellText) -> Node<'a> {
    let span = body.locate(node.span);
    let member = |member: &Member<'a>| Member {
        name: member.name.clone(),
        name_span: body.locate(member.name_span),
        value: relocate(&member.value, body),
    };
    match &*node.content {
        Content::Map(members) => Node::new(span, Content::Map(members.iter().map(member).collect())),
        _ => Node { span, ..node.clone() },
    }
}
