//! Tests which directories are searched for a service's Deployment.

use super::{DEPLOYMENT, boot_pom, guarantees, write_service};
use crate::project::Project;

fn has_weak_producer(project: &Project) -> bool {
    guarantees(project).iter().any(|row| row.contains("\"idempotent\":false"))
}

#[test]
fn a_service_may_have_the_name_of_a_skipped_directory() {
    for name in ["vendor", "target", "build"] {
        // Each of these files gives one of the names its meaning.
        let project =
            Project::repository(&[("go.mod", ""), ("pom.xml", "<project/>"), ("settings.gradle", "")]);
        write_service(&project, name);
        project.write(&format!("{name}/pom.xml"), boot_pom(""));
        project.write(&format!("{name}/k8s/orders.yaml"), DEPLOYMENT);
        assert!(has_weak_producer(&project), "{name}");
    }
}

#[test]
fn output_and_vendored_code_are_skipped_only_beside_their_build_file() {
    for (directory, neighbour, is_searched) in [
        ("target", "pom.xml", false),
        ("target", "build.gradle", true),
        ("build", "build.gradle", false),
        ("build", "pom.xml", true),
        ("vendor", "go.mod", false),
        ("vendor", "pom.xml", true),
        ("node_modules", "pom.xml", false),
        (".k8s", "pom.xml", true),
    ] {
        let project = Project::repository(&[(&format!("tools/{neighbour}"), "")]);
        write_service(&project, "orders");
        project.write("orders/pom.xml", boot_pom(""));
        project.write(&format!("tools/{directory}/orders.yaml"), DEPLOYMENT);
        project.write(&format!("tools/{directory}/classes/Tool.class"), "");
        assert_eq!(has_weak_producer(&project), is_searched, "{directory} beside {neighbour}");
    }
}

/// There are more variables than the search looks for without its index.
#[test]
fn each_of_many_services_is_overridden_only_by_its_own_variable() {
    let project = Project::repository(&[]);
    for index in 0..24 {
        let settings = format!("spring.kafka.producer.acks=${{ACKS_{index}:all}}\n");
        project.write(&format!("s{index}/src/main/resources/application.properties"), settings);
        // `ACKS_1` is a prefix of `ACKS_10`.
        let line = ["export ACKS_#=1", "java -DACKS_#=1 -jar app.jar", "OLD_ACKS_#=1"][index % 3];
        project.write(&format!("scripts/start{index}.sh"), line.replace('#', &index.to_string()));
    }
    let report = project.json("guarantees --client 3.9.1");
    for index in 0..24 {
        let mut rows = report["clients"].as_array().unwrap().iter();
        let row = rows.find(|row| row["id"] == format!("s{index}/producer")).unwrap();
        assert_eq!(row["guarantees"]["idempotent"].as_bool(), (index % 3 == 2).then_some(true), "{index}");
    }
}

#[test]
fn a_large_directory_is_searched_completely_without_a_repository() {
    let project = Project::with(&[("z/deploy/orders.yaml", DEPLOYMENT), ("orders/pom.xml", &boot_pom(""))]);
    write_service(&project, "orders");
    for index in 0..5000 {
        std::fs::create_dir(project.path().join(format!("empty{index}"))).unwrap();
    }
    assert!(has_weak_producer(&project));
}

#[test]
fn manifests_in_the_output_directory_count_before_a_build_or_if_git_tracks_them() {
    let project = Project::with(&[
        ("build.gradle", ""),
        ("build/k8s/orders.yaml", DEPLOYMENT),
        ("orders/pom.xml", &boot_pom("")),
    ]);
    write_service(&project, "orders");
    assert!(has_weak_producer(&project));
    project.write("build/classes/Tool.class", "");
    assert!(!has_weak_producer(&project));
    project.commit();
    assert!(has_weak_producer(&project));
}

#[test]
fn copied_resources_of_a_subproject_without_a_script_are_no_service() {
    let project = Project::repository(&[("settings.gradle", "include 'orders'")]);
    write_service(&project, "orders");
    let expected = guarantees(&project);
    project.write("orders/build/resources/main/application.properties", "spring.kafka.producer.acks=1\n");
    assert_eq!(guarantees(&project), expected);
}
