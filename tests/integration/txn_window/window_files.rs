//! The file and the `id` that a new pipeline names.

use super::{
    FITTING, all_text,
    layers::loader,
    reach::{SHARED, TILL, client, module, saved_window, writer},
    run_in,
};
use crate::project::Project;

const AUDIT: &str = "src/main/java/Audit.java";
const LINES: &str = "acks=all\n";
const REFERRER: &str = "var own = new java.util.Properties();\nown.put(\"bootstrap.servers\", Till.SERVERS);\n\
    own.put(\"transactional.id\", \"books\");\nvar out = new KafkaProducer<>(own, keys, values);\n";

fn with_referrer(project: Project) -> Project {
    let constant = "class Till { static final String SERVERS = \"k:9092\";";
    project.write(TILL, project.read(TILL).replace("class Till {", constant));

    let books = module("", &[("Books", REFERRER)]).read("src/main/java/Books.java");
    project.write("src/main/java/Books.java", books);
    project
}

/// Saves a window, and returns the file of each pipeline, followed by ` id` if it has one.
fn save(project: &Project, target: &str) -> Vec<String> {
    run_in(project, &format!("{target} {FITTING} --save")).assert_status(0);

    let config: toml::Table = project.read("ackward.toml").parse().unwrap();
    let describe = |pipeline: &toml::Value| {
        let id = if pipeline.get("id").is_some() { " id" } else { "" };
        format!("{}{id}", pipeline["producer"].as_str().unwrap())
    };
    config["pipeline"].as_array().unwrap().iter().map(describe).collect()
}

#[test]
fn a_named_file_gets_one_window_for_all_writers_that_load_it() {
    for (target, expected) in [(SHARED, &[SHARED][..]), (TILL, &[TILL]), (".", &[SHARED])] {
        let project = module(LINES, &[("Till", &writer("till")), ("Audit", &writer("audit"))]);
        assert_eq!(save(&project, target), expected);
    }
}

#[test]
fn a_file_that_a_consumer_shares_does_not_get_the_role_of_a_producer() {
    let project = module(
        "group.id=books\n",
        &[("Till", &writer("till")), ("Audit", &client("in", "KafkaConsumer", &[]))],
    );
    assert_eq!(save(&project, SHARED), [TILL]);
}

#[test]
fn a_class_with_a_referrer_is_named_through_its_file_or_else_with_an_id() {
    for (audit, expected) in [(String::new(), SHARED.to_owned()), (writer("audit"), format!("{TILL} id"))] {
        let project = with_referrer(module(LINES, &[("Till", &writer("till")), ("Audit", &audit)]));
        assert_eq!(save(&project, TILL), [expected]);
    }
}

#[test]
fn each_writer_of_a_class_with_a_referrer_gets_a_window() {
    let second = client("second", "KafkaProducer", &[("transactional.id", "second")]);
    let classes = [("Till", &*(writer("till") + &second)), ("Audit", &writer("audit"))];
    let project = with_referrer(module(LINES, &classes));
    project.write("ackward.toml", format!("[[pipeline]]\nname = 'till'\nproducer = '{TILL}'\n"));

    assert_eq!(save(&project, TILL), [format!("{TILL} id"), format!("{TILL} id")]);
}

#[test]
fn a_pipeline_without_a_window_is_reused_unless_its_id_names_another_writer() {
    for (file, target, id, count) in
        [(SHARED, ".", "", 1), (TILL, SHARED, "", 1), (TILL, TILL, "id = 'dues/producer/Other.run.out'", 2)]
    {
        let project = module("transactional.id=a\n", &[("Till", &loader(""))]);
        project.write("ackward.toml", format!("[[pipeline]]\nname = 'till'\nproducer = '{file}'\n{id}\n"));

        assert_eq!(save(&project, target).len(), count, "{file} {target}");
    }
}

#[test]
fn the_window_of_one_class_does_not_hide_the_other_loaders_of_a_named_file() {
    let project = module(LINES, &[("Till", &writer("till")), ("Audit", &writer("audit"))]);
    project.write("ackward.toml", saved_window("till", TILL));

    let run = run_in(&project, &format!("{SHARED} {FITTING} --fix"));
    assert!(project.read(SHARED).contains("450000"), "{}", all_text(&run));
    assert_eq!(save(&project, SHARED), [TILL, AUDIT]);
}
