//! The worked example of the guides, and their recipe for one policy in many repositories.

use super::{assert_has, output};
use crate::project::{Project, failing};

const POLICY_GUIDE: &str = include_str!("../../../docs/policy.md");
const EXCEPTIONS_GUIDE: &str = include_str!("../../../docs/exceptions.md");
const ORDERS: &str = "bootstrap.servers=kafka:9092\nclient.id=orders\nacks=all\n";

/// Returns the first code block of a language below a heading.
fn block<'a>(guide: &'a str, heading: &str, language: &str) -> &'a str {
    let (_, section) = guide.split_once(&format!("\n## {heading}\n")).unwrap();
    section.split_once(&format!("```{language}\n")).unwrap().1.split_once("```").unwrap().0
}

fn policy() -> &'static str {
    block(POLICY_GUIDE, "Write the policy", "toml")
}

#[test]
fn the_example_fails_the_old_service_until_it_has_an_exception() {
    let project = Project::repository(&[
        ("ackward.toml", policy()),
        ("orders/service.yaml", "kafka:\n  client: 3.9.1\n"),
        ("orders/producer.properties", ORDERS),
        ("refunds/service.yaml", "kafka:\n  client: 3.1.2\n"),
        ("refunds/producer.properties", &ORDERS.replace("orders", "refunds")),
    ]);
    let printed = output(&project, "check --format concise", 1);
    assert_has(&printed, &crate::project::unwrapped(block(POLICY_GUIDE, "Write the policy", "text")));
    assert_eq!(failing(&project, "check").len(), 1);

    project.write("refunds/producer.properties", block(EXCEPTIONS_GUIDE, "Accept one setting", "properties"));
    output(&project, "check", 0);
}

#[test]
fn one_policy_applies_to_a_repository_that_extends_it_or_is_given_it() {
    let heading = "One policy in many repositories";
    let project = Project::with(&[
        ("refunds/.git/HEAD", ""),
        ("refunds/service.yaml", "kafka:\n  client: 3.1.2\n"),
        ("refunds/config/producer.properties", ORDERS),
    ]);
    let check = |arguments: &[&str]| {
        let mut command = project.command(arguments);
        let run = crate::project::Run::of(command.current_dir(project.path().join("refunds")), b"");
        run.assert_status(1);
        assert_has(&crate::project::unwrapped(&run.out), "it uses 3.1.2 (service.yaml:2)");
    };

    project.write("refunds/.kafka-policy/policy.toml", policy());
    project.write("refunds/ackward.toml", block(POLICY_GUIDE, heading, "toml"));
    check(&[]);

    // The repository cannot weaken a policy that CI names.
    project.write("kafka-policy/policy.toml", policy());
    project.write("refunds/ackward.toml", "ignore = ['requirement-not-met']\n");
    check(&block(POLICY_GUIDE, heading, "sh").split_whitespace().skip(1).collect::<Vec<_>>());
}
