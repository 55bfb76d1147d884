//! The limits of Azure Event Hubs, from the provider's recommended settings for Kafka clients.

/// How long the load balancer keeps an idle connection.
pub(crate) const LOAD_BALANCER_TIMEOUT_MS: i64 = 240_000;
/// The longest `session.timeout.ms` that the service accepts.
pub(crate) const MAX_SESSION_MS: i64 = 300_000;

/// The domains of the public cloud, Azure Government and Azure in China.
const DOMAINS: [&str; 3] =
    [".servicebus.windows.net:", ".servicebus.usgovcloudapi.net:", ".servicebus.chinacloudapi.cn:"];

/// Whether a bootstrap address, or a list of them, belongs to the service.
pub(crate) fn is_address(address: &str) -> bool {
    let address = address.to_lowercase();
    DOMAINS.iter().any(|domain| address.contains(domain))
}
