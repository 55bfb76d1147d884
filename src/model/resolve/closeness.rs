//! Ranks the clients that could work together with another, such as the consumers that feed a producer.

use crate::input::client::Client;

/// A sort key for how closely two clients are related. Greater means closer, and fields are compared in
/// order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "the criteria of a ranking")]
pub(crate) struct Closeness {
    pub(crate) same_directory: bool,
    /// Whether the other client is in the preferred file. Framework clients and parts prefer their
    /// own file. A plain file, which may be read as both roles, prefers a different one.
    preferred_file: bool,
    same_client: bool,
    same_profile: bool,
}

impl Closeness {
    /// Measures how close `other` is to `client`. `is_framework` is true if Streams or Connect creates
    /// `client`.
    pub(crate) fn of(client: &Client, is_framework: bool, other: &Client) -> Self {
        let [client_path, other_path] = [client, other].map(|client| client.source().name());
        let directory = |path: &str| path.rfind('/').map_or(0, |end| end + 1);
        Self {
            same_directory: client_path[..directory(client_path)] == other_path[..directory(other_path)],
            preferred_file: (client_path == other_path) == (is_framework || client.is_part()),
            same_client: std::ptr::eq(client, other),
            same_profile: client.profile() == other.profile(),
        }
    }
}
