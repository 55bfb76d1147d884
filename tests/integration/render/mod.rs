//! Validates the machine-readable output of `check` against the requirements of the tools that consume it.

mod edge_cases;

use std::collections::HashSet;

use ackward::{
    finding::Severity,
    render::{TextStyle, check::Format},
};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use serde_json::Value;

fn machine_readable_formats() -> impl Iterator<Item = Format> {
    Format::ALL.into_iter().filter(|format| format.is_machine_readable())
}

fn render(format: Format) -> String {
    let mut out = Vec::new();
    format.write(&edge_cases::report(), TextStyle::default(), &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

fn render_json(format: Format) -> Value {
    serde_json::from_str(&render(format)).unwrap()
}

fn assert_valid(schema: &str, value: &Value) {
    let schema = serde_json::from_str(schema).unwrap();
    let validator = jsonschema::options().should_validate_formats(true).build(&schema).unwrap();
    let errors: Vec<String> =
        validator.iter_errors(value).map(|error| format!("{}: {error}", error.instance_path())).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn sarif_is_valid() {
    assert_valid(include_str!("schemas/sarif-2.1.0.json"), &render_json(Format::Sarif));
}

#[test]
fn gitlab_is_valid() {
    assert_valid(include_str!("schemas/gitlab.json"), &render_json(Format::Gitlab));
}

#[test]
fn rdjson_is_valid() {
    assert_valid(include_str!("schemas/rdjson.json"), &render_json(Format::Rdjson));
}

#[test]
fn the_schemas_reject_invalid_documents() {
    for (schema, wrong) in [
        (include_str!("schemas/sarif-2.1.0.json"), r#"{ "version": "2.1.0", "runs": [{ "tool": {} }] }"#),
        (include_str!("schemas/gitlab.json"), r#"[{ "description": "x" }]"#),
        (include_str!("schemas/rdjson.json"), r#"{ "diagnostics": [{ "severity": "FATAL" }] }"#),
    ] {
        let schema = serde_json::from_str(schema).unwrap();
        assert!(!jsonschema::is_valid(&schema, &serde_json::from_str(wrong).unwrap()), "{wrong}");
    }
}

#[test]
fn every_format_is_deterministic() {
    for format in Format::ALL {
        assert_eq!(render(format), render(format), "{format}");
    }
}

#[test]
fn no_format_prints_secrets_or_terminal_control_characters() {
    for format in Format::ALL {
        let text = render(format);
        for secret in edge_cases::SECRETS {
            assert!(!text.contains(secret), "{format} tells {secret}:\n{text}");
        }
        let is_control = |c: &char| ackward::render::is_unsafe(*c) && *c != '\n';
        assert_eq!(text.chars().find(is_control), None, "{format}");
        // Check the decoded strings too, because JSON escapes can hide control characters.
        if let Ok(value) = serde_json::from_str::<Value>(&text)
            && format != Format::Json
        {
            assert_eq!(
                displayed_strings(&value).iter().flat_map(|text| text.chars()).find(is_control),
                None,
                "{format}"
            );
        }
    }
}

/// Returns every string in `value` except paths and replacement text, which must be preserved exactly.
fn displayed_strings(value: &Value) -> Vec<&str> {
    match value {
        Value::String(text) => vec![text],
        Value::Array(values) => values.iter().flat_map(displayed_strings).collect(),
        Value::Object(map) => map
            .iter()
            .filter(|(key, _)| !matches!(key.as_str(), "path" | "insertedContent" | "suggestions"))
            .flat_map(|(_, value)| displayed_strings(value))
            .collect(),
        _ => Vec::new(),
    }
}

#[test]
fn github_gitlab_and_sarif_have_one_entry_per_finding() {
    let report = edge_cases::report();
    let infos = report.count(Severity::Info);
    assert!(infos > 0);
    let all = report.findings.len();
    let github = render(Format::Github);
    assert_eq!(github.lines().count(), all);
    assert_eq!(github.lines().filter(|line| line.starts_with("::notice ")).count(), infos);
    assert_eq!(render_json(Format::Gitlab).as_array().unwrap().len(), all);
    let sarif = render_json(Format::Sarif);
    let results = sarif["runs"][0]["results"].as_array().unwrap();
    let unsuppressed =
        results.iter().filter(|result| result["suppressions"].as_array().is_none_or(Vec::is_empty));
    assert_eq!(unsuppressed.count(), all);
    assert_eq!(results.len(), all + report.suppressed.len());
}

#[test]
fn github_workflow_commands_are_escaped_correctly() {
    for line in render(Format::Github).lines() {
        let command = line.strip_prefix("::").unwrap();
        let (head, message) = command.split_once("::").unwrap();
        let (name, properties) = head.split_once(' ').unwrap();
        assert!(["error", "warning", "notice"].contains(&name));
        // Parse as the GitHub runner does: split at each comma, then at the first equals sign, then unescape.
        let properties: Vec<(&str, String)> = properties
            .split(',')
            .map(|property| property.split_once('=').unwrap())
            .map(|(name, value)| (name, unescape(value)))
            .collect();
        let known = ["file", "line", "endLine", "col", "endColumn", "title"];
        assert!(properties.iter().all(|(name, _)| known.contains(name)), "{line}");
        let file = &properties.iter().find(|(name, _)| *name == "file").unwrap().1;
        assert!(edge_cases::PATHS.contains(&file.as_str()), "{file}");
        assert!(!message.is_empty() && !message.contains(['\r', '\n']));
        assert_eq!(message.replace("%25", "").replace("%0A", "").find('%'), None, "{message}");
    }
}

fn unescape(text: &str) -> String {
    let text = text.replace("%0D", "\r").replace("%0A", "\n").replace("%3A", ":").replace("%2C", ",");
    text.replace("%25", "%")
}

#[test]
fn gitlab_fingerprints_are_unique_and_ignore_line_numbers() {
    let fingerprints = |report: &ackward::report::Report| {
        let mut out = Vec::new();
        Format::Gitlab.write(report, TextStyle::default(), &mut out).unwrap();
        let issues: Value = serde_json::from_slice(&out).unwrap();
        let fingerprint = |issue: &Value| issue["fingerprint"].as_str().unwrap().to_owned();
        issues.as_array().unwrap().iter().map(fingerprint).collect::<Vec<_>>()
    };
    let before = fingerprints(&edge_cases::report());
    assert_eq!(before.iter().collect::<HashSet<_>>().len(), before.len());
    assert_eq!(before, fingerprints(&edge_cases::report_with_line_offset(3)));
}

#[test]
fn sarif_results_have_a_rule_and_a_root_relative_uri() {
    let sarif = render_json(Format::Sarif);
    let run = &sarif["runs"][0];
    let rules = run["tool"]["driver"]["rules"].as_array().unwrap();
    for result in run["results"].as_array().unwrap() {
        let index = usize::try_from(result["ruleIndex"].as_u64().unwrap()).unwrap();
        assert_eq!(rules[index]["id"], result["ruleId"]);
        assert!(!result["partialFingerprints"]["ackward/v1"].as_str().unwrap().is_empty());
        let artifact = &result["locations"][0]["physicalLocation"]["artifactLocation"];
        let uri = artifact["uri"].as_str().unwrap();
        assert!(uri.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._~/%".contains(&byte)), "{uri}");
        assert_eq!(artifact["uriBaseId"], "%SRCROOT%");
        let path = percent_encoding::percent_decode_str(uri).decode_utf8().unwrap();
        assert!(edge_cases::PATHS.contains(&path.as_ref()), "{path}");
        // If a run has any suppression, every result has a `suppressions` array.
        assert!(result["suppressions"].is_array());
    }
}

#[test]
fn sarif_rules_have_the_fields_that_code_scanning_requires() {
    let mut report = edge_cases::report();
    let sample = report.findings[0].clone();
    report.findings.clear();
    for rule in ackward::rule::rules() {
        report.findings.push_mut(sample.clone()).rule = rule.id;
    }
    let mut out = Vec::new();
    Format::Sarif.write(&report, TextStyle::default(), &mut out).unwrap();
    let sarif: Value = serde_json::from_slice(&out).unwrap();
    let rules = sarif["runs"][0]["tool"]["driver"]["rules"].as_array().unwrap();

    for rule in ackward::rule::rules() {
        let descriptor = rules.iter().find(|descriptor| descriptor["id"] == rule.id).unwrap();
        for text in
            ["/name", "/shortDescription/text", "/fullDescription/text", "/help/text", "/help/markdown"]
        {
            let text = descriptor.pointer(text).and_then(Value::as_str).unwrap();
            assert!(!text.trim().is_empty(), "{}", rule.id);
        }
        let full = descriptor["fullDescription"]["text"].as_str().unwrap();
        assert!(full.chars().count() <= 1000, "{}", rule.id);
    }
}

#[test]
fn checkstyle_and_junit_are_well_formed_and_complete() {
    let report = edge_cases::report();
    let checkstyle = render(Format::Checkstyle);
    let document = roxmltree::Document::parse(&checkstyle).unwrap();
    let root = document.root_element();
    assert_eq!(root.tag_name().name(), "checkstyle");
    let files: Vec<_> = root.children().filter(roxmltree::Node::is_element).collect();
    assert!(files.iter().all(
        |file| file.has_tag_name("file") && edge_cases::PATHS.contains(&file.attribute("name").unwrap())
    ));
    let errors: Vec<_> = document.descendants().filter(|node| node.has_tag_name("error")).collect();
    assert_eq!(errors.len(), report.findings.len());
    for error in errors {
        assert!(error.attribute("line").unwrap().parse::<usize>().unwrap() >= 1);
        assert!(["error", "warning", "info"].contains(&error.attribute("severity").unwrap()));
        assert!(
            !error.attribute("message").unwrap().is_empty()
                && error.attribute("source").unwrap().starts_with("ackward.")
        );
    }

    let junit = render(Format::Junit);
    let document = roxmltree::Document::parse(&junit).unwrap();
    let root = document.root_element();
    let number =
        |node: &roxmltree::Node<'_, '_>, name: &str| node.attribute(name).unwrap().parse::<usize>().unwrap();
    let count = |node: &roxmltree::Node<'_, '_>, name: &str| {
        node.descendants().filter(|node| node.has_tag_name(name)).count()
    };
    for suite in document.descendants().filter(|node| node.has_tag_name("testsuite")).chain([root]) {
        assert_eq!(number(&suite, "tests"), count(&suite, "testcase"));
        assert_eq!(number(&suite, "failures"), count(&suite, "failure"));
    }
    assert_eq!(number(&root, "failures"), report.findings.len() - report.count(Severity::Info));
    assert_eq!(root.children().filter(|node| node.has_tag_name("testsuite")).count(), report.files.len());
}

#[test]
fn markdown_escapes_markup_from_checked_files() {
    let text = render(Format::Markdown);
    assert!(text.starts_with("<!-- ackward -->\n### ackward: "));
    for (at, _) in text.match_indices('<') {
        let allowed = ["<!-- ackward -->", "<code>", "</code>", "<br>"];
        assert!(allowed.iter().any(|tag| text[at..].starts_with(tag)), "{}", &text[at..]);
    }
    // Every table row has three cells, even if their contents include `|`.
    for row in text.lines().filter(|line| line.starts_with('|')) {
        assert_eq!(row.replace("\\|", "").matches('|').count(), 4, "{row}");
    }
}

#[test]
fn markdown_cells_parse_as_literal_text() {
    let text = render(Format::Markdown);
    let events =
        Parser::new_ext(&text, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_GFM);
    let mut rows: Vec<Vec<String>> = Vec::new();
    let (mut in_head, mut in_cell) = (false, false);
    for event in events {
        match event {
            Event::Start(Tag::TableHead) => in_head = true,
            Event::End(TagEnd::TableHead) => in_head = false,
            Event::Start(Tag::TableRow) => rows.push(Vec::new()),
            Event::Start(Tag::TableCell) if !in_head => {
                in_cell = true;
                rows.last_mut().unwrap().push(String::new());
            }
            Event::End(TagEnd::TableCell) => in_cell = false,
            Event::Start(
                tag @ (Tag::Link { .. }
                | Tag::Emphasis
                | Tag::Strong
                | Tag::Strikethrough
                | Tag::Image { .. }),
            ) => {
                panic!("{tag:?} in\n{text}")
            }
            Event::Text(part) | Event::Code(part) if in_cell => {
                rows.last_mut().unwrap().last_mut().unwrap().push_str(&part);
            }
            _ => {}
        }
    }
    let report = edge_cases::report();
    assert_eq!(rows.len(), report.findings.len());
    assert!(rows.iter().all(|row| row.len() == 3), "{rows:?}");
    let control = rows.iter().find(|row| row[2].ends_with("control-character")).unwrap();
    let expected =
        "client.id holds \\u001b[31m, \\u202e and <script>|a|b*c*_d_ @someone #12 [x](y)control-character";
    assert_eq!(control[2], expected);
}

#[test]
fn rdjson_counts_columns_in_bytes() {
    let report = edge_cases::report();
    let value = render_json(Format::Rdjson);
    for (finding, diagnostic) in report.findings.iter().zip(value["diagnostics"].as_array().unwrap()) {
        let Some(span) = finding.span() else {
            assert!(diagnostic["location"]["range"].is_null());
            continue;
        };
        let source = report.file(finding.file).source();
        let line = source.line_at(span.start);
        let before =
            source.text(ackward::source::Span::new(source.line_span(line).unwrap().start, span.start)).len();
        let start = &diagnostic["location"]["range"]["start"];
        assert_eq!(
            (start["line"].as_u64(), start["column"].as_u64()),
            (Some(line as u64), Some(before as u64 + 1))
        );
    }
}

#[test]
fn every_machine_readable_format_handles_an_empty_report() {
    for format in machine_readable_formats() {
        let mut out = Vec::new();
        format.write(&ackward::report::Report::default(), TextStyle::default(), &mut out).unwrap();
        let text = String::from_utf8(out).unwrap();
        match format {
            Format::Github => assert_eq!(text, ""),
            Format::Gitlab => assert_eq!(text, "[]\n"),
            Format::Checkstyle | Format::Junit => drop(roxmltree::Document::parse(&text).unwrap()),
            Format::Sarif => {
                assert_valid(include_str!("schemas/sarif-2.1.0.json"), &serde_json::from_str(&text).unwrap());
            }
            _ => assert!(!text.is_empty()),
        }
    }
}
