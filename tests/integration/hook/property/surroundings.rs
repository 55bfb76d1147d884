//! The hook's answer below outside sources, with old exceptions, and for overrides in formats that it does not read.

use std::collections::BTreeMap;

use rayon::prelude::*;

use super::{
    CASES, HOOK,
    expected::{Effect, effect, has_guarantee},
    generate::{Case, Edit},
    model::{Key, Kind, Repository},
    render::files,
    stage_files,
};
use crate::sample::sample_size;

type Files = BTreeMap<String, String>;

fn reports_loss(before: &Files, after: &Files) -> bool {
    let run = stage_files(before, after).run_line(&format!("{HOOK} --format json"));
    run.findings().iter().any(|finding| finding.starts_with("guarantee-lost:"))
}

/// Checks `holds` for the first cases that `applies` to.
fn assert_for_cases(applies: impl Fn(&Case) -> bool, holds: impl Fn(usize, &Case) -> bool + Sync) {
    let cases = (0..).map(|seed| (seed, Case::new(seed))).filter(|(_, case)| applies(case));
    let cases: Vec<_> = cases.take(sample_size(Edit::ALL.len().div_ceil(20), CASES / 4)).collect();
    let failed = cases.par_iter().filter(|(seed, case)| !holds(*seed, case));
    let failed: Vec<_> = failed.map(|(seed, case)| (seed, &case.edits)).collect();
    assert!(failed.is_empty(), "{failed:?}");
}

fn is_loss(case: &Case) -> bool {
    effect(&case.revisions).0 == Effect::Loss
}

fn below_vault(repository: &Repository) -> Files {
    let mut all = files(repository);
    for service in repository.services.iter().filter(|service| service.kind == Kind::Spring) {
        let path = format!("{}/src/main/resources/bootstrap.properties", service.directory);
        all.insert(path, "spring.cloud.vault.uri=https://vault:8200\n".into());
    }
    all
}

#[test]
fn an_outside_source_neither_hides_a_loss_nor_is_one() {
    assert_for_cases(
        |case| case.edits.iter().any(|(_, kind)| *kind == Kind::Spring),
        |_, case| {
            let [before, after] = &case.revisions;
            let after = below_vault(after);
            reports_loss(&files(before), &after) == is_loss(case)
                && reports_loss(&below_vault(before), &after) == is_loss(case)
        },
    );
}

/// Adds an exception to each file that can have one and that `is_chosen`.
fn with_exceptions(mut all: Files, is_chosen: impl Fn(&str) -> bool) -> Files {
    for (path, text) in all.iter_mut().filter(|(path, _)| is_chosen(path)) {
        let marker = match path.rsplit('.').next().unwrap() {
            "java" => "//",
            "properties" | "py" | "yaml" | "yml" => "#",
            _ => continue,
        };
        text.insert_str(0, &format!("{marker} ackward: ignore-file[guarantee-lost] agreed\n"));
    }
    all
}

#[test]
fn an_exception_excuses_the_commit_that_adds_it_and_no_later_one() {
    assert_for_cases(is_loss, |_, case| {
        let [before, after] = case.revisions.each_ref().map(files);
        let excepted = with_exceptions(before.clone(), |_| true);
        !reports_loss(&before, &with_exceptions(after.clone(), |_| true))
            && reports_loss(&excepted, &with_exceptions(after, |path| before.contains_key(path)))
    });
}

/// Files that set `NAME` to `VALUE` for `SERVICE`.
const UNREAD_FORMATS: [(&str, &str); 4] = [
    (
        "deploy/task.json",
        "{\"image\": \"acme/SERVICE\",\n\"environment\": [{\"name\": \"NAME\", \"value\": \"VALUE\"}]}\n",
    ),
    ("infra/SERVICE.tf", "module \"SERVICE\" {\n  variables = {\n    NAME = \"VALUE\"\n  }\n}\n"),
    ("jobs/SERVICE.nomad", "task \"SERVICE\" {\n  env {\n    NAME = \"VALUE\"\n  }\n}\n"),
    ("SERVICE.launch", "(run SERVICE (NAME VALUE))\n"),
];

#[test]
fn a_weak_override_in_an_unread_format_is_a_loss_and_a_strong_one_is_not() {
    let settings = [
        (Key::Acks, "SPRING_KAFKA_PRODUCER_ACKS", ["all", "1"]),
        (Key::Isolation, "SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL", ["read_committed", "read_uncommitted"]),
        (Key::AutoCommit, "SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT", ["false", "true"]),
    ];
    let held = |case: &Case| -> Vec<_> {
        let service = &case.revisions[0].services[0];
        settings
            .iter()
            .filter(|(key, ..)| service.kind == Kind::Spring && has_guarantee(service, *key))
            .collect()
    };
    assert_for_cases(
        |case| !held(case).is_empty(),
        |seed, case| {
            let (repository, (path, text), held) =
                (&case.revisions[0], UNREAD_FORMATS[seed % UNREAD_FORMATS.len()], held(case));
            let (_, name, values) = held[seed % held.len()];
            let [strong, weak] = values.map(|value| {
                let fill = |text: &str| {
                    text.replace("SERVICE", &repository.services[0].name)
                        .replace("NAME", name)
                        .replace("VALUE", value)
                };
                let mut all = files(repository);
                all.insert(fill(path), fill(text));
                all
            });
            let without = files(repository);
            reports_loss(&without, &weak)
                && reports_loss(&strong, &weak)
                && !reports_loss(&without, &strong)
                && !reports_loss(&weak, &strong)
        },
    );
}

#[test]
fn making_answers_unknown_or_known_is_no_loss() {
    assert_for_cases(
        |case| case.revisions[0].services[0].kind == Kind::Spring,
        |seed, case| {
            let (known, service) = (files(&case.revisions[0]), &case.revisions[0].services[0]);
            let (name, text) = [
                ("run.sh", "export SPRING_KAFKA_PRODUCER_ACKS=$A SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL=$B\n"),
                (
                    "src/main/resources/config/application.properties",
                    "spring.config.import=classpath:absent.properties\n",
                ),
            ][seed % 2];
            let mut unknown = known.clone();
            unknown.insert(format!("{}/{name}", service.directory), text.into());
            !reports_loss(&known, &unknown) && !reports_loss(&unknown, &known)
        },
    );
}

#[test]
fn the_comments_that_the_help_dictates_end_their_findings() {
    assert_for_cases(is_loss, |_, case| {
        let project = super::stage(&case.revisions);
        let annotations = || project.run_line(&format!("{HOOK} --format github")).out;
        let failures = |text: &str| {
            text.lines().filter(|line| line.starts_with("::warning") || line.starts_with("::error")).count()
        };
        let before = annotations();
        let losses: Vec<_> =
            before.lines().filter(|line| line.contains("if this is intended, add `")).collect();
        for loss in losses.iter().rev() {
            let field = |name| {
                loss.split_once(name).map(|(_, rest): (_, &str)| rest.split([',', ':']).next().unwrap())
            };
            let (comment, place) =
                loss.split_once("if this is intended, add `").unwrap().1.split_once('`').unwrap();
            let comment = crate::hook::with_reason(comment);
            let (path, is_above) = (field("file=").unwrap(), place.starts_with(" above"));
            let text = project.read(path);
            let mut lines: Vec<_> = text.lines().collect();
            lines.insert(
                if is_above { field("line=").unwrap().parse::<usize>().unwrap() - 1 } else { lines.len() },
                &comment,
            );
            project.write(path, lines.join("\n") + "\n");
        }
        let after = annotations();
        assert!(
            !losses.is_empty() && failures(&after) + losses.len() <= failures(&before),
            "{before}\n{after}"
        );
        !after.contains("if this is intended, add `")
    });
}
