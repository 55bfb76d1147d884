//! Tests of the report page in Markdown and HTML.

use pulldown_cmark::{Event, Options, Parser, Tag};

use super::PRODUCER;
use crate::project::Project;

fn page(project: &Project, format: &str) -> String {
    project.run(&["guarantees", "--format", format]).completed().out
}

fn in_example(args: &[&str]) -> String {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/fixtures/platform");
    let project = Project::repository(&[]);
    for file in ignore::Walk::new(directory).map(Result::unwrap).filter(|entry| entry.path().is_file()) {
        let name = file.path().strip_prefix(directory).unwrap().to_str().unwrap();
        project.write(name, std::fs::read(file.path()).unwrap());
    }
    project.run(args).completed().out
}

fn section<'a>(markdown: &'a str, title: &str) -> &'a str {
    markdown.split("\n## ").find(|section| section.starts_with(title)).unwrap()
}

/// Asserts that both pages have the same text, apart from separators, and only the markup of the page itself.
fn assert_same_text(markdown: &str, html: &str) {
    let from_markdown = Parser::new_ext(markdown, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        Event::InlineHtml(tag) if ["<br>", "<code>", "</code>"].contains(&&*tag) => None,
        Event::InlineHtml(_) | Event::Html(_) | Event::Start(Tag::Link { .. } | Tag::Image { .. }) => {
            panic!("{event:?}")
        }
        _ => None,
    });
    let body = roxmltree::Document::parse(&html[html.find("<body>").unwrap()..html.find("</html>").unwrap()])
        .unwrap();
    let nodes = body
        .descendants()
        .filter(|node| node.is_text() && !node.ancestors().any(|up| up.has_tag_name("nav")));
    let texts: [String; 2] = [from_markdown.collect(), nodes.filter_map(|node| node.text()).collect()];
    let [markdown, html] = texts.map(|text| text.replace([' ', '\n', ':', ','], ""));
    assert_eq!(markdown, html);
}

#[test]
fn the_example_has_every_section_in_both_formats() {
    let [markdown, html] = ["markdown", "html"].map(|format| in_example(&["guarantees", "--format", format]));
    assert_same_text(&markdown, &html);
    for (title, expected) in [
        ("# Kafka", "2 of 5 producers meet the policy"),
        ("Policy findings", "application-prod.yml:4"),
        ("Requirements", "guarantees = idempotent, manual-commit"),
        ("Exceptions", "Clicks are sampled"),
        ("Declared values", "`env.KAFKA_ACKS = all`<br>`ackward.toml:9` | The deployment pipeline"),
        ("Declared values", "Measured in the failover test."),
        ("Transaction windows", "window: 37 s to 110 s"),
        ("Not checked", "mailer/index.js"),
        ("Deciding lines", "shipping/src/main/resources/application.yml:5"),
        ("Deciding lines", "✓ ordered: yes† — enable.idempotence defaults to true"),
        ("Deciding lines", "† the value of acks is declared in ackward.toml:9"),
        ("Legend", "– no | The client lacks a guarantee that the policy does not require"),
        ("Limits", "`ackward check` reports them"),
        ("Limits", "min.insync.replicas"),
    ] {
        assert!(section(&markdown, title).contains(expected), "{expected}: {markdown}");
    }
    assert!(in_example(&["txn-window"]).contains("window: 37 s to 110 s"));
}

#[test]
fn the_page_names_the_commit_and_says_if_the_files_differ() {
    let project = Project::with(&[("producer.properties", PRODUCER)]);
    assert!(page(&project, "markdown").contains("Commit: unknown"));
    project.git(&["init"]);
    project.commit();
    let clean = page(&project, "html");
    let branch = project.read(".git/HEAD").replace("ref: ", ".git/");
    assert!(clean.contains(&format!("{}</code>, unmodified", project.read(branch.trim()).trim())));
    project.write("report.html", &clean);
    assert_eq!(page(&project, "html"), clean);
    for changed in ["producer.properties", "new/producer.properties"] {
        project.write(changed, format!("{PRODUCER}acks=1\n"));
        assert!(page(&project, "html").contains("with uncommitted changes"));
        project.commit();
    }
}

#[test]
fn exceptions_in_the_configuration_are_listed_with_their_comments() {
    let settings = "# Not deployed.\nexclude = ['old/**']\nignore = [\n  'crc-check-off', # TLS covers it.\n]\n\n\
                    # Until the migration.\n[[override]]\npaths = ['a/**']\nseverity = { requirement-not-met = 'info' }\n";
    let project = Project::repository(&[
        ("ackward.toml", settings),
        ("a/producer.properties", PRODUCER),
        ("b/ackward.toml", "root = true # Another team.\nexclude = ['*']\n"),
        ("b/producer.properties", PRODUCER),
    ]);
    let markdown = page(&project, "markdown");
    for expected in [
        "| the project | `exclude = old/**`<br>`ackward.toml:2` | Not deployed.",
        "`ignore = crc-check-off`<br>`ackward.toml:3` | TLS covers it.",
        "`severity.requirement-not-met = info`<br>`ackward.toml:10` | Until the migration.",
        "| b/ | `root = true`<br>`b/ackward.toml:1` | Another team.",
        "`exclude = *`<br>`b/ackward.toml:2` | none",
    ] {
        assert!(section(&markdown, "Exceptions").contains(expected), "{expected}: {markdown}");
    }
}

#[test]
fn a_merged_row_has_the_deciding_line_of_each_environment() {
    let settings = super::application_yml("1", &[("prod", "0")]);
    let markdown = page(&Project::repository(&[("application.yml", &settings)]), "markdown");
    let lines = section(&markdown, "Deciding lines");
    assert!(
        lines.contains("acks=1 `application.yml:2`") && lines.contains("acks=0 `application.yml:5`"),
        "{lines}"
    );
}

#[test]
fn a_window_without_inputs_names_them() {
    let project = Project::repository(&[("producer.properties", &format!("{PRODUCER}transactional.id=t\n"))]);
    let markdown = page(&project, "markdown");
    for expected in ["60 s", "`commit-latency`", "`restart`", "needs more inputs"] {
        assert!(section(&markdown, "Transaction windows").contains(expected), "{markdown}");
    }
}

#[test]
fn hostile_text_stays_text_and_declared_secrets_are_hidden() {
    let hostile = "</td><script>a()</script> | ![x](y) `<b>` &amp; \u{202e}";
    let settings = format!(
        "# {hostile}\n[[service]]\nname = '{hostile}'\npaths = ['*']\n[service.env]\n\
         # It was zqx1.\nDB_PASS = 'zqx2'\nVENDOR = 'zqx3'\n# OLD = 'zqx4'\n# password: zqx5\nKAFKA_ACKS = 'all'\n\
         SCHEMA_REGISTRY_URL = 'https://bob:zqx6@host'\n"
    );
    let producer = format!(
        "{PRODUCER}ssl.key.password=zqx7\n# ackward: ignore[idempotence-silently-off] zqx7 \u{1b}[2J {hostile}\nacks=1\n"
    );
    let project = Project::repository(&[("ackward.toml", &settings), ("producer.properties", &producer)]);
    let pages = ["markdown", "html", "text"].map(|format| page(&project, format));
    assert_same_text(&pages[0], &pages[1]);
    assert!(pages[1].contains("&lt;script&gt;") && pages[1].contains("DB_PASS = [hidden]"));
    for page in pages {
        assert!(!page.contains("zqx") && !page.contains(['\u{1b}', '\u{202e}']), "{page}");
    }
}

#[test]
fn a_placeholder_default_behind_a_yes_is_disclosed() {
    let settings = "spring.kafka.bootstrap-servers=${BROKERS:k:1}\nspring.kafka.producer.acks=${ACKS:all}\n";
    let project = Project::repository(&[("application.properties", settings)]);
    let markdown = page(&project, "markdown");
    let defaults = section(&markdown, "Assumed defaults");
    assert!(
        defaults.contains("`acks`<br>`application.properties:2` | `ACKS`") && !defaults.contains("BROKERS"),
        "{defaults}"
    );
    project.write(
        "ackward.toml",
        "[[service]]\nname = 'a'\npaths = ['*']\n# It was zqx1.\nenv = { ACKS = 'all', PW = 'zqx2' }\n",
    );
    let markdown = page(&project, "markdown");
    assert!(!markdown.contains("Assumed defaults") && !markdown.contains("zqx"), "{markdown}");
    assert!(section(&markdown, "Declared values").contains("may quote a hidden value"), "{markdown}");
}

#[test]
fn an_exception_to_an_ordinary_rule_names_its_service() {
    let settings = "# ackward: ignore[idempotence-silently-off] sampled\nspring.kafka.producer.acks=1\n";
    let markdown = page(&Project::repository(&[("clicks/application.properties", settings)]), "markdown");
    assert!(section(&markdown, "Exceptions").contains("| clicks | acks=1"), "{markdown}");
}

#[test]
fn policy_findings_come_before_long_grids() {
    let project = Project::repository(&[("ackward.toml", "[[require]]\nguarantees = ['idempotent']\n")]);
    for (count, first) in [(15, "Producers"), (16, "Policy findings")] {
        for index in 0..count {
            project.write(&format!("{index}/producer.properties"), PRODUCER);
        }
        assert!(page(&project, "markdown").split("\n## ").nth(1).unwrap().starts_with(first));
    }
}

#[test]
fn the_page_names_the_repository_without_credentials_and_the_date_of_the_commit() {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);
    project.commit();
    let date = std::process::Command::new("git")
        .args(["log", "-1", "--format=%cs"])
        .current_dir(project.path())
        .output();
    let date = format!("- Committed on: {}", String::from_utf8(date.unwrap().stdout).unwrap());
    let directory = project.path().file_name().unwrap().to_str().unwrap();
    for (remote, expected) in [
        ("https://ci:hunter2@git.example.com/pay/ledger.git?token=hunter2", "git.example.com/pay/ledger"),
        ("git@git.example.com:pay/ledger.git", "git.example.com/pay/ledger"),
        ("/home/hunter2/ledger", directory),
    ] {
        project.git(&["config", "remote.origin.url", remote]);
        let text = page(&project, "markdown");
        assert!(text.contains(&format!("- Repository: `{expected}`")) && text.contains(&date), "{text}");
        assert!(!text.contains("hunter2"));
    }
}

#[test]
fn every_answer_links_to_a_line_that_names_its_guarantee() {
    let html = in_example(&["guarantees", "--format", "html"]);
    let body = roxmltree::Document::parse(&html[html.find("<body>").unwrap()..html.find("</html>").unwrap()])
        .unwrap();
    let by_id = |id: &str| body.descendants().find(|node| node.attribute("id") == Some(id)).unwrap();
    let text = |node: roxmltree::Node| {
        node.descendants().filter(roxmltree::Node::is_text).filter_map(|own| own.text()).collect::<String>()
    };
    for row in by_id("producers").descendants().filter(|node| node.has_tag_name("tr")).skip(1) {
        let links: Vec<_> = row.descendants().filter(|node| node.has_tag_name("a")).collect();
        assert_eq!(links.len(), 4);
        for (link, name) in links.into_iter().zip(["acks-all", "idempotent", "ordered", "transactional"]) {
            let evidence = by_id(&link.attribute("href").unwrap()[1..]);
            assert!(text(evidence).contains(&format!("{name}: {}", text(link))), "{}", text(evidence));
            let service = text(row.first_element_child().unwrap());
            assert!(text(evidence.parent().unwrap().parent().unwrap()).starts_with(&service));
        }
    }
}

#[test]
fn naming_the_release_does_not_mark_a_yes() {
    let pom = "<project><dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>\
               <version>3.9.1</version></dependency></dependencies></project>";
    let project =
        Project::with(&[("pom.xml", pom), ("producer.properties", "bootstrap.servers=k:1\nacks=all\n")]);
    assert!(page(&project, "markdown").contains("| ✓ yes | ✓ yes | ✓ yes | – no |"));
    project.write("ackward.toml", "client = \"3.9.1\"\n");
    let text = page(&project, "markdown");
    assert!(text.contains("| ✓ yes | ✓ yes | ✓ yes | – no |"), "{text}");
    assert!(
        section(&text, "Deciding lines").contains("✓ acks-all: yes — acks=all `producer.properties:2`"),
        "{text}"
    );
}

#[test]
fn a_declared_value_is_shown_only_if_it_feeds_nothing_but_delivery_settings() {
    let toml = "[[service]]\nname = \"a\"\npaths = [\"**\"]\n# Set by `deploy`.\nenv = { LEVEL = \"all\" }\n";
    let acks = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks=${LEVEL}\n";
    for (other, expected) in [
        ("", "`env.LEVEL = all`"),
        ("spring.kafka.ssl.key-password=${LEVEL}\n", "hidden"),
        ("spring.datasource.password=${LEVEL}\n", "hidden"),
    ] {
        let project =
            Project::with(&[("ackward.toml", toml), ("application.properties", &format!("{acks}{other}"))]);
        let text = page(&project, "markdown");
        let declared = section(&text, "Declared values");
        assert!(
            declared.contains(expected) && declared.contains("Set by \\`deploy\\`.") == other.is_empty(),
            "{declared}"
        );
    }
}

#[test]
fn the_column_of_environments_is_left_out_if_all_are_the_default() {
    let project = Project::repository(&[("producer.properties", "bootstrap.servers=k:9092\nacks=all\n")]);
    let plain = page(&project, "html");

    assert_same_text(&page(&project, "markdown"), &plain);
    assert!(plain.contains(">Client</th>") && !plain.contains(">Environment</th>"), "{plain}");
    assert!(in_example(&["guarantees", "--format", "html"]).contains(">Environment</th>"));
}
