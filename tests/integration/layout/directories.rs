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
        assert_eq!(has_weak_producer(&project), is_searched, "{directory} beside {neighbour}");
    }
}
