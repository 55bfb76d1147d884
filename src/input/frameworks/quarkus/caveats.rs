//! Finds what SmallRye's connector does on top of a channel's client that limits its guarantees.

use crate::{
    base::version::releases,
    input::{
        client::{Caveat, CaveatEffect},
        document::ClientKind,
        frameworks::config_source::{ClientDraft, Environment, Versions, audit::SMALLRYE, known_text},
    },
    kafka::DeliveryGuarantee,
};

/// Returns the caveats of a channel's client. Its attributes are under `prefixes`, of which the last wins.
pub(super) fn find(
    draft: &ClientDraft,
    prefixes: &[&str],
    environment: &Environment,
    versions: &Versions,
) -> Vec<Caveat> {
    // Quarkus 1.10 has SmallRye 2.5. Earlier connectors have other defaults for commits and retries.
    let is_old = versions.get("quarkus").is_some_and(|quarkus| quarkus.numbers < [1, 10, 0]);
    if is_old {
        let reason = "the defaults of this old connector are not modelled";
        let affected = [DeliveryGuarantee::Ordered, DeliveryGuarantee::ManualCommit];
        return affected.map(|guarantee| Caveat::new(guarantee, reason, None)).into();
    }
    if draft.role == ClientKind::Consumer {
        return SMALLRYE.for_properties("incoming", prefixes, environment);
    }
    let mut caveats = Vec::from_iter(resend_caveat(draft, prefixes, environment));
    if draft.winning_setting("transactional.id").is_some() {
        caveats.extend(SMALLRYE.for_properties("transactions", &["quarkus.messaging.kafka"], environment));
    }
    caveats
}

/// Returns the caveat of `KafkaSink`, which sends a failed record again while later ones go ahead. That cannot
/// happen if it waits for each record, never retries, or has to abort its transaction.
fn resend_caveat(draft: &ClientDraft, prefixes: &[&str], environment: &Environment) -> Option<Caveat> {
    // Each value is `None` if it is only known at run time.
    let value = |name: &str, default: &str| {
        let setting =
            prefixes.iter().rev().find_map(|prefix| environment.property(&format!("{prefix}.{name}")));
        setting.map_or(Some(default.to_owned()), |setting| Some(known_text(&setting)?.trim().to_lowercase()))
    };
    let in_flight = value("max-inflight-messages", "1024");
    let waits = value("waitForWriteCompletion", "true");
    let retries = draft.winning_setting("retries").map(known_text);

    let waits_for_each_record = in_flight.as_deref() == Some("1") && waits.as_deref() == Some("true");
    if waits_for_each_record || retries == Some(Some("0")) {
        return None;
    }

    let channel = prefixes.last()?;
    let mut remedy = format!("{channel}.max-inflight-messages=1");
    if waits.as_deref() != Some("true") {
        remedy.push_str(" and waitForWriteCompletion=true");
    }

    let reason = "the connector sends a failed record again while later ones go ahead";
    let caveat = Caveat { remedy: Some(remedy), ..Caveat::new(DeliveryGuarantee::Ordered, reason, None) };
    Some(if draft.winning_setting("transactional.id").is_some() {
        // From kafka-clients 3.2.0, every failed send makes the transaction abort (KAFKA-9279).
        Caveat { releases: releases!("0.9.0.0".."3.2.0"), ..caveat }
    } else if in_flight.is_none() || waits.is_none() || retries == Some(None) {
        caveat
    } else {
        Caveat { effect: CaveatEffect::Removes, ..caveat }
    })
}
