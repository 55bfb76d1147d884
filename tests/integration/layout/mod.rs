//! Tests the directories that are searched, the tests and modules that are found, and what a module depends on.

mod dependencies;
mod directories;
mod owners;
mod properties;
mod releases;
mod source_sets;

use crate::project::Project;

const APPLICATION: &str = "package shop;
@org.springframework.boot.autoconfigure.SpringBootApplication
class Shop {}
";

const SENDER: &str = "package shop;
import org.springframework.kafka.core.KafkaTemplate;
@org.springframework.stereotype.Service
class Sender {
    private KafkaTemplate<String, String> template;
    void send(String text) { template.send(\"orders\", text); }
}
";

/// A Deployment of `orders` that sets `ACKS=1`.
const DEPLOYMENT: &str = "apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  template:
    spec:
      containers:
        - name: orders
          image: acme/orders:1
          env:
            - name: ACKS
              value: \"1\"
";

/// Returns the POM of the Spring Boot service `orders`, with further dependencies.
fn boot_pom(dependencies: &str) -> String {
    format!(
        "<project>
<parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>3.3.4</version></parent>
<artifactId>orders</artifactId>
<dependencies>
<dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency>
{dependencies}
</dependencies>
</project>
"
    )
}

/// Writes a service that sends with `acks=${ACKS:all}` and only configures a consumer. It has no build file yet.
fn write_service(project: &Project, directory: &str) {
    let settings = "spring.application.name=orders
spring.kafka.bootstrap-servers=kafka:9092
spring.kafka.producer.acks=${ACKS:all}
spring.kafka.consumer.group-id=orders
";
    project.write(&format!("{directory}/src/main/resources/application.properties"), settings);
    project.write(&format!("{directory}/src/main/java/shop/Shop.java"), APPLICATION);
    project.write(&format!("{directory}/src/main/java/shop/Sender.java"), SENDER);
}

/// Returns the id, environments and guarantees of each client, sorted.
fn guarantees(project: &Project) -> Vec<String> {
    let report = project.json("guarantees");
    let rows = report["clients"].as_array().unwrap().iter();
    let mut rows: Vec<_> =
        rows.map(|row| format!("{} {} {}", row["id"], row["environments"], row["guarantees"])).collect();
    rows.sort();
    rows
}
