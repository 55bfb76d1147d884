//! Resolves the clients of a subject and groups the releases with equal results.

use super::{ClientOfFile, Run, layers::may_change};
use crate::{
    framework::{Configured, Subject},
    kafka::KeyId,
    version::VersionSet,
};

impl<'a> ClientOfFile<'a> {
    /// The subject's clients on these releases. With `keys`, other settings do not separate releases.
    pub(crate) fn resolve(
        subject: &'a Subject<'a>,
        releases: VersionSet,
        keys: Option<&[KeyId]>,
    ) -> Vec<Self> {
        let mut clients: Vec<Self> = Vec::new();
        let presumed = releases.iter().filter(|version| !subject.is_measured(*version)).collect();
        for version in releases.iter() {
            for Configured { inner, ignored, effective } in subject.on(version) {
                let place = clients.iter().position(|client| client.inner == inner).unwrap_or_else(|| {
                    let (document, role) = (subject.document, effective.role);
                    clients.push(Self {
                        document,
                        role,
                        inner,
                        runs: Vec::new(),
                        ignored: Vec::new(),
                        presumed,
                    });
                    clients.len() - 1
                });
                let client = &mut clients[place];
                let new = ignored.into_iter().filter(|one| !client.ignored.contains(one)).collect::<Vec<_>>();
                client.ignored.extend(new);
                let effective = effective.without_uncertain_guarantees(|effective, key| {
                    effective.setting(key).is_some_and(|setting| may_change(subject.document, setting))
                });
                Run::add(&mut client.runs, effective, keys);
            }
        }
        clients
    }
}
