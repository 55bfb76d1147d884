//! Compares the workers of random Compose projects with the output of `docker-compose config`.

use std::{
    collections::{BTreeMap, BTreeSet},
    env, fs,
    ops::Range,
    path::Path,
    process::Command,
};

use ackward::{
    lint::{NoNotices, Reading, Scope},
    properties,
    source::Source,
};
use serde_json::Value;

use super::{
    generate::{SHELL_VARIABLE, generate_project},
    problems,
};
use crate::{project::Project, sample::sample_size};

const RECORDING: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/fixtures/compose/answers.jsonl");
const RECORDED_SEEDS: Range<u64> = 0..600;

/// The image tag and the variables of each service. `None` if Compose rejects the interpolation.
type ResolvedServices = Option<BTreeSet<(String, BTreeMap<String, String>)>>;

#[test]
fn recorded_projects_agree_with_compose() {
    let recording = fs::read_to_string(RECORDING).unwrap();
    let (seeds, count) = sample_size((0..50, 50), (RECORDED_SEEDS, usize::MAX));
    let answers = recording.lines().take(count).map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_matches_compose(&write_projects(seeds.clone()), seeds, answers);
}

#[test]
#[ignore = "needs docker-compose: tests/harness/containers/run"]
fn live_projects_agree_with_compose() {
    let is_recording = env::var_os("RECORD").is_some();
    let number = |name, default| env::var(name).map_or(default, |text| text.parse().unwrap());
    let first = number("SEED", RECORDED_SEEDS.end);
    let seeds = if is_recording { RECORDED_SEEDS } else { first..first + number("PROJECTS", 60) };
    let projects = write_projects(seeds.clone());
    let answers: Vec<ResolvedServices> =
        seeds.clone().map(|seed| resolve_with_compose(&projects.path().join(seed.to_string()))).collect();
    if is_recording {
        let lines = answers.iter().map(|answer| serde_json::to_string(answer).unwrap() + "\n");
        fs::write(RECORDING, lines.collect::<String>()).unwrap();
    }
    assert_matches_compose(&projects, seeds, answers);
}

fn write_projects(seeds: Range<u64>) -> Project {
    let projects = Project::repository(&[]);
    for seed in seeds {
        for (name, text) in generate_project(seed) {
            projects.write(&format!("{seed}/{name}"), text);
        }
    }
    projects
}

fn resolve_with_compose(directory: &Path) -> ResolvedServices {
    let output = Command::new(env::var_os("COMPOSE").expect("the path of docker-compose"))
        .args(["config", "--format", "json"])
        .current_dir(directory)
        .env_clear()
        .env(SHELL_VARIABLE, "‹unknown›")
        .output()
        .unwrap();
    if !output.status.success() {
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(error.contains("invalid interpolation format"), "{}: {error}", directory.display());
        return None;
    }
    let config: Value = serde_json::from_slice(&output.stdout).unwrap();
    let services = config["services"].as_object().unwrap().values().map(|service| {
        let variables =
            service["environment"].as_object().into_iter().flatten().filter_map(|(name, value)| {
                // The output is a Compose file again, so its dollar signs are doubled.
                Some((name.strip_prefix("CONNECT_")?.to_lowercase(), value.as_str()?.replace("$$", "$")))
            });
        (image_tag(service["image"].as_str().unwrap()), variables.collect())
    });
    Some(services.collect())
}

/// Returns the services that ackward resolves for each seed.
///
/// Rules run only on the `rejected` projects. In the others, a false rejection shows as an unknown value.
fn resolve_with_ackward(projects: &Project, rejected: &[String]) -> BTreeMap<u64, ResolvedServices> {
    let seed = |path: &str| path.split('/').next().unwrap().parse().unwrap();
    let scope = Scope { here: projects.path().to_owned(), isolated: true, ..Scope::default() };
    let mut answers: BTreeMap<u64, ResolvedServices> = BTreeMap::new();
    for (_, document) in Reading::prepare(&scope, &mut NoNotices).unwrap().read(&mut NoNotices) {
        for worker in document.parts().iter().filter(|part| part.source_kind() == Some("compose")) {
            let settings = worker
                .entries()
                .map(|entry| (entry.key.to_owned(), entry.marked_value().trim_start().to_owned()));
            let workers = answers.entry(seed(document.source().name())).or_default().get_or_insert_default();
            workers.insert((
                image_tag(worker.release().map_or("", |release| &release.because)),
                settings.collect(),
            ));
        }
    }
    let mut args = vec!["--client", "3.9.1", "--select", "compose-interpolation-invalid"];
    args.extend(rejected.iter().map(String::as_str));
    for finding in problems(projects, &args) {
        answers.insert(seed(&finding), None);
    }
    answers
}

fn assert_matches_compose(projects: &Project, seeds: Range<u64>, answers: Vec<ResolvedServices>) {
    assert_eq!(answers.len(), seeds.clone().count());
    let rejected = seeds.clone().zip(&answers).filter(|(_, answer)| answer.is_none());
    let mut actual =
        resolve_with_ackward(projects, &rejected.map(|(seed, _)| seed.to_string()).collect::<Vec<_>>());
    let disagreements = seeds.zip(answers).filter_map(|(seed, answer)| {
        let (expected, actual) =
            (reparse_as_properties(answer), actual.remove(&seed).unwrap_or(Some(BTreeSet::new())));
        (expected != actual).then(|| {
            format!("seed {seed}: {:#?}\ncompose {expected:?}\nackward {actual:?}", generate_project(seed))
        })
    });
    let disagreements: Vec<String> = disagreements.collect();
    let first = &disagreements[..disagreements.len().min(10)];
    assert!(first.is_empty(), "{} disagreements\n{}", disagreements.len(), first.join("\n"));
}

/// Returns the values that the workers read after the image has written their variables to a properties file.
fn reparse_as_properties(answer: ResolvedServices) -> ResolvedServices {
    let read = |(key, value): (String, String)| {
        let file = properties::read(Source::new("", format!("key={value}").into_bytes()));
        (key, file.entry(0).marked_value().trim_start().to_owned())
    };
    let workers = answer?.into_iter().filter(|(_, variables)| !variables.is_empty());
    // A tag that is not a version does not identify a release.
    let version = |tag: String| if tag.starts_with("7.") { tag } else { String::new() };
    Some(workers.map(|(tag, variables)| (version(tag), variables.into_iter().map(read).collect())).collect())
}

fn image_tag(image: &str) -> String {
    image.rsplit(':').next().unwrap().to_owned()
}
