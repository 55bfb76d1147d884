//! Code that sets the timeout only under a condition, or only as a default. The value without that code is still sized.

use super::{
    FITTING, all_text,
    layers::loader,
    prompt::{LIMITS, SAVE, accept_defaults},
    prompt_limits::{INPUTS, reply},
    reach::{SHARED, TILL, module, saved_window},
    run_in,
};

const SHORT: &str = "transactional.id=a\ntransaction.timeout.ms=5000\n";
const FROM_VARIABLE: &str = "var timeout = System.getenv(\"TIMEOUT\"); if (timeout != null) outSettings.put(\"transaction.timeout.ms\", timeout);";

#[test]
fn the_value_without_a_variable_is_fixed_and_the_code_is_named() {
    for lines in [SHORT, "transactional.id=a\n"] {
        for flags in ["--fix", "--fix --save"] {
            let project = module(lines, &[("Till", &loader(FROM_VARIABLE))]);

            let text = all_text(&run_in(&project, &format!("{TILL} {FITTING} {flags}")));
            assert!(project.read(SHARED).contains("timeout.ms=450000"), "{text}");
            assert!(text.contains("Till.java:7") && !text.contains("now passes"), "{text}");
        }
    }
}

#[test]
fn check_fixes_the_value_without_a_variable() {
    let project = module(SHORT, &[("Till", &loader(FROM_VARIABLE))]);
    project.write("ackward.toml", saved_window("till", TILL));

    project.run_line("check").assert_status(1);
    project.run_line("check --fix").assert_status(0);
}

#[test]
fn the_dialogue_sizes_the_value_without_a_variable_and_does_not_confirm_it() {
    let project = module(SHORT, &[("Till", &loader(FROM_VARIABLE))]);

    let (_, output) = reply(&project, &format!("{SHARED} --for plain"), &[(LIMITS, "no"), (SAVE, "no")]);
    assert!(project.read(SHARED).contains("timeout.ms=450000"), "{output}");
    assert!(output.contains("not confirmed: src/main/java/Till.java:7"), "{output}");

    let output = accept_defaults(&project, &format!(". --for plain {INPUTS}"), "3m");
    assert!(!output.contains("which client") && output.contains("not confirmed"), "{output}");
}

#[test]
fn each_known_value_is_fixed_where_it_is() {
    let statement =
        "if (System.getenv(\"BATCH\") != null) outSettings.put(\"transaction.timeout.ms\", \"6000\");";
    let project = module(SHORT, &[("Till", &loader(statement))]);

    run_in(&project, &format!("{TILL} {FITTING} --fix")).assert_status(0);
    assert!(project.read(SHARED).contains("450000") && project.read(TILL).contains("450000"));
}

#[test]
fn a_new_line_in_code_does_not_undo_a_variable() {
    let own_id = "outSettings.put(\"transactional.id\", \"till\");";

    for (statements, is_edited) in [([own_id, FROM_VARIABLE], true), ([FROM_VARIABLE, own_id], false)] {
        let project = module(
            "transactional.id=a\n",
            &[("Till", &loader(&statements.join("\n"))), ("Audit", &loader(""))],
        );

        let run = run_in(&project, &format!("{TILL} {FITTING} --fix"));
        assert_eq!(project.read(TILL).contains("450000"), is_edited, "{}", all_text(&run));
    }
}

#[test]
fn a_value_that_code_passes_on_is_fixed_in_its_file() {
    let default = "outSettings.getProperty(\"transaction.timeout.ms\", \"6000\")";

    for value in [default.to_owned(), format!("Integer.parseInt({default})")] {
        for lines in [SHORT, "transactional.id=a\n"] {
            let statement = format!("outSettings.put(\"transaction.timeout.ms\", {value});");
            let project = module(lines, &[("Till", &loader(&statement))]);

            run_in(&project, &format!("{SHARED} {FITTING} --fix")).assert_status(0);
            assert!(project.read(SHARED).ends_with("=a\ntransaction.timeout.ms=450000\n"), "{value}");
        }
    }
}
