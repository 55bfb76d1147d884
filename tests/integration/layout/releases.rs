//! Tests the places from which a module gets its framework's release.

use super::write_service;
use crate::project::Project;

fn assert_release(project: &Project, release: &str) {
    let run = project.run_line("effective orders").completed();
    assert!(run.out.contains(&format!("kafka-clients {release}")), "{}{}", run.out, run.err);
    let run = project.run_line("check --require idempotent");
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
}

#[test]
fn spring_boot_is_found_in_build_src() {
    let convention = "plugins { id(\"io.spring.dependency-management\") }
dependencyManagement { imports { mavenBom(SpringBootPlugin.BOM_COORDINATES) } }";
    let module = "plugins { id(\"shop.service\") }
dependencies { implementation(\"org.springframework.kafka:spring-kafka\") }";
    for artifact in ["org.springframework.boot.gradle.plugin", "spring-boot-gradle-plugin"] {
        let plugins =
            format!("dependencies {{ implementation(\"org.springframework.boot:{artifact}:3.5.6\") }}");
        let project = Project::repository(&[
            ("settings.gradle.kts", "include(\"orders\")"),
            ("buildSrc/build.gradle.kts", &plugins),
            ("buildSrc/src/main/kotlin/shop.service.gradle.kts", convention),
            ("orders/build.gradle.kts", module),
        ]);
        write_service(&project, "orders");
        assert_release(&project, "3.9.1");
    }
}

#[test]
fn quarkus_is_found_in_the_bom_of_red_hat() {
    let pom = "<project><artifactId>orders</artifactId><dependencyManagement><dependencies><dependency>
<groupId>com.redhat.quarkus.platform</groupId><artifactId>quarkus-bom</artifactId>
<version>3.15.3.SP1-redhat-00002</version><type>pom</type><scope>import</scope>
</dependency></dependencies></dependencyManagement><dependencies>
<dependency><groupId>io.quarkus</groupId><artifactId>quarkus-messaging-kafka</artifactId></dependency>
</dependencies></project>";
    let settings =
        "mp.messaging.outgoing.orders.connector=smallrye-kafka\nmp.messaging.outgoing.orders.acks=all\n";
    let project = Project::repository(&[
        ("orders/pom.xml", pom),
        ("orders/src/main/resources/application.properties", settings),
    ]);
    assert_release(&project, "3.7.1");
}
