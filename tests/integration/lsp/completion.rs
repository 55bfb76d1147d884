//! Completion, from the cases in `completion.txt`.

use super::{editor::apply, start};

#[test]
fn keys_and_values_are_spelled_as_the_file_needs_them() {
    let (_folder, mut editor) = start(&[]);
    let mut failures = Vec::new();
    for case in include_str!("completion.txt").replace('\r', "").split("\n=== ").skip(1) {
        let (name, rest) = case.split_once('\n').unwrap();
        let (marked, expected) = rest.split_once("---\n").unwrap();
        let cursor = editor.open_at_cursor(name, marked);
        let list = editor.ask("completion", name, &cursor);
        editor.close(name);
        let edits = || list["items"].as_array().into_iter().flatten().map(|item| &item["textEdit"]);
        let offered: Vec<&str> = edits().map(|edit| edit["newText"].as_str().unwrap().trim_end()).collect();
        for line in expected.lines().filter(|line| !line.is_empty()) {
            let holds = match line.split_at(1) {
                ("+", text) => offered.contains(&text.trim()),
                ("-", text) => !offered.contains(&text.trim()),
                (_, texts) => offered.join(" ") == texts.trim(),
            };
            if !holds {
                failures.push(format!("{name}\n{marked}{line}\ngot {:.300}\n", offered.join(" ")));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn an_item_replaces_the_word_at_the_cursor() {
    let (_folder, mut editor) = start(&[]);
    for (name, marked, label, expected) in [
        ("producer.properties", "#😀\r\n  linger.§xx = 5\r\n", "linger.ms", "#😀\r\n  linger.ms = 5\r\n"),
        ("producer.properties", "\u{feff}li§", "linger.ms", "\u{feff}linger.ms="),
        ("application.yml", "spring.kafka.producer:\n  acks:§", "all", "spring.kafka.producer:\n  acks: all"),
        (
            "application.yml",
            "spring.kafka.producer.acks: \"a§\" # a",
            "all",
            "spring.kafka.producer.acks: \"all\" # a",
        ),
    ] {
        let cursor = editor.open_at_cursor(name, marked);
        let list = editor.ask("completion", name, &cursor);
        let item =
            list["items"].as_array().unwrap().iter().find(|item| item["label"] == label).expect(marked);
        assert_eq!(apply(&marked.replace('§', ""), &[item["textEdit"].clone()]), expected);
    }
}
