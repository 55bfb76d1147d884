//! Checks the names, protocols and advertised addresses of listeners.

use std::{collections::HashMap, net::Ipv4Addr};

use super::quorum::is_controller;
use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
            input::RuleInput,
            text::split_list,
        },
    },
    base::version::{VersionSet, releases},
    input::client::ClientEntry,
    kafka::java_trim,
};

const LISTENERS: &str = "listeners";
const ADVERTISED: &str = "advertised.listeners";
const WILDCARD_ADDRESS: &str = "0.0.0.0";

/// The broker releases that validate listeners against `process.roles`. 2.8.2 does not.
const COMPARES_ROLES: VersionSet = releases!("3.3.2"..);

/// A broker listener, parsed from `NAME://host:port`.
#[derive(Clone, Copy)]
struct Listener<'a> {
    name: &'a str,
    host: &'a str,
    port: Option<u16>,
}

impl Listener<'_> {
    fn is_named(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(java_trim(name))
    }
}

fn parse_listeners(entry: ClientEntry<'_>) -> impl Iterator<Item = Listener<'_>> {
    split_list(entry.marked_value()).filter_map(|text| {
        let (name, address) = text.split_once("://")?;
        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
        Some(Listener { name, host, port: port.parse().ok() })
    })
}

/// Finds the first listener in `entry` that satisfies `test`, and returns it together with the entry.
fn find_listener<'a>(
    entry: Option<ClientEntry<'a>>,
    test: impl FnMut(&Listener<'a>) -> bool,
) -> Option<(ClientEntry<'a>, Listener<'a>)> {
    Some((entry?, parse_listeners(entry?).find(test)?))
}

fn report_listener(
    cx: &mut FileContext<'_>,
    releases: VersionSet,
    variant: Variant,
    rejected: Option<(ClientEntry<'_>, Listener<'_>)>,
) {
    if let Some((entry, listener)) = rejected {
        cx.report_at(FileRule::ListenerRefused, entry)
            .only_on(releases)
            .variant(variant)
            .arg(Argument::Part, listener.name);
    }
}

/// Reports listener settings that `KafkaConfig` rejects. Measured on 2.8.2, 3.3.2, 3.7.2, 3.8.1, 3.9.0,
/// 3.9.1, 4.0.0 and 4.1.1.
pub(in crate::analysis::rule) fn check_listeners(cx: &mut FileContext<'_>) {
    let listeners = cx.file.known_non_blank(LISTENERS);
    let advertised = cx.file.known_non_blank(ADVERTISED);
    if let Some(unmapped) = find_unmapped_listener(cx.file) {
        return report_listener(cx, VersionSet::ALL, Variant::Unmapped, Some(unmapped));
    }

    report_listener(cx, VersionSet::ALL, Variant::SamePlace, find_listener_on_taken_port(listeners));

    check_controller_listeners(cx, listeners, advertised);
    if let Some(entry) = advertised.or(listeners)
        && !cx.file.is_unknown(ADVERTISED)
    {
        check_inter_broker_listener(cx, entry);
    }

    let wildcard = find_listener(advertised, |candidate| candidate.host == WILDCARD_ADDRESS);
    report_listener(cx, VersionSet::ALL, Variant::Nowhere, wildcard);

    let is_unbound = |candidate: &Listener<'_>| {
        listeners.is_some_and(|entry| !parse_listeners(entry).any(|bound| bound.is_named(candidate.name)))
    };
    report_listener(cx, VersionSet::ALL, Variant::Unheard, find_listener(advertised, is_unbound));
}

/// Finds the first listener that is missing from `listener.security.protocol.map`. This can be the root cause
/// of other listener problems.
fn find_unmapped_listener<'a>(file: &RuleInput<'a>) -> Option<(ClientEntry<'a>, Listener<'a>)> {
    let map = file.known_non_blank("listener.security.protocol.map")?;
    let mapped = || map.marked_value().split(',').filter_map(|pair| pair.split(':').next());
    [LISTENERS, ADVERTISED].into_iter().find_map(|key| {
        find_listener(file.known_non_blank(key), |candidate| !mapped().any(|name| candidate.is_named(name)))
    })
}

/// Finds the first listener that uses the same port as an earlier one. An IPv4 and an IPv6 address may share a port
/// on 3.7.2, but not on 3.3.2. This rule accepts that pair for all releases.
fn find_listener_on_taken_port(
    listeners: Option<ClientEntry<'_>>,
) -> Option<(ClientEntry<'_>, Listener<'_>)> {
    let mut hosts_by_port = HashMap::<u16, Vec<&str>>::new();
    find_listener(listeners, |candidate| {
        // Port 0 stands for any free port.
        let Some(port @ 1..) = candidate.port else { return false };
        let hosts = hosts_by_port.entry(port).or_default();
        hosts.push(candidate.host);

        let has_ipv4 = hosts.iter().any(|host| host.parse::<Ipv4Addr>().is_ok());
        let has_ipv6 = hosts.iter().any(|host| host.contains(':'));
        let allowed = if has_ipv4 && has_ipv6 { 2 } else { 1 };
        hosts.len() > allowed
    })
}

/// Checks that controllers have a controller listener, and that other nodes do not.
fn check_controller_listeners(
    cx: &mut FileContext<'_>,
    listeners: Option<ClientEntry<'_>>,
    advertised: Option<ClientEntry<'_>>,
) {
    let Some(names) = cx.file.known_non_blank("controller.listener.names") else { return };
    let Some(roles) = cx.file.known_non_blank("process.roles") else { return };
    let is_for_controllers =
        |candidate: &Listener<'_>| names.marked_value().split(',').any(|name| candidate.is_named(name));
    let bound = find_listener(listeners, is_for_controllers);
    if !is_controller(roles) {
        report_listener(cx, COMPARES_ROLES, Variant::OfOtherNode, bound);
    } else if bound.is_none() && listeners.is_some() {
        cx.report_at(FileRule::ListenerRefused, names)
            .only_on(COMPARES_ROLES)
            .variant(Variant::ControllerUnheard)
            .arg(Argument::Part, names.marked_value());
    }

    if let Some(for_controllers) = find_listener(advertised, is_for_controllers) {
        report_listener(cx, releases!("3.3.0"..="3.8.1"), Variant::OfController, Some(for_controllers));
    } else {
        // 3.9.0 advertises the bound address as it is; 3.9.1 substitutes the host name.
        let wildcard =
            bound.filter(|(_, candidate)| candidate.host == WILDCARD_ADDRESS && advertised.is_some());
        report_listener(cx, releases!("3.9.0"..="3.9.0"), Variant::ControllerNowhere, wildcard);
    }
}

/// Checks that brokers connect to each other through a listener that they advertise.
fn check_inter_broker_listener(cx: &mut FileContext<'_>, advertised: ClientEntry<'_>) {
    let file = cx.file;
    let client = cx.file.client;
    let keys = ["inter.broker.listener.name", "security.inter.broker.protocol"];
    if keys.iter().any(|key| file.is_unknown(key)) {
        return;
    }

    let [named, protocol] = keys.map(|key| file.known_non_blank(key));
    if let (Some(named), Some(_)) = (named, protocol) {
        cx.report_at(FileRule::ListenerRefused, named)
            .variant(Variant::SaidTwice)
            .arg(Argument::Part, named.marked_value());
        return;
    }

    let is_broker =
        file.value_or("process.roles", "").is_some_and(|roles| roles.is_empty() || roles.contains("broker"));
    let is_complete =
        client.container().is_none_or(|container| container.is_whole) && !client.has_external_settings();
    let name = named.or(protocol).map_or("PLAINTEXT", ClientEntry::trimmed_marked_value);
    if is_broker
        && (named.is_some() || is_complete)
        && !parse_listeners(advertised).any(|candidate| candidate.is_named(name))
    {
        cx.report_at(FileRule::ListenerRefused, named.unwrap_or(advertised))
            // An image or a script may name the listener if the file does not.
            .grade_if(named.is_none(), Severity::Warning, Outcome::RefusesToStart)
            .variant(Variant::Between)
            .arg(Argument::Part, name);
    }
}

/// Reports a listener that advertises `localhost` to other containers, whose clients would then connect to
/// themselves.
pub(in crate::analysis::rule) fn check_advertised_localhost(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(container) = file.client.container() else { return };
    let Some(advertised) = file.known_non_blank(ADVERTISED) else { return };

    // Without `listeners`, a listener binds the port that it advertises.
    let listeners = file.known_non_blank(LISTENERS).unwrap_or(advertised);
    let on_localhost = container.ports.iter().find_map(|port| {
        let bound = parse_listeners(listeners).find(|candidate| candidate.port == Some(*port))?;
        let listener = parse_listeners(advertised).find(|candidate| candidate.is_named(bound.name))?;
        matches!(listener.host, "localhost" | "127.0.0.1").then_some((*port, listener))
    });

    if let Some((port, listener)) = on_localhost
        && find_unmapped_listener(file).is_none()
        && !file.is_unknown(LISTENERS)
    {
        cx.report_at(FileRule::BrokerSendsClientsHome, advertised)
            .arg(Argument::Part, format!("{}:{}", listener.host, listener.port.unwrap_or(port)))
            .arg(Argument::Limit, port);
    }
}
