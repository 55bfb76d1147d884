//! Validates `bootstrap.servers` like `ClientUtils.parseAndValidateAddresses`.

use std::net::Ipv6Addr;

use super::{Reason, problem::Impact, resolution::Resolution};
use crate::{
    base::version::{Version, release, releases},
    kafka::{KeyId, Value, java_trim, key},
};

impl Resolution<'_> {
    /// Checks the addresses of `bootstrap.servers`.
    pub(super) fn check_bootstrap_servers(&mut self) {
        self.check_or_defer_addresses(key::BOOTSTRAP_SERVERS);
    }

    /// Checks that every address in a list is well formed and that at least one is usable. The check is
    /// deferred if the client resolves addresses later.
    pub(super) fn check_or_defer_addresses(&mut self, key: KeyId) {
        if self.defers_dns_resolution() && self.urls(key).is_some_and(|urls| !urls.is_empty()) {
            self.deferred_addresses = Some(key);
        } else {
            self.check_addresses(key);
        }
    }

    /// Whether the client has a bootstrap resolve timeout (4.4.0, KIP-909). It then checks addresses after
    /// setting up the channel, and rejects only malformed ones.
    fn defers_dns_resolution(&self) -> bool {
        self.is_unknown(key::BOOTSTRAP_RESOLVE_TIMEOUT_MS)
            || self.integer(key::BOOTSTRAP_RESOLVE_TIMEOUT_MS).is_some_and(|timeout| timeout > 0)
    }

    /// Returns the addresses in a list setting, or `None` if they are unknown.
    fn urls(&self, key: KeyId) -> Option<Vec<String>> {
        let Some(Value::List(list)) = self.known_value(key) else { return None };
        let urls = || list.iter().filter(|url| !url.is_empty()).map(|url| (*url).to_owned()).collect();
        (self.is_set(key) || self.is_complete).then(urls)
    }

    /// Checks the addresses that were deferred until after the channel was set up.
    pub(super) fn check_deferred_addresses(&mut self) {
        if let Some(key) = self.deferred_addresses.take() {
            self.check_addresses(key);
        }
    }

    fn check_addresses(&mut self, key: KeyId) {
        let Some(urls) = self.urls(key) else { return };
        let resolves_later = self.defers_dns_resolution();
        let canonical = self.text(key::CLIENT_DNS_LOOKUP) == Some("resolve_canonical_bootstrap_servers_only");
        let strict_hosts = canonical || self.version < release!("0.10.0.0");

        let problems_before = self.problems.len();
        let mut usable = 0;
        let mut scoped = None;
        for url in urls {
            let (reason, exception) = match parse(&url, self.version) {
                // Whether the network interface exists depends on the machine.
                Some(Address { host, port: Some(_) }) if has_ipv6_interface_name(host) && !resolves_later => {
                    scoped = scoped.or(Some(url));
                    continue;
                }
                None => (Reason::BadAddress, "ConfigException"),
                Some(Address { port, .. }) if resolves_later && (port.is_some() || port_is_int(&url)) => {
                    usable += 1;
                    continue;
                }
                Some(Address { port, .. }) if port.is_none() => {
                    (Reason::BadPort, bad_port_exception(&url, self.version))
                }
                Some(Address { host, .. }) if is_unresolvable(host) && strict_hosts => {
                    (Reason::UnknownHost, "ConfigException")
                }
                Some(Address { host, .. }) => {
                    usable += usize::from(!is_unresolvable(host));
                    continue;
                }
            };
            self.record(reason, Some(key), &[], Impact::throws_wrapped(exception)).part = Some(url);
        }

        // An address that may not resolve matters only if no other is usable, or if every host must resolve.
        if let Some(url) = scoped
            && (usable == 0 || strict_hosts)
        {
            let reason = if strict_hosts { Reason::UnknownHost } else { Reason::NoBootstrap };
            self.record(reason, Some(key), &[], Impact::throws_wrapped("ConfigException").into_uncertain())
                .part = Some(url);
        } else if usable == 0 && self.problems.len() == problems_before {
            self.reject(Reason::NoBootstrap, key, &[], Impact::throws_wrapped("ConfigException"));
        }
    }
}

/// Returns the exception for a port above 65535. Up to 0.10.0.1 it comes from the socket address or the
/// number parser.
fn bad_port_exception(url: &str, version: Version) -> &'static str {
    match version < release!("0.10.1.0") {
        true if port_is_int(url) => "IllegalArgumentException",
        true => "NumberFormatException",
        false => "ConfigException",
    }
}

/// Whether `Integer.parseInt` accepts the port.
fn port_is_int(url: &str) -> bool {
    url.rsplit_once(':').is_some_and(|(_, port)| port.parse::<i32>().is_ok())
}

/// Whether a string is a valid application endpoint according to Streams' `HostInfo.buildFromEndpoint`.
#[must_use]
pub fn is_endpoint(text: &str, version: Version) -> bool {
    parse(text, version).is_some_and(|address| !address.host.is_empty()) && port_is_int(text)
}

/// An address, split into host and port.
#[derive(Debug, PartialEq, Eq)]
struct Address<'a> {
    host: &'a str,
    /// The port, or `None` if it is above 65535.
    port: Option<u16>,
}

/// Splits `host:port` like `Utils.getHost` and `Utils.getPort`.
///
/// Up to 3.7.2, and in 3.9.1 and 3.9.2, anything may precede the host. In 3.8.0 to 3.9.0 and from 4.0.0, only
/// a scheme may.
fn parse(url: &str, version: Version) -> Option<Address<'_>> {
    let (before, port) = url.rsplit_once(':')?;
    if port.is_empty() || !port.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let before = before.strip_suffix(']').unwrap_or(before);
    let host_start = before
        .char_indices()
        .rev()
        .take_while(|(_, char)| is_host_char(*char))
        .last()
        .map_or(before.len(), |(index, _)| index);
    let (front, host) = before.split_at(host_start);
    let strict = releases!("3.8.0"..="3.9.0").contains(version) || version >= release!("4.0.0");
    let fits = if strict {
        let front = front.strip_suffix('[').unwrap_or(front);
        front.is_empty()
            || front
                .strip_suffix("://")
                .is_some_and(|scheme| scheme.chars().all(|char| is_host_char(char) && char != ':'))
    } else {
        // The dot of a Java pattern matches no line terminator.
        !front.contains(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}'])
    };
    fits.then(|| Address { host, port: port.parse().ok() })
}

const fn is_host_char(char: char) -> bool {
    char.is_ascii_alphanumeric() || matches!(char, '-' | '%' | '.' | '_' | ':')
}

/// Whether a host can never resolve: it is in the reserved `.invalid` domain (RFC 6761), or has colons but is
/// not an IPv6 address.
fn is_unresolvable(host: &str) -> bool {
    if host.contains(':') {
        let address = host.split_once('%').map_or(host, |(address, _)| address);
        return address.parse::<Ipv6Addr>().is_err();
    }
    let name = java_trim(host).trim_end_matches('.').to_ascii_lowercase();
    name == "invalid" || name.ends_with(".invalid")
}

/// Whether an IPv6 address names a network interface, as in `fe80::1%eth0`. A numeric scope does not count,
/// because every machine accepts it.
fn has_ipv6_interface_name(host: &str) -> bool {
    let interface =
        host.split_once('%').filter(|(address, _)| address.parse::<Ipv6Addr>().is_ok()).map(|(_, name)| name);
    interface.is_some_and(|name| !name.bytes().all(|byte| byte.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_before_the_host_is_accepted_only_by_some_releases() {
        for url in ["h:1 h:2", "h:1;h:2", "user@h:1", "h :1"] {
            for (release, accepted) in [
                (release!("3.7.2"), true),
                (release!("3.8.0"), false),
                (release!("3.9.0"), false),
                (release!("3.9.1"), true),
                (release!("3.9.2"), true),
                (release!("4.0.0"), false),
            ] {
                assert_eq!(parse(url, release).is_some(), accepted, "{url} on {release}");
            }
        }
    }

    #[test]
    fn parses_host_and_port() {
        let new = release!("4.4.0");
        assert_eq!(parse("PLAINTEXT://h:1", new), Some(Address { host: "h", port: Some(1) }));
        assert_eq!(parse("[::1]:9092", new), Some(Address { host: "::1", port: Some(9092) }));
        assert_eq!(parse("::1:1", new), Some(Address { host: "::1", port: Some(1) }));
        assert_eq!(parse("broker::9092", new), Some(Address { host: "broker:", port: Some(9092) }));
        assert_eq!(parse("h:65536", new), Some(Address { host: "h", port: None }));
        for url in ["h", "h:", ":", "h:+1", "h:-1", "h:1x", "h:1/path"] {
            assert_eq!(parse(url, new), None, "{url}");
        }
    }

    #[test]
    fn only_reserved_and_malformed_hosts_are_unresolvable() {
        for host in ["x.invalid", "INVALID", "broker:", "x.invalid."] {
            assert!(is_unresolvable(host), "{host}");
        }
        for host in ["", "h", "::1", "fe80::1%eth0", "10.0.0.1", "valid"] {
            assert!(!is_unresolvable(host), "{host}");
        }
    }

    #[test]
    fn detects_named_ipv6_interfaces() {
        for (host, named) in
            [("fe80::1%eth0", true), ("fe80::1%1", false), ("fe80::1", false), ("h%eth0", false)]
        {
            assert_eq!(has_ipv6_interface_name(host), named, "{host}");
        }
    }
}
