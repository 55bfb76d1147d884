//! Generates the rule reference in `docs/rules`.

use std::fmt::Write as _;

use ackward::rule::rules;

use crate::{generated::assert_generated, project::Project};

const GENERATED: &str = "<!-- Generated from rules/ by `UPDATE=1 cargo test`. -->";

#[test]
fn the_rule_reference_is_up_to_date() {
    let mut index = format!(
        "{GENERATED}\n# Rules\n\nEach category is also a selector, as in `--select group:producer`. \
         `ackward explain RULE` shows a rule in the terminal.\n\n| Category | Rules |\n|---|---|\n"
    );
    for page in Project::new().run_line("rules --format markdown").out.split("# Rules: ").skip(1) {
        let name = page.lines().next().unwrap();
        let count = rules().iter().filter(|rule| rule.category == name).count();
        writeln!(index, "| [{name}]({name}.md) | {count} |").unwrap();
        assert_generated(
            format!("docs/rules/{name}.md"),
            &format!("{GENERATED}\n# Rules: {}\n", page.trim_end()),
        );
    }
    assert_generated("docs/rules/README.md", &index);
}
