//! Resolves the clients of a config and groups the releases with equal results.

use super::{ClientOfFile, ReleaseRun};
use crate::{
    base::version::VersionSet,
    kafka::KeyId,
    model::resolve::{ClientConfig, ResolvedClient},
};

impl<'a> ClientOfFile<'a> {
    /// Resolves the clients of `config` on `releases`. If `keys` is given, differences in other settings do
    /// not split release ranges.
    pub(crate) fn resolve(
        config: &'a ClientConfig<'a>,
        releases: VersionSet,
        keys: Option<&[KeyId]>,
    ) -> Vec<Self> {
        let mut clients: Vec<Self> = Vec::new();
        let presumed = releases.iter().filter(|version| !config.is_measured(*version)).collect();

        for version in releases.iter() {
            for ResolvedClient { inner, ignored, effective, .. } in config.resolve(version) {
                let index = clients.iter().position(|client| client.inner == inner).unwrap_or_else(|| {
                    let configured = config.client;
                    let role = effective.role;
                    clients.push(Self {
                        configured,
                        role,
                        inner,
                        runs: Vec::new(),
                        ignored: Vec::new(),
                        presumed,
                    });
                    clients.len() - 1
                });

                let client = &mut clients[index];
                let new = ignored
                    .into_iter()
                    .filter(|setting| !client.ignored.contains(setting))
                    .collect::<Vec<_>>();
                client.ignored.extend(new);
                ReleaseRun::add(&mut client.runs, effective, keys);
            }
        }
        clients
    }
}
