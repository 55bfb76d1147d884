//! Limits the guarantees of `FlinkKafkaConsumer` and `FlinkKafkaProducer`, which depend on whether checkpoints are
//! enabled. Before Flink 1.14, SQL tables use these classes too.

use std::path::Path;

use crate::{
    base::version::releases,
    input::assembly::{Files, FrameworkVersion},
    input::client::{Caveat, Correction, LayeredClient, Receiver},
    kafka::{DeliveryGuarantee, Role},
};

/// Whether the tables of a file are known to use the legacy classes.
pub(crate) fn has_legacy_tables(file: &Path, files: &Files) -> bool {
    let is_legacy = |framework: &FrameworkVersion| {
        framework.library.starts_with("flink-connector-kafka") && framework.numbers < [1, 14, 0]
    };
    files.project().frameworks(file).iter().any(is_legacy)
}

/// Adds the caveats of a legacy source or sink.
pub(crate) fn add_legacy_caveats(client: &mut LayeredClient) {
    let caveats = match client.role {
        Some(Role::Producer) => sink_caveats(client),
        _ => Vec::from_iter(source_caveat(client)),
    };
    client.caveats.extend(caveats);
}

fn source_caveat(client: &LayeredClient) -> Option<Caveat> {
    let reason = "before Flink 1.14, a table leaves auto-commit on unless checkpoints are enabled";
    let caveat = Caveat::new(DeliveryGuarantee::ManualCommit, reason, None);
    // The settings already have the newer connector's default, so no comparison of values would find this change.
    let correction = Correction::suggests_manual_commits()
        .map(|correction| Correction { receiver: Receiver::Other, ..correction });
    let remedy = Some("'properties.enable.auto.commit' = 'false'".into());
    (!is_written(client, "enable.auto.commit")).then_some(Caveat { remedy, correction, ..caveat })
}

/// Without checkpoints, the sink sets no transactional id. Old releases then lose what only that id gave them.
fn sink_caveats(client: &LayeredClient) -> Vec<Caveat> {
    let Some(sink) = client.commits.sink.as_ref().filter(|sink| sink.may_lack_checkpoints()) else {
        return Vec::new();
    };
    if is_written(client, "enable.idempotence") {
        return Vec::new();
    }

    let implied = [
        (DeliveryGuarantee::AcksAll, "acks"),
        (DeliveryGuarantee::Idempotent, "enable.idempotence"),
        (DeliveryGuarantee::Ordered, "max.in.flight.requests.per.connection"),
    ];
    let reason = "the sink has a transactional id only with checkpoints, which are not known to be enabled";
    let caveat = |guarantee| Caveat {
        releases: releases!("0.9.0.0"..="3.1.0"),
        remedy: Some("enable.idempotence=true".into()),
        ..Caveat::new(guarantee, reason, Some(sink.guarantee.clone()))
    };

    implied
        .into_iter()
        .filter(|(_, key)| !is_written(client, key))
        .map(|(guarantee, _)| caveat(guarantee))
        .collect()
}

fn is_written(client: &LayeredClient, key: &str) -> bool {
    client.settings().any(|setting| setting.key == key && setting.location().is_some())
}
