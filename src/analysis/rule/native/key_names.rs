//! Checks the names of a file's keys against the settings of whatever reads the file.

use super::{broker, connect, framework_keys, mirror_maker, names};
use crate::{analysis::rule::file_context::FileContext, kafka::Role};

/// Reports keys that are misspelled, or that belong to another client, product or release.
pub(super) fn check_key_names(cx: &mut FileContext<'_>) {
    match cx.file.role {
        Role::Broker => broker::keys::check_keys(cx),
        Role::MirrorMaker => mirror_maker::keys::check_keys(cx),
        Role::Streams => framework_keys::check_keys(cx),
        Role::ConnectWorker | Role::Connector => {
            connect::converters::check_keys(cx);
            framework_keys::check_keys(cx);
        }
        _ => cx.with_releases(cx.file.java_client_releases(cx.releases), names::check_client_keys),
    }
}
