//! Withdraws the answers of Spring Boot's default clients if the module that creates them is missing.

use std::path::Path;

use super::wiring::Wiring;
use crate::{
    input::{
        assembly::Files,
        client::{Caveat, CaveatEffect, LayeredClient},
        document::{ClientKind, Gap, GapKind, Host},
        layout::{Dependencies, Dependency, MAIN_RESOURCES, applications_of, module_of},
    },
    kafka::DeliveryGuarantee,
};

const STARTER: &str = "spring-boot-starter-kafka";
/// The libraries with Kafka in their names that do not bring Spring Boot's Kafka module.
const WITHOUT_MODULE: [&str; 4] = ["kafka-clients", "kafka-streams", "spring-kafka", "spring-kafka-test"];

pub(super) fn mark_missing_kafka_module(
    clients: &mut [LayeredClient],
    wiring: &Wiring,
    module: &Path,
    files: &Files,
) {
    let defines_no_factory =
        [ClientKind::Producer, ClientKind::Consumer].iter().all(|role| wiring.unrivalled.contains(role));
    let Some(directory) = module_of(module, files) else { return };
    if wiring.application.is_none() || !defines_no_factory || !lacks_kafka_module(directory, files) {
        return;
    }

    let reason = format!("Spring Boot 4 creates this client only with {STARTER}, which is not a dependency");
    let caveats = DeliveryGuarantee::ALL.map(|guarantee| Caveat {
        effect: CaveatEffect::Decides,
        remedy: Some(format!("{STARTER} as a dependency")),
        ..Caveat::new(guarantee, &*reason, None)
    });
    for client in clients.iter_mut().filter(|client| client.metadata.host == Some(Host::Spring)) {
        client.caveats.extend(caveats.clone());
        let gap = Gap {
            has_row: false,
            ..Gap::new(GapKind::FRAMEWORK_CLIENT, "clients that need spring-boot-starter-kafka", &*reason)
        };
        client.gaps.extend(client.site.map(|site| gap.at(site)));
    }
}

/// Whether a module has Spring Boot 4 or later and spring-kafka, and nothing that can bring Spring Boot's Kafka module.
fn lacks_kafka_module(module: &Path, files: &Files) -> bool {
    let frameworks = files.project().frameworks(&module.join(MAIN_RESOURCES).join("application.properties"));
    if !frameworks.iter().any(|version| version.library == "spring-boot" && version.numbers[0] >= 4) {
        return false;
    }

    let dependencies = Dependencies::transitive(module, files);
    let may_bring_module = |library: &Dependency| {
        if !library.is_well_known() {
            return true;
        }
        library.name_contains(&["classic", "kafka"])
            && !WITHOUT_MODULE.contains(&library.name())
            && library.group() != Some("io.confluent")
    };
    dependencies.has_library(&["spring-kafka"])
        && !dependencies.has_outside_parent
        && !dependencies.libraries.iter().any(may_bring_module)
        && applications_of(module, files).iter().all(|application| application == module)
}
