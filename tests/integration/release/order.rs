//! The order in which the sources of a release decide.

use super::{BUG, RELIES_ON_DEFAULT, UNKNOWN, gradle, pom, release, rules, worker};
use crate::project::Project;

const FILE: &str = "orders/src/main/resources/producer.properties";

fn orders(files: &[(&str, &str)]) -> Project {
    Project::repository(&[&[(FILE, RELIES_ON_DEFAULT)], files].concat())
}

#[test]
fn an_outdated_client_does_not_hide_the_own_build() {
    let project =
        orders(&[("ackward.toml", "client = '3.9.1'\n"), ("orders/pom.xml", &pom("orders", "3.0.0"))]);
    assert_eq!(release(&project), "3.0.0, 3.9.1");
    assert_eq!(rules(&project, "check"), [BUG]);
    assert_eq!(project.run_line("check").err, "");
    assert!(rules(&project, "check --require idempotent").contains(&"requirement-not-met".to_owned()));
}

#[test]
fn two_files_are_compared_on_the_release_of_their_build() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("pom.xml", &pom("orders", "3.0.0")),
        ("a.properties", RELIES_ON_DEFAULT),
        ("b.properties", &format!("{RELIES_ON_DEFAULT}enable.idempotence=true\n")),
    ]);
    assert_eq!(project.json("diff a.properties b.properties")["left"]["client"], "3.0.0");
}

#[test]
fn a_flag_an_override_and_a_pipeline_choose_exactly() {
    let project = orders(&[("orders/pom.xml", &pom("orders", "3.0.0"))]);
    project.run_line("check --client 3.9.1").assert_status(0);

    let pipeline = format!("[[pipeline]]\nname = 'a'\nproducer = '{FILE}'\nclient = '3.9.1'\n");
    for config in ["[[override]]\npaths = ['orders/**']\nclient = '3.9.1'\n", &pipeline] {
        project.write("ackward.toml", config);
        assert_eq!(release(&project), "3.9.1", "{config}");
    }
}

#[test]
fn client_settles_a_range_only_if_it_is_within_it() {
    let project =
        orders(&[("ackward.toml", "client = '3.0.1'\n"), ("orders/pom.xml", &pom("orders", "7.0.1-ccs"))]);
    assert_eq!(release(&project), "3.0.1");

    project.write("ackward.toml", "client = '3.9.1'\n");
    assert_eq!(rules(&project, "check"), [UNKNOWN]);
}

#[test]
fn client_hides_no_module_of_the_build_that_holds_a_file() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("pom.xml", "<project><modules><module>a</module><module>b</module></modules></project>"),
        ("a/pom.xml", &pom("a", "3.0.0")),
        ("b/pom.xml", &pom("b", "3.9.1")),
        ("config/producer.properties", RELIES_ON_DEFAULT),
    ]);
    assert_eq!(release(&project), "3.0.0, 3.9.1");
}

#[test]
fn client_does_not_hide_one_of_the_applications_that_include_a_library() {
    let application = |name: &str, release: &str| {
        let library = "<dependency><groupId>shop</groupId><artifactId>orders</artifactId><version>1</version></dependency>";
        pom(name, release).replace("</dependencies>", &format!("{library}</dependencies>"))
    };
    let modules = "<module>orders</module><module>a</module><module>b</module>";
    let project = orders(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("pom.xml", &format!("<project><modules>{modules}</modules></project>")),
        ("orders/pom.xml", &pom("orders", "3.9.1")),
        ("a/pom.xml", &application("a", "3.0.0")),
        ("a/src/main/java/A.java", "class A { public static void main(String[] args) {} }"),
        ("b/pom.xml", &application("b", "3.9.1")),
        ("b/src/main/java/B.java", "class B { public static void main(String[] args) {} }"),
    ]);
    assert_eq!(rules(&project, "check"), [BUG]);
}

#[test]
fn a_guess_from_a_build_does_not_contradict_client() {
    let project = orders(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("pom.xml", &pom("shop", "3.0.0")),
        ("orders/pom.xml", "<project><artifactId>orders</artifactId></project>"),
    ]);
    assert_eq!(release(&project), "3.9.1");
}

#[test]
fn an_image_is_checked_beside_client() {
    let project =
        Project::repository(&[("ackward.toml", "client = '3.9.1'\n"), ("compose.yaml", &worker("6.2.1"))]);
    assert!(release(&project).starts_with("2.8"), "{}", release(&project));
    assert!(release(&project).ends_with(", 3.9.1"));

    project.write("ackward.toml", "[[override]]\npaths = ['compose.yaml']\nclient = '3.9.1'\n");
    assert_eq!(release(&project), "3.9.1");
}

#[test]
fn the_build_of_an_application_adds_nothing_to_a_worker_or_a_broker() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("build.gradle", &gradle("3.0.0")),
        ("compose.yaml", &worker("7.9.1")),
        ("server.properties", "broker.id=1\nlog.dirs=/data\nlisteners=PLAINTEXT://:9092\n"),
    ]);
    let files = project.json("check")["files"].to_string();
    assert!(files.contains("server.properties") && !files.contains("3.0.0"), "{files}");
}

#[test]
fn a_nested_policy_inherits_the_release_up_to_a_root() {
    let project = orders(&[("ackward.toml", "client = '3.0.0'\n")]);
    for (nested, expected) in [
        ("ignore = ['duplicate-key']\n", &[BUG][..]),
        ("client = '3.9.1'\n", &[]),
        ("root = true\n", &[UNKNOWN]),
    ] {
        project.write("orders/ackward.toml", nested);
        assert_eq!(rules(&project, "check"), expected, "{nested}");
    }
}

#[test]
fn an_outer_override_comes_before_a_nested_client_and_only_for_its_paths() {
    let project = Project::repository(&[
        ("ackward.toml", "[[override]]\npaths = ['old-producer.properties']\nclient = '3.0.0'\n"),
        ("orders/ackward.toml", "client = '3.9.1'\n"),
        ("orders/new-producer.properties", RELIES_ON_DEFAULT),
        ("orders/old-producer.properties", RELIES_ON_DEFAULT),
    ]);
    assert_eq!(crate::project::failing(&project, "check"), [format!("{BUG} old-producer.properties:2")]);
}

#[test]
fn the_override_of_an_earlier_layer_comes_before_the_client_of_a_later_one() {
    let config = "[[properties]]\nfiles = ['common/{service}/producer.properties', 'prod/{service}/producer.properties']\n\
                  [[override]]\npaths = ['common/**']\nclient = '3.0.0'\n";
    let project = Project::repository(&[
        ("ackward.toml", config),
        ("common/orders/producer.properties", RELIES_ON_DEFAULT),
        ("prod/ackward.toml", "client = '3.9.1'\n"),
        ("prod/orders/producer.properties", "linger.ms=5\n"),
    ]);
    assert_eq!(release(&project), "3.0.0");
}
