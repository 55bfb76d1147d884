use super::read;
use crate::{
    base::source::Source,
    input::{client::ParsedFile, document::Syntax},
};

fn parse_env(text: &str) -> ParsedFile {
    read(&Source::new(".env", text.as_bytes().to_vec()), None)
}

#[test]
fn values_are_decoded_like_compose() {
    let document = parse_env(
        "# one\n A = b # c\nexport B=\"a\\nb\\\" # c\" # d\nC='a\\n'\nD=a#b\nE=\n\nF='open\nno variable\n",
    );
    let all: Vec<_> =
        document.document().entries().map(|entry| (entry.key, entry.marked_value(), entry.line)).collect();
    let expected = [
        ("A", "b", 2),
        ("B", "a\nb\" # c", 3),
        ("C", "a\\n", 4),
        ("D", "a#b", 5),
        ("E", "", 6),
        ("F", "'open", 8),
    ];
    assert_eq!(all, expected);
    let text = |span| document.source().text(span).into_owned();
    let spans: Vec<_> = document.document().entries().map(|entry| text(entry.value_span)).collect();
    assert_eq!(spans, ["b", "a\\nb\\\" # c", "a\\n", "a#b", "", "'open"]);
    assert_eq!(
        document.document().comments().map(|comment| text(comment.span)).collect::<Vec<_>>(),
        ["# one", "no variable"]
    );
}

#[test]
fn systemd_unit_provides_variables_and_image() {
    let unit = "[Container]\nImage=docker.io/confluentinc/cp-kafka-connect:7.9.1\n\
                Environment=CONNECT_GROUP__ID=a \"CONNECT_A=b c\"\nEnvironment='CONNECT_PRODUCER_ACKS=2'\n";
    let document = read(&Source::new("connect.container", unit.as_bytes().to_vec()), None);
    let all: Vec<_> =
        document.document().entries().map(|entry| (entry.key, entry.marked_value(), entry.line)).collect();
    assert_eq!(all, [("group_id", "a", 3), ("a", "b c", 3), ("producer.acks", "2", 4)]);
    let text = |span| document.source().text(span).into_owned();
    let spans: Vec<_> =
        document.document().entries().map(|entry| (text(entry.key_span), text(entry.value_span))).collect();
    assert_eq!(
        spans[1..],
        [("CONNECT_A".into(), "b c".into()), ("CONNECT_PRODUCER_ACKS".into(), "2".into())]
    );
}

#[test]
fn worker_variables_form_a_separate_part() {
    let worker = "CONNECT_BOOTSTRAP_SERVERS=a:1\nCONNECT_GROUP_ID=g\nCONNECT_CONFIG_STORAGE_TOPIC=c\n";
    let document = parse_env(&format!("TAG=1\n{worker}CONNECT_PRODUCER_ACKS='2'\n"));
    let [part] = document.parts() else { panic!() };
    let last = part.last("producer.acks").unwrap();
    assert_eq!((last.raw_key(), last.line), ("CONNECT_PRODUCER_ACKS", 5));
    assert_eq!(last.with_value("all").unwrap().1.text, "all");
    assert!(last.with_value("a b").is_none() && last.with_key("acks").is_none());
    assert!(parse_env("CONNECT_TIMEOUT=1\n").parts().is_empty());
}

#[test]
fn lines_after_a_non_utf8_comment_are_parsed() {
    let text =
        b"# gr\xfcn\nCONNECT_BOOTSTRAP_SERVERS=b:1\nCONNECT_GROUP_ID=c\nCONNECT_CONFIG_STORAGE_TOPIC=a\n";
    let document = read(&Source::new("a.env", text.to_vec()), None);
    let lines: Vec<usize> = document.document().entries().map(|entry| entry.line).collect();
    assert_eq!(lines, [2, 3, 4]);
}

#[test]
fn oversized_file_is_not_parsed() {
    assert_eq!(parse_env(&"CONNECT_A=1\n".repeat(1 << 19)).syntax(), Syntax::Data);
}
