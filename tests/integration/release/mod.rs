//! Which release a client is checked on, and what happens if nothing names it.

mod law;
mod library;
mod limits;
mod moves;
mod order;
mod own_release;
mod unknown;

use crate::project::{Project, failing};

/// A producer that leaves idempotence to the default of its release.
const RELIES_ON_DEFAULT: &str = "bootstrap.servers=kafka:9092\nacks=all\n";

const BUG: &str = "idempotence-default-not-applied";
const UNKNOWN: &str = "client-release-unknown";

/// Returns the POM of the module `name`, which uses a release of kafka-clients.
fn pom(name: &str, release: &str) -> String {
    format!(
        "<project><groupId>shop</groupId><artifactId>{name}</artifactId><version>1</version><dependencies><dependency>\
         <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>{release}</version>\
         </dependency></dependencies></project>"
    )
}

fn gradle(release: &str) -> String {
    format!(
        "plugins {{ id 'java' }}\ndependencies {{ implementation 'org.apache.kafka:kafka-clients:{release}' }}\n"
    )
}

/// Returns a Compose file whose worker runs in an image of Confluent Platform.
fn worker(tag: &str) -> String {
    format!(
        "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:{tag}\n    environment:\n      \
         CONNECT_BOOTSTRAP_SERVERS: kafka:9092\n"
    )
}

/// Returns the rules of the errors and warnings of a command.
fn rules(project: &Project, line: &str) -> Vec<String> {
    failing(project, line).iter().map(|finding| finding.split(' ').next().unwrap().to_owned()).collect()
}

/// Returns the releases of the first client that `guarantees` lists.
fn release(project: &Project) -> String {
    project.json("guarantees")["clients"][0]["release"].as_str().unwrap().to_owned()
}
