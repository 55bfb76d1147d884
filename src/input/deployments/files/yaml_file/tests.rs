use super::read_standalone;
use crate::{
    base::source::Source,
    input::{
        client::{Client, FileChange, ParsedFile},
        deployments::container::NoNeighbours,
        document::{Change, NewEntry, Syntax, SyntaxKind},
    },
};

pub(super) fn read_yaml(text: impl AsRef<[u8]>) -> ParsedFile {
    read_standalone(&Source::new("a.yaml", text.as_ref().to_vec()), &NoNeighbours).to_file()
}

fn pairs(document: &Client) -> Vec<(&str, &str)> {
    document.entries().map(|entry| (entry.key, entry.marked_value())).collect()
}

fn syntax_error(document: &Client) -> Option<(String, String)> {
    document.problems(&|_| false).into_iter().find_map(|(_, problem)| match problem.kind {
        SyntaxKind::Broken { because } => {
            Some((document.source().position(problem.span.start).to_string(), because))
        }
        _ => None,
    })
}

const MAP: &str = "\
# kafka
apiVersion: v1
kind: ConfigMap
data:
  other: x
  consumer.properties: |

      # why
      group.id=a

      client.id = b \\
        c
      max.poll.records=5   # five
  producer.properties: |-
    acks=1
";

#[test]
fn embedded_properties_keep_their_positions() {
    let document = read_yaml(MAP);
    let [consumer, producer, keys] = document.parts() else { panic!("{:?}", document.parts()) };
    assert_eq!(
        (consumer.file_name(), producer.file_name(), keys.file_name()),
        ("consumer.properties", "producer.properties", "")
    );
    assert_eq!(
        pairs(consumer),
        [("group.id", "a"), ("client.id", "b c"), ("max.poll.records", "5   # five")]
    );
    assert_eq!(pairs(producer), [("acks", "1")]);
    assert_eq!(pairs(keys), [("other", "x")]);
    let entry = consumer.entry(1);
    assert_eq!((entry.line, entry.last_line), (11, 12));
    let text = |span| document.source().text(span).into_owned();
    assert_eq!(text(entry.location().span), "client.id = b \\\n        c");
    assert_eq!(text(entry.value_part(2..3).span), "c");
    let (_, problem) = &consumer.problems(&|_| true)[0];
    assert_eq!((problem.kind.clone(), text(problem.span)), (SyntaxKind::InlineComment, "   # five".into()));
}

#[test]
fn quoted_properties_are_located_across_escapes() {
    let document = read_yaml(
        "apiVersion: v1\nkind: ConfigMap\ndata: {client.properties: \"\\u0061cks=5\\n# \
         é\\nclient.id=\\\"b\\n\"}\n",
    );
    let [client] = document.parts() else { panic!("{:?}", document.parts()) };
    assert_eq!(pairs(client), [("acks", "5"), ("client.id", "\"b")]);
    let text = |span| document.source().text(span).into_owned();
    let [acks, id] = [0, 1].map(|index| client.entry(index));
    assert_eq!(
        (text(acks.location().span), text(id.value_part(1..2).span)),
        ("\\u0061cks=5".into(), "b".into())
    );
    assert_eq!(document.document().comments().map(|comment| text(comment.span)).collect::<Vec<_>>(), ["# é"]);
    assert!(acks.with_value("1").is_none() && client.with_entry(None, NewEntry::new("a", "b")).is_none());
}

/// Returns `text` with `changes` applied.
fn apply_changes(text: &str, changes: Vec<FileChange>) -> String {
    let mut text = text.to_owned();
    let mut changes: Vec<Change> = changes.into_iter().map(|(_, change)| change).collect();
    changes.sort_by_key(|change| std::cmp::Reverse(change.span));
    for change in changes {
        text.replace_range(change.span.start..change.span.end, &change.text);
    }
    text
}

#[test]
fn edits_to_embedded_properties_are_indented() {
    let document = read_yaml(MAP);
    let [consumer, producer, _] = document.parts() else { panic!() };
    let (_, problem) = &consumer.problems(&|_| true)[0];
    let fixed = apply_changes(MAP, consumer.fixes_for(problem));
    assert_eq!(
        fixed,
        MAP.replace("      max.poll.records=5   # five", "      # five\n      max.poll.records=5")
    );
    let without = |index: usize| apply_changes(MAP, vec![consumer.entry(index).removal_edit().unwrap()]);
    assert_eq!(without(0), MAP.replace("      group.id=a\n", ""));
    assert_eq!(without(2), MAP.replace("      max.poll.records=5   # five\n", ""));
    let added = |client: &Client, after| {
        apply_changes(MAP, vec![client.with_entry(after, NewEntry::new("a", "b")).unwrap()])
    };
    assert_eq!(added(consumer, None), MAP.replace("# five\n", "# five\n      a=b\n"));
    assert_eq!(
        added(consumer, Some(consumer.entry(0))),
        MAP.replace("group.id=a\n", "group.id=a\n      a=b\n")
    );
    assert_eq!(added(producer, None), MAP.replace("    acks=1\n", "    acks=1\n    a=b\n"));
    let value = apply_changes(MAP, vec![producer.entry(0).with_value("all").unwrap()]);
    assert_eq!(value, MAP.replace("acks=1", "acks=all"));
    let comment = apply_changes(
        MAP,
        vec![(
            document.source().clone(),
            document.document().with_comment(document.document().entry_on(9), "x").unwrap(),
        )],
    );
    assert_eq!(comment, MAP.replace("      group.id", "      # x\n      group.id"));
}

const CONNECTOR: &str = "\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
spec:
  class: C
  tasksMax: 2
  config:
    a: on # why
    \"b\": 'it''s'
    c: 1_000
    d: {x: 1}
    e:
";

#[test]
fn strimzi_connector_maps_to_connect_settings() {
    let document = read_yaml(CONNECTOR);
    let [part] = document.parts() else { panic!() };
    assert_eq!(
        pairs(part),
        [("connector.class", "C"), ("tasks.max", "2"), ("a", "true"), ("b", "it's"), ("c", "1000")]
    );
    let kinds: Vec<_> = part.problems(&|_| false).into_iter().map(|(_, problem)| problem.kind).collect();
    assert_eq!(
        kinds,
        [SyntaxKind::Nested { key: "d".into(), what: "a map" }, SyntaxKind::Null { key: "e".into() }]
    );
    let value =
        |index: usize, value| apply_changes(CONNECTOR, vec![part.entry(index).with_value(value).unwrap()]);
    assert_eq!(value(1, "3"), CONNECTOR.replace("tasksMax: 2", "tasksMax: 3"));
    assert_eq!(value(1, "all"), CONNECTOR.replace("tasksMax: 2", "tasksMax: \"all\""));
    assert_eq!(value(3, "that's"), CONNECTOR.replace("it''s", "that''s"));
    assert_eq!(value(0, "a: b"), CONNECTOR.replace("class: C", "class: \"a: b\""));
    assert_eq!(
        apply_changes(CONNECTOR, vec![part.entry(4).removal_edit().unwrap()]),
        CONNECTOR.replace("    c: 1_000\n", "")
    );
    assert!(part.entry(0).with_key("x").is_none(), "it is called otherwise there");
}

#[test]
fn aliased_and_merged_entries_appear_once() {
    let document = read_yaml(
        "\
x: &kafka {b: 2, c: 3}
---
kind: List
items:
- kind: ConfigMap
  data: &d
    <<: [{b: 1}, {a: 0, c: 5}]
    a: 1
- {kind: ConfigMap, data: *d}
- {kind: ConfigMap, data: *kafka}
",
    );
    let parts: Vec<_> = document.parts().iter().map(pairs).collect();
    assert_eq!(parts, [[("b", "1"), ("c", "5"), ("a", "1")]], "what is the same is there once");
    assert_eq!(
        syntax_error(&document.parts()[0]),
        Some(("10:27".into(), "the alias refers to an undefined anchor".into()))
    );
    assert_eq!(document.document().entries().filter(|entry| entry.key == "a").count(), 1);
}

#[test]
fn syntax_error_keeps_later_documents_and_skipped_lines() {
    let document = read_yaml("a: kafka\nb: x: y\npassword: hunter2\n---\nkind: ConfigMap\ndata:\n  a: b\n");
    assert_eq!(document.parts().iter().map(pairs).collect::<Vec<_>>(), [[("a", "b")]]);
    assert_eq!(syntax_error(&document.parts()[0]).map(|(at, _)| at), Some("2:5".into()));
    let comments: Vec<_> = document
        .document()
        .comments()
        .map(|comment| document.source().text(comment.span).into_owned())
        .collect();
    assert!(comments.contains(&"password: hunter2".into()), "{comments:?}");
}

#[test]
fn alias_bombs_and_huge_inputs_terminate() {
    let bomb = |line: fn(usize) -> String| {
        read_yaml(format!("a0: &a0 [kafka]\n{}", (1..20_000).map(line).collect::<String>()))
    };
    assert_eq!(bomb(|n| format!("a{n}: &a{n} [*a{0}, *a{0}]\n", n - 1)).document().entries().len(), 1);
    assert_eq!(bomb(|n| format!("a{n}: &a{n}\n  <<: [*a{0}, *a{0}]\n  k{n}: 1\n", n - 1)).parts().len(), 0);
    assert_eq!(read_yaml(format!("kafka: {}", "[".repeat(1 << 20))).syntax(), Syntax::Data);
    assert_eq!(read_yaml(format!("kafka: [{}", "1,".repeat(1 << 20))).syntax(), Syntax::Data);
    assert_eq!(
        read_yaml(format!("kafka.properties: |\n{}", "  a=1\n".repeat(1 << 19))).syntax(),
        Syntax::Data
    );
    assert!(read_yaml("- kafka\n\t- x\n".repeat(1 << 10)).parts().is_empty());
}

#[test]
fn templates_and_unrelated_files_are_skipped() {
    for text in ["{{- if .Values.kafka }}\na: 1\n{{- end }}\n", "a: 1\n  {% if kafka %}\n", "a: b\n", ""] {
        let document = read_yaml(text);
        assert_eq!(
            (document.document().entries().len(), document.document().problems(&|_| false).len()),
            (0, 0),
            "{text}"
        );
    }
    assert_eq!(pairs(read_yaml("kafka: \"{{ x }}\"\n").whole()), [("kafka", "{{ x }}")]);
}

#[test]
fn reads_properties_from_quoted_and_folded_scalars() {
    let map = |text: &str| read_yaml(format!("# kafka\napiVersion: v1\nkind: ConfigMap\ndata:\n  {text}\n"));
    let lines = [("acks", "1"), ("linger.ms", "5")];
    let joined = [("acks", "1 linger.ms=5")];
    for (text, expected) in [
        ("producer.properties: \"acks=1\\nlinger.ms=5\\n\"", &lines[..]),
        ("producer.conf: \"acks=1\\nlinger.ms=5\"", &lines),
        ("producer.config: \"acks=1\"", &lines[..1]),
        ("producer.properties: acks=1", &lines[..1]),
        ("producer.properties: >\n    acks=1\n\n    linger.ms=5", &lines),
        ("producer.properties: >-\n    acks=1\n    linger.ms=5", &joined),
        ("producer.properties: 'acks=1\n    linger.ms=5'", &joined),
        ("producer.properties:\n    acks=1\n    linger.ms=5", &joined),
    ] {
        let document = map(text);
        let [client] = document.parts() else { panic!("{text}") };
        assert_eq!(pairs(client), expected, "{text}");
        for entry in client.entries() {
            let written = document.source().text(entry.key_location().span);
            assert_eq!(written, entry.key, "{text}");
        }
        let is_key = |name: &str| name == "linger.ms";
        let folded =
            client.problems(&is_key).into_iter().map(|(_, problem)| document.source().text(problem.span));
        let folded: Vec<_> = folded.collect();
        assert_eq!(folded, if expected == joined { &["linger.ms=5"][..] } else { &[] }, "{text}");
    }
}

#[test]
fn maven_placeholders_parse_as_strings() {
    let document = read_yaml("spring.kafka:\n  version: @project.version@\n  client-id: [@a.b@, 'x: @c@']\n");
    assert_eq!(syntax_error(document.whole()), None);
    let values: Vec<&str> = document.document().entries().map(|entry| entry.marked_value()).collect();
    assert_eq!(values, ["@project.version@", "@a.b@", "x: @c@"]);
}

#[test]
fn invalid_utf8_is_a_syntax_error() {
    let document = read_yaml(b"kafka: gr\xfcn\nacks: 1\n");
    assert_eq!(syntax_error(document.whole()), Some(("1:10".into(), "byte FC is not valid UTF-8".into())));
    assert_eq!(document.document().entries().map(|entry| entry.key).collect::<Vec<_>>(), ["kafka", "acks"]);
}

#[test]
fn settings_between_schemas_keep_their_positions() {
    const CRD: &str =
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec:\n  group: kafka\n";
    const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\ndata:\n  producer.properties: |\n    acks=1\n";

    for line_end in ["\n", "\r\n"] {
        let text =
            format!("# é\n{CRD}---\n{CONFIG_MAP}--- # next\n{CRD}---\n{CONFIG_MAP}").replace('\n', line_end);
        let file = read_yaml(&text);
        let acks = file.document().entries().filter(|entry| entry.key == "acks");
        let places: Vec<_> =
            acks.map(|entry| (entry.line, &text[entry.span().start..entry.span().end])).collect();
        assert_eq!(places, [(11, "acks=1"), (22, "acks=1")]);
    }
}

#[test]
fn common_errors_have_readable_messages() {
    for (text, expected) in [
        ("a: 1\nkafka-", "expected a key followed by a colon"),
        ("a: b: c", "unexpected key (a value that contains `: ` needs quotes)"),
        ("a: [1, 2", "`[` is not closed"),
        ("a: \"x", "the quotes are not closed"),
        ("a: \"x\" y", "unexpected text after the closing quote"),
        ("a:\n\tb: 1", "YAML does not allow tabs for indentation"),
        ("a: @b", "an unquoted value cannot start with `@`"),
        ("a:\n    b: 1\n  c: 2", "expected a key with the same indentation as the keys above"),
    ] {
        let text = format!("bootstrap.servers: b:9092\n{text}\n");
        let file = read_yaml(&text);
        let problems = file.document().problems(&|_| false);
        let because = problems.iter().find_map(|problem| match &problem.kind {
            SyntaxKind::Broken { because } => Some(because.as_str()),
            _ => None,
        });
        assert_eq!(because, Some(expected), "{text}");
    }
}
