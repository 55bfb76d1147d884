use super::*;
use crate::{base::source::Source, input::syntax::properties::read};

/// Formats each syntax problem as `kind «offending text»`.
fn describe_problems(bytes: impl AsRef<[u8]>) -> Vec<String> {
    let source = Source::new("a.properties", bytes.as_ref().to_vec());
    let is_key = |name: &str| ["acks", "bootstrap.servers", "client.id"].contains(&name);
    let document = read(source);
    let name_of = |problem: &SyntaxProblem| match &problem.kind {
        SyntaxKind::InvisibleCharacter { character } => {
            format!("invisible U+{:04X}", u32::from(*character))
        }
        kind => format!("{kind:?} «{}»", document.source().text(problem.span)),
    };
    problems(&document, &is_key).iter().map(name_of).collect()
}

/// Returns the contents of a file after the fix for its first syntax problem.
fn fix_first_problem(bytes: &[u8]) -> Vec<u8> {
    let document = read(Source::new("a.properties", bytes.to_vec()));
    let reported = problems(&document, &|_| false);
    let changes = document.fixes_for(&reported[0]);

    let mut fixed = bytes.to_vec();
    for change in changes.iter().rev() {
        fixed.splice(change.span.start..change.span.end, change.text.bytes());
    }
    fixed
}

#[test]
fn each_problem_is_reported_with_its_span() {
    for (text, expected) in [
        ("\u{feff}acks=1", &["ByteOrderMark { harmless: false } «\u{feff}»"][..]),
        ("\u{feff}# a comment", &["ByteOrderMark { harmless: true } «\u{feff}»"]),
        ("\u{feff}\nacks=1", &["ByteOrderMark { harmless: true } «\u{feff}»"]),
        ("a=C:\\users\\x\nb=\\u12\\\n  3", &["MalformedEscape «\\u»", "MalformedEscape «\\u12\\\n  3»"]),
        ("a=\\ud800", &["LoneSurrogate «\\ud800»"]),
        ("bootstrap.servers=a:1,\\ \nb:2", &["LostContinuation { next: 1 } «\\ »"]),
        ("a=x\\ \t\n  acks=1", &["LostContinuation { next: 1 } «\\ \t»"]),
        ("client.id=x\\ \ny", &["LostContinuation { next: 1 } «\\ »"]),
        ("i=a.B,\n  c.D", &["MissingContinuation { next: 1 } «,»"]),
        ("i=a.B, \nc.D", &["MissingContinuation { next: 1 } «,»"]),
        ("i=a.B\n,c.D", &["MissingContinuation { next: 1 } «»"]),
        (
            "bootstrap.servers=a:1,\nb:2,\nc:3",
            &["MissingContinuation { next: 1 } «,»", "MissingContinuation { next: 2 } «,»"],
        ),
        ("bootstrap.servers=a:1,\nacks=1", &[]),
        ("bootstrap.servers=a:1,\n  my.key=1", &[]),
        ("bootstrap.servers=a:1,\nmy.key: text", &[]),
        ("bootstrap.servers=a:1,\n\nb:2", &[]),
        ("\"acks\"=\"all\" ", &["QuotedKey «\"acks\"»"]),
        ("acks=‘all’", &["QuotedValue «‘all’»"]),
        ("acks=", &[]),
        (
            "j='x.PlainLoginModule required username=\\'a\\';'",
            &["QuotedValue «'x.PlainLoginModule required username=\\'a\\';'»"],
        ),
        ("acks=all # why", &["InlineComment « # why»"]),
        ("acks=all \t#why ", &["InlineComment « \t#why »"]),
        ("acks= # why", &["InlineComment «# why»"]),
        ("acks=all // why", &["InlineComment « // why»"]),
        ("acks=it's 'all' # why", &["InlineComment « # why»"]),
        ("acks=all\u{a0}\u{a0}", &["invisible U+00A0"]),
        ("ac\u{200b}ks=a", &["invisible U+200B"]),
        ("t=C:\\kafka\\trust.jks", &["EatenBackslash «\\k»"]),
        ("t=certs\\trust.jks", &["EatenBackslash «\\t»"]),
        ("t=\\\\\\\\server\\\\share\\new.p12", &["EatenBackslash «\\n»"]),
        ("j=keyTab=\"C:\\tmp\\x\"", &["EatenBackslash «\\t»"]),
        ("r=RULE:^CN=(\\w+)", &["EatenBackslash «\\w»"]),
        ("export ACKS=all", &["ShellAssignment { name: \"ACKS\" } «export»"]),
        (
            "[producer]\n[my producer] \nacks=1",
            &["SectionHeader «[producer]»", "SectionHeader «[my producer] »"],
        ),
        (
            "sasl.jaas.config=x.PlainLoginModule required\n  username=\"a\"\n  password=\"b\";\nc=d",
            &["BrokenJaas { strays: 1..3 } «x.PlainLoginModule required»"],
        ),
        (
            "a.sasl.jaas.config=\nx.PlainLoginModule required \\\n username=\"a\";",
            &["BrokenJaas { strays: 1..2 } «a.sasl.jaas.config»"],
        ),
        (
            "sasl.jaas.config=x.PlainLoginModule required \\ \n  username=\"a\";",
            &["LostContinuation { next: 1 } «\\ »"],
        ),
        ("a=b,\\\n  # c, # d\n", &["SwallowedComment «# c, # d»"]),
        ("a=b,\\\n  ! c\n", &["SwallowedComment «! c»"]),
        ("a=b,\\\n  acks = 1\n", &["SwallowedEntry { key: \"acks\" } «acks = 1»"]),
        ("d=C:\\\\logs\\\nclient.id:x", &["SwallowedEntry { key: \"client.id\" } «client.id:x»"]),
        ("a=b\\\nmy.key=1\\\n c", &["SwallowedEntry { key: \"my.key\" } «my.key=1\\»"]),
        ("acks==all", &["DoubledSeparator «=»"]),
        (
            "<<<<<<< HEAD\nacks=1\n=======\nacks=0\n>>>>>>> x\n=======",
            &["ConflictMarker «<<<<<<< HEAD»", "ConflictMarker «=======»", "ConflictMarker «>>>>>>> x»"],
        ),
    ] {
        assert_eq!(describe_problems(text), expected, "of {text:?}");
    }
    assert_eq!(describe_problems(b"acks=1\xa0"), ["invisible U+00A0"]);
    assert_eq!(describe_problems(b"\xff\xfea\0"), ["Utf16 «ÿþ»"]);
}

#[test]
fn valid_syntax_is_not_reported() {
    for text in [
        "sasl.jaas.config=x.PlainLoginModule required username=\"a\" password=\"b #c 'd # e\";",
        "sasl.jaas.config=x.PlainLoginModule required \\\n  username=\"a\" \\\n  oauth.client.id=\"b\" \\\n  \
         password=\"#c\";",
        "sasl.jaas.config=x.PlainLoginModule required password=\"\\\n#c\";",
        "sasl.jaas.config=\\\n  x.PlainLoginModule required \\\n  a=\"b\"; // c",
        "sasl.jaas.config=${file:/a:b}\nusername=a",
        "sasl.jaas.config=x.IAMLoginModule required;\npassword=b",
        "url=https://a.b/c#d",
        "color=#fff\nx=a #{b}\ny=ticket #42\nz= #! x",
        "a=b\\ \n\nb=c",
        "a=b\\ \nmy.key=c\nacks=1\\ \nclient.id=x",
        "a=,\\ ",
        "bootstrap.servers=a.b:1,\\\n  c.d:2,\\\n  e.f:3",
        "m=a.b=1,\\\n  c.d=2",
        "listeners=PLAINTEXT://:1,\\\n  SSL://:2",
        "colors=red,\\\n  #{blue},\\\n  !green",
        "a=\"b\",\"c\"\nb=\"c\nd=it's\ne=\"",
        "client.id=:CLIENT_ID:",
        "key=c2VjcmV0==",
        "pem=-----BEGIN KEY-----\\nMII\\n-----END KEY-----",
        "t=C:\\\\kafka\\\\new.jks\nr=RULE:(.*@EX\\.COM)s/@.*//\np=a\\:b\\=c\\ d\\\"e\\\"",
        "a=\\ud83d\\ude00",
        "name=日本語 é",
        "a\\\\=b\nc",
        "======\nset x",
        "[a=b]\n[x] = y",
        "# [a]\n# export X=1\n#\u{a0}\\u12",
    ] {
        assert_eq!(describe_problems(text), [""; 0], "of {text:?}");
    }
}

#[test]
fn backslashes_are_doubled_in_a_latin1_file() {
    let fixed = fix_first_problem(b"t=C:\\M\xfcller\\B\xfcro\\trust.jks");

    assert_eq!(fixed, b"t=C:\\\\M\xfcller\\\\B\xfcro\\\\trust.jks");
}

/// Asserts that each text has exactly these problems.
#[track_caller]
fn assert_problems(cases: &[(&str, &[&str])]) {
    for &(text, expected) in cases {
        assert_eq!(describe_problems(text), expected, "of {text:?}");
    }
}

#[test]
fn a_backslash_before_trailing_whitespace_is_reported_only_if_the_value_seems_to_continue() {
    assert_problems(&[
        ("client.id=a.b=1,\\ \nc.d=2", &["LostContinuation { next: 1 } «\\ »"]),
        ("client.id=a.b=1\\ \nc.d=2", &[]),
        // The backslash is itself escaped.
        ("client.id=x\\\\ \n  y=1", &[]),
        // The value is one escaped space.
        ("client.id=\\ \ny=1", &[]),
    ]);
}

#[test]
fn a_list_split_at_a_comma_is_reported_unless_the_next_line_is_a_setting() {
    assert_problems(&[
        ("client.id=a:b,\n  c:d", &["MissingContinuation { next: 1 } «,»"]),
        ("client.id=a:b,\nc:d", &[]),
        ("client.id=a=1,\n  b=2", &["MissingContinuation { next: 1 } «,»"]),
        ("client.id=a.b=1\n,c.d=2", &["MissingContinuation { next: 1 } «»"]),
        ("bootstrap.servers=a:1,\n  acks=1", &[]),
        ("bootstrap.servers=a:1,\nthreads=3", &[]),
        ("bootstrap.servers=a:1\nverbose", &[]),
        ("bootstrap.servers=\n,b:2", &[]),
    ]);
}

#[test]
fn a_continuation_line_is_a_swallowed_entry_only_if_it_assigns_to_a_name() {
    assert_problems(&[
        ("client.id=a \\\n  b.c=2", &["SwallowedEntry { key: \"b.c\" } «b.c=2»"]),
        ("client.id=a \\\n  b.c:2", &[]),
        ("client.id=waits until \\\n  acks arrive", &[]),
        ("client.id=https://a\\\n  /b.c?d=1", &[]),
    ]);
}

#[test]
fn a_broken_jaas_value_includes_its_flag_and_options_up_to_the_semicolon() {
    for (following, end) in [
        ("required\nusername=\"a\";", 3),
        ("useKeyTab=true", 2),
        ("oauth.client.id=\"a\"", 2),
        ("debug=true;", 2),
        ("username=\"a\";\npassword=b", 2),
        ("username=\"a\"\n;\npassword=b", 3),
        ("username=\"a\"\nthreads=3", 2),
    ] {
        let text = format!("sasl.jaas.config=x.PlainLoginModule\n{following}");
        let expected = format!("BrokenJaas {{ strays: 1..{end} }} «x.PlainLoginModule»");

        assert_eq!(describe_problems(&text), [expected], "of {text:?}");
    }
}

#[test]
fn a_separate_setting_is_not_part_of_a_broken_jaas_value() {
    assert_problems(&[
        ("client.id=\nusername=a", &[]),
        ("sasl.jaas.config=\nacks=1", &[]),
        ("sasl.jaas.config=\nusername: a", &[]),
        ("sasl.jaas.config=\nclient.id=\"a\"", &["QuotedValue «\"a\"»"]),
        ("sasl.jaas.config=\nb.sasl.jaas.config=x.PlainLoginModule required;", &[]),
    ]);
}

#[test]
fn a_byte_order_mark_is_an_invisible_character_except_at_the_start_of_the_file() {
    assert_problems(&[
        ("\u{feff}acks=", &["ByteOrderMark { harmless: false } «\u{feff}»"]),
        ("\u{feff} acks=1", &["ByteOrderMark { harmless: false } «\u{feff}»"]),
        ("client.id=a\n\u{feff}acks=1", &["invisible U+FEFF"]),
        ("acks=\u{feff}1", &["invisible U+FEFF"]),
    ]);
}

#[test]
fn big_endian_utf16_is_reported() {
    assert_eq!(describe_problems(b"\xfe\xff\0a"), ["Utf16 «þÿ»"]);
}

#[test]
fn a_shell_assignment_needs_a_command_and_a_variable_name() {
    assert_problems(&[
        ("set ACKS=all", &["ShellAssignment { name: \"ACKS\" } «set»"]),
        ("export _ACKS=all", &["ShellAssignment { name: \"_ACKS\" } «export»"]),
        ("export=acks=all", &[]),
        ("set the acks=all", &[]),
        ("set 1=all", &[]),
    ]);
}

#[test]
fn text_that_only_resembles_another_format_is_not_reported_as_that_format() {
    assert_problems(&[
        ("\"\"=a", &[]),
        ("[a.b]==c", &["DoubledSeparator «=»"]),
        ("client.id==", &[]),
        ("client.id=\\=a", &[]),
        ("<<<<<<<=a", &[]),
        ("<<<<<<< HEAD\n=a", &["ConflictMarker «<<<<<<< HEAD»"]),
        ("<<<<<<< HEAD\nclient.id=\\======", &["ConflictMarker «<<<<<<< HEAD»"]),
    ]);
}

#[test]
fn a_comment_marker_counts_only_where_it_cannot_be_part_of_the_value() {
    assert_problems(&[
        ("acks=all #", &["InlineComment « #»"]),
        ("acks=all # not \"1\"", &["InlineComment « # not \"1\"»"]),
        ("client.id=a \"b // c\"", &[]),
        ("sasl.jaas.config=x.IAMLoginModule required; // why", &[]),
        ("client.id=a// b", &[]),
        ("client.id=// b", &[]),
    ]);
}

#[test]
fn a_control_character_escape_is_reported_only_in_a_path() {
    assert_problems(&[
        ("client.id=\\\\server\\trust", &["EatenBackslash «\\t»"]),
        ("client.id=\\\\[\\t", &[]),
        ("client.id=first\\nsecond", &[]),
        ("client.id=note:\\nsecond", &[]),
        ("client.id=step 1:\\nsecond", &[]),
        ("client.id=see\\nthe file a.json", &[]),
    ]);
}

#[test]
fn a_fix_changes_only_the_offending_text() {
    for (text, expected) in [
        ("t=C\\:\\kafka\\ 4\\trust.jks", "t=C\\:\\\\kafka\\ 4\\\\trust.jks"),
        ("ac\u{200b}ks=all", "acks=all"),
        ("acks=a\u{2060}ll", "acks=all"),
    ] {
        assert_eq!(fix_first_problem(text.as_bytes()), expected.as_bytes(), "of {text:?}");
    }
}

#[test]
fn a_value_with_real_escapes_keeps_its_backslashes() {
    for text in [&br"t=C:\\kafka\new.jks"[..], br"t=C:\Caf\u00e9\trust.jks"] {
        assert_eq!(fix_first_problem(text), text);
    }
}
