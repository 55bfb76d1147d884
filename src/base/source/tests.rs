use super::*;

fn source(bytes: impl AsRef<[u8]>) -> Source {
    Source::new("dir/a.properties", bytes.as_ref().to_vec())
}

#[test]
fn lines_end_at_lf_cr_and_crlf() {
    let file = source("a\nb\r\nc\rd\n\r\r\n");
    let lines: Vec<_> = (1..).map_while(|n| file.line_span(n)).collect();
    let texts: Vec<_> = lines.iter().map(|&span| file.text(span)).collect();
    assert_eq!(texts, ["a", "b", "c", "d", "", "", ""]);
    assert_eq!(file.line_count(), 7);
    assert_eq!(file.line_span(0), None);
    // Every offset, including the end of the file, belongs to the last line that starts at or before it.
    for offset in 0..=file.bytes().len() {
        let by_starts = lines.iter().filter(|span| span.start <= offset).count();
        assert_eq!(file.line_at(offset), by_starts, "at {offset}");
    }
    assert_eq!(source("").line_count(), 1);
    assert_eq!(source("").line_span(1), Some(Span::at(0)));
    assert_eq!(source("").whole_line(0), Span::at(0));
    assert_eq!(source("a\nb").whole_line(3), Span::new(2, 3));
}

#[test]
fn walking_the_lines_gives_the_same_spans_as_looking_each_up() {
    let excerpt = Source::excerpt("a.log", "a\nb\nc".into(), vec![3, 4, 9]);
    let files = ["", "a", "\n", "a\r", "a\nb\r\nc\rd\n\r\r\n", "\r\n\r\nb"].map(source);
    for file in files.into_iter().chain([excerpt]) {
        let looked_up: Vec<_> = (1..10).filter_map(|line| Some((line, file.line_span(line)?))).collect();
        assert_eq!(file.lines().collect::<Vec<_>>(), looked_up, "{:?}", file.bytes());
    }
}

#[test]
fn line_lookup_works_across_checkpoints() {
    for ending in ["\n", "\r", "\r\n"] {
        for width in [0, 1, 2, 1021, 1022, 1023, 1024, 1025, 3000] {
            let file = source(format!("{}{ending}", "x".repeat(width)).repeat(5));
            assert_eq!(file.line_count(), 6);
            for line in 1..=5 {
                let span = file.line_span(line).unwrap();
                let start = (line - 1) * (width + ending.len());
                assert_eq!(span, Span::new(start, start + width));
                assert_eq!(file.line_at(span.start), line);
                let last = span.end + ending.len() - 1;
                assert_eq!(file.line_at(last), line);
                for within in [start, span.end, last] {
                    assert_eq!(file.whole_line(within), Span::new(start, last + 1));
                }
            }
            assert_eq!(file.line_span(7), None);
        }
    }
}

#[test]
fn columns_count_characters() {
    let file = source("\u{feff}é=日本\nb=\u{1f600}c");
    let column = |offset| file.position(offset).column;
    assert_eq!([0, 1, 3, 4, 5, 6, 9].map(column), [1, 1, 1, 1, 2, 3, 4]);
    assert_eq!(file.position(13), Position { line: 2, column: 1 });
    assert_eq!(file.position(19), Position { line: 2, column: 4 });
    assert_eq!(file.position(1000), Position { line: 2, column: 5 });
    assert_eq!(file.position(19).to_string(), "2:4");
}

#[test]
fn invalid_utf8_is_decoded_as_latin1() {
    let file = source(b"caf\xe9=\xa0x\ry");
    assert_eq!(file.encoding(), Encoding::Latin1);
    assert_eq!(file.text(Span::new(0, 4)), "café");
    assert_eq!(file.position(6), Position { line: 1, column: 7 });
    let decoded = file.decoded();
    assert_eq!(decoded.as_str(), "café=\u{a0}x\ny");
    assert_eq!([0, 3, 4, 5, 6, 8, 9].map(|at| decoded.offset(at)), [0, 3, 5, 6, 8, 10, 11]);
}

#[test]
fn decoding_utf8_preserves_offsets() {
    let file = source("é\r\nb\rc");
    assert_eq!(file.decoded().as_str(), "é\r\nb\nc");
    assert_eq!(file.decoded().span(Span::new(2, 5)), Span::new(2, 5));
    let long = source([&b"\xff".repeat(3000)[..], b"abc"].concat());
    assert_eq!(long.decoded().offset(3001), 6001);
}

#[test]
fn invalid_spans_are_clamped() {
    let file = source("é");
    assert_eq!(file.text(Span::new(1, 9)), "é");
    assert_eq!(file.text(Span::new(5, 9)), "");
    assert_eq!(source(b"\xff").text(Span::new(5, 9)), "");
}

#[test]
fn debug_output_omits_contents() {
    let file = source("password=hunter2");
    assert!(!format!("{file:?}").contains("hunter2"));
    assert_eq!(file.file_name(), "a.properties");
}

#[test]
fn as_utf8_reports_invalid_bytes_and_preserves_offsets() {
    let read = |bytes: &[u8], max_len| {
        let source = Source::new("a", bytes.to_vec());
        let (text, invalid) = source.as_utf8(max_len);
        (text.into_owned(), invalid)
    };
    let invalid = Some((Span::new(3, 4), "byte E9 is not valid UTF-8".to_owned()));
    assert_eq!(read("é: a".as_bytes(), 9), ("é: a".into(), None));
    assert_eq!(read(b"a: \xe9\xe8: b", 9), ("a: ??: b".into(), invalid));
    assert_eq!(read(b"a: \xe9", 2), ("a:".into(), None));
}
