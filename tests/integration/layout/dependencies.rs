//! Tests which dependencies may use Spring Boot's consumer, in a service that has no listener of its own.

use super::{boot_pom, guarantees, write_service};
use crate::project::Project;

const STARTER: &str =
    "<dependency><groupId>com.acme</groupId><artifactId>acme-kafka-starter</artifactId></dependency>";

fn has_consumer(build_files: &[(&str, &str)]) -> bool {
    let project = Project::repository(build_files);
    write_service(&project, "orders");
    guarantees(&project).iter().any(|row| row.contains("orders/consumer"))
}

#[test]
fn a_maven_dependency_counts_unless_it_is_a_comment_or_for_tests() {
    let for_tests = STARTER.replace("</dependency>", "<scope>test</scope></dependency>");
    for (dependency, expected) in
        [(STARTER, true), (&format!("<!-- {STARTER} -->"), false), (&for_tests, false)]
    {
        assert_eq!(has_consumer(&[("orders/pom.xml", &boot_pom(dependency))]), expected, "{dependency}");
    }
}

#[test]
fn a_module_inherits_the_dependencies_of_its_parent_but_not_managed_ones() {
    let child = "<project><parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version></parent>\
                 <artifactId>orders</artifactId></project>";
    let declared = format!("<dependencies>{STARTER}</dependencies>");
    let managed = format!("<dependencyManagement>{declared}</dependencyManagement>");
    for (section, expected) in [(declared, true), (managed, false)] {
        let parent =
            format!("<project><groupId>shop</groupId><artifactId>shop</artifactId>{section}</project>");
        assert_eq!(has_consumer(&[("pom.xml", &parent), ("orders/pom.xml", child)]), expected, "{section}");
    }
}

#[test]
fn a_gradle_dependency_counts_in_the_projects_that_its_block_configures() {
    let starter = "dependencies { implementation 'com.acme:acme-kafka-starter:1' }";
    for (root, own, expected) in [
        ("", starter, true),
        ("", &format!("/*\n{starter}\n*/"), false),
        ("", "dependencies { implementation deps.starter }", true),
        (starter, "", false),
        (&format!("subprojects {{ {starter} }}"), "", true),
        (&format!("project(':orders') {{ {starter} }}"), "", true),
        (&format!("project(':billing') {{ {starter} }}"), "", false),
    ] {
        assert_eq!(
            has_consumer(&[("build.gradle", root), ("orders/build.gradle", own)]),
            expected,
            "{root} | {own}"
        );
    }
}

#[test]
fn a_pom_that_cannot_be_parsed_may_have_any_dependency() {
    assert!(has_consumer(&[("orders/pom.xml", "<project><dependencies>")]));
}
