use super::*;

fn read(text: &str, column: Option<&str>) -> Result<Latencies, LatencyError> {
    Latencies::read(text, column, None)
}

fn ascending_latencies(count: usize) -> Latencies {
    let lines: Vec<String> = (1..=count).map(|value| value.to_string()).collect();
    read(&lines.join("\n"), None).unwrap()
}

#[test]
fn percentiles_are_values_that_were_measured() {
    let sample = ascending_latencies(10_000);
    assert_eq!(sample.samples(), 10_000);
    assert_eq!(sample.at(Percentile::P50), Millis::new(5_000));
    assert_eq!(sample.at(Percentile::P99), Millis::new(9_900));
    assert_eq!(sample.at(Percentile::P999), Millis::new(9_990));
    assert_eq!(sample.at(Percentile::Max), Millis::new(10_000));
    assert_eq!(ascending_latencies(1).at(Percentile::P50), Millis::new(1));
}

#[test]
fn small_sample_causes_a_warning() {
    assert_eq!(ascending_latencies(3_000).warning(Percentile::P999), None);
    let few = ascending_latencies(2_999).warning(Percentile::P999).unwrap();
    assert!(few.contains("only 2 are longer"), "{few}");
    let none = ascending_latencies(200).warning(Percentile::P999).unwrap();
    assert!(none.contains("too little data") && none.contains("200 ms") && none.contains("3000"), "{none}");
    assert_eq!(ascending_latencies(300).warning(Percentile::P99), None);
    assert!(ascending_latencies(299).warning(Percentile::P99).is_some());
    assert_eq!(ascending_latencies(1).warning(Percentile::Max), None);
}

#[test]
fn the_warning_counts_a_single_sample_in_the_singular() {
    for (count, start) in [(1, "too little data (1 sample) "), (2, "too little data (2 samples) ")] {
        let warning = ascending_latencies(count).warning(Percentile::P999).unwrap();
        assert!(warning.starts_with(start), "{warning}");
    }
}

#[test]
fn warning_states_whether_the_maximum_is_used() {
    for (count, longest) in [(999, true), (1_000, false), (1_001, false)] {
        let sample = ascending_latencies(count);
        let uses_maximum = sample.at(Percentile::P999) == sample.at(Percentile::Max);
        assert_eq!(uses_maximum, longest, "{count}");
        let warning = sample.warning(Percentile::P999).unwrap();
        assert_eq!(warning.contains("using the maximum"), longest, "{warning}");
        assert_eq!(warning.contains("only one is longer"), !longest, "{warning}");
    }
}

#[test]
fn invalid_first_value_is_not_treated_as_a_heading() {
    for text in ["-5\n3\n", "NaN\n3\n", "Infinity\n3\n", "-inf\n3\n", ".\n3\n", "+5\n3\n"] {
        let error = read(text, None).unwrap_err();
        assert_eq!(error.line, Some(1), "{text:?}");
    }
    assert_eq!(read("null and void\n3\n", None).unwrap().sorted, [Millis::new(3)]);
}

#[test]
fn decimal_comma_is_rejected_instead_of_truncated() {
    for (text, column) in
        [("5\n5,6\n", None), ("5\n5,6\n", Some("1")), ("latency_s\n1,9\n", Some("latency_s"))]
    {
        assert_eq!(
            read(text, column).unwrap_err().to_string(),
            "line 2: has 2 columns, but the first line has one",
            "{text:?} {column:?}"
        );
    }
}

#[test]
fn reads_the_unit_from_the_heading() {
    for (heading, millis) in [
        ("latency_s", 2_000),
        ("commit (s)", 2_000),
        ("seconds", 2_000),
        ("latency_ms", 2),
        ("commit [us]", 1),
        ("txn-commit-time-ns", 1),
        ("latency", 2),
        ("s", 2),
        ("commits", 2),
    ] {
        assert_eq!(
            read(&format!("{heading}\n2\n"), None).unwrap().sorted,
            [Millis::new(millis)],
            "{heading}"
        );
    }
    let flag = Latencies::read("latency_s\n2\n", None, Some(Unit::Millis)).unwrap();
    assert_eq!(flag.sorted, [Millis::new(2)], "the flag wins");
    assert_eq!(
        read("latency_s\n2ms\n", None).unwrap().sorted,
        [Millis::new(2)],
        "so does a unit beside the number"
    );
}

#[test]
fn reads_a_column_by_name_or_number() {
    let table = "time,commit ms\n12:00,1.5\n12:01,\"250us\"\n\n# a pause\n12:02,2s\n";
    let by_name = read(table, Some("commit ms")).unwrap();
    assert_eq!(by_name.sorted, [1, 2, 2_000].map(Millis::new));
    assert_eq!(read(table, Some("2")).unwrap(), by_name);
    assert_eq!(read("a;b\n1;2\n", Some("b")).unwrap().sorted, [Millis::new(2)]);
    assert_eq!(read("\u{feff}latency\r\n7\r\n", None).unwrap().sorted, [Millis::new(7)]);
}

#[test]
fn converts_units_and_rounds_up() {
    let one = |text: &str, unit| Latencies::read(text, None, Some(unit)).unwrap().sorted[0].get();
    assert_eq!(one("1500000", Unit::Nanos), 2);
    assert_eq!(one("1000000", Unit::Nanos), 1);
    assert_eq!(one("0.0120001", Unit::Seconds), 13);
    assert_eq!(one("12", Unit::Seconds), 12_000);
    assert_eq!(one("0", Unit::Millis), 0);
    assert_eq!(one("12.000", Unit::Millis), 12);
    assert_eq!(one("1.2005E+03", Unit::Millis), 1201);
    assert_eq!(one("1.2e-2", Unit::Seconds), 12);
}

#[test]
fn errors_include_the_problem_and_line() {
    let problem = |text, column| read(text, column).unwrap_err().to_string();
    assert!(problem("", None).contains("contains no latencies"));
    assert!(problem("latency\n", None).contains("contains no latencies"));
    assert!(problem("1\nx\n", None).starts_with("line 2: \"x\" is not a valid latency"));
    assert!(problem("1\n#N/A\n", None).starts_with("line 2"));
    assert!(problem("1\n-4\n", None).contains("negative"));
    assert!(problem("a,b\n1,2\n", None).contains("2 columns"));
    assert!(problem("a,b\n1,2\n", Some("c")).contains("the columns are a, b"));
    assert!(problem("a,b\n1\n", Some("b")).starts_with("line 2: has no column 2"));
    assert!(problem("a,b\n1,\n", Some("b")).starts_with("line 2: has an empty cell in column 2"));
    for text in ["1e\n", "1e400\n", "1e30\n"] {
        assert!(problem(text, None).contains("is not a valid latency"), "{text}");
    }
}

#[test]
fn empty_rows_and_comments_do_not_affect_a_table() {
    for text in ["\na;b\n1;2\n", "# exported on Monday, 12:00\na;b\n1;2\n", "a;b\n;\n1;2\n;\n"] {
        assert_eq!(read(text, Some("b")).unwrap().sorted, [Millis::new(2)], "{text:?}");
    }
}

#[test]
fn an_error_quotes_only_a_value_that_cannot_be_a_secret() {
    for (value, problem) in [
        ("n/a", "\"n/a\" is not a valid latency"),
        ("-1234.5", "\"-1234.5\" is negative, which is not a valid latency"),
        ("hunter2", "the value is not a valid latency"),
        ("+4915112345678", "the value is not a valid latency"),
    ] {
        assert_eq!(read(&format!("1\n{value}\n"), None).unwrap_err().problem, problem);
    }
}

#[test]
fn a_number_needs_digits_around_its_point_and_has_no_sign() {
    for value in ["5.", ".5", ".5e1", "+5", "+5e1"] {
        assert_eq!(read(&format!("1\n{value}\n"), None).unwrap_err().line, Some(2), "{value}");
    }
}

#[test]
fn a_column_that_is_named_like_a_total_is_read_if_it_often_falls() {
    assert_eq!(read("commit_total\n40\n35\n50\n45\n", None).unwrap().samples(), 4);
    assert!(read("commit_total\n35\n40\n45\n50\n", None).unwrap_err().problem.contains("running total"));
}

#[test]
fn zeros_do_not_make_a_repeated_latency_a_total() {
    assert_eq!(read("0\n0\n0\n0\n7\n7\n", None).unwrap().samples(), 6);
    assert_eq!(read("1\n1\n2\n1\n2\n7\n", None).unwrap_err().line, Some(6));
}
