//! Finds the profiles and code branches of one client, and the settings in which they differ.

use super::{ClientOfFile, ReleaseRun, messages};
use crate::{
    base::source::Span,
    input::{client::Client, reader::is_source_code},
    kafka::Role,
    model::effective::{Setting, StartupVerdict},
    render::escaped,
};

/// Identifies a client across profiles by its application or location in code, its name and its role.
type ProfileIdentity<'a> = (&'a str, Option<Span>, Option<&'a str>, Role);

fn identity(client: &Client, role: Role) -> Option<ProfileIdentity<'_>> {
    let layered = client.layered()?;
    let source = client.source();
    Some(match &layered.application.id {
        Some(application) if !is_source_code(source.file_name()) => {
            (application, None, layered.name.as_deref(), role)
        }
        _ => (source.name(), layered.site, layered.name.as_deref(), role),
    })
}

/// Groups the profile variants of each client together. The variant without a profile, if any, comes first.
#[cfg(feature = "system")]
pub(crate) fn sort_by_client<'a, T>(items: Vec<T>, client: impl Fn(&T) -> (&'a Client, Role)) -> Vec<T> {
    let describe = |item| {
        let (parsed, role) = client(item);
        (identity(parsed, role), parsed.profile().is_some())
    };
    let described: Vec<_> = items.iter().map(describe).collect();

    let mut order: Vec<usize> = (0..items.len()).collect();
    order.sort_by_key(|index| described[*index].1);
    let mut bases = std::collections::HashMap::new();
    let mut keys = vec![(0, false); items.len()];
    for index in order {
        let (identity, has_profile) = described[index];
        let base = identity.map_or(index, |identity| *bases.entry(identity).or_insert(index));
        keys[index] = (if has_profile { base } else { index }, has_profile);
    }

    let mut keyed: Vec<_> = keys.into_iter().zip(items).collect();
    keyed.sort_by_key(|(key, _)| *key);
    keyed.into_iter().map(|(_, item)| item).collect()
}

/// Whether `clients` and `base` are variants of the same clients in different profiles or code branches.
/// Their release ranges and keys must match.
pub(super) fn is_variant_of(clients: &[ClientOfFile<'_>], base: &[ClientOfFile<'_>]) -> bool {
    let shape = |run: &ReleaseRun<'_>| {
        let keys: Vec<_> = run.settings(None).iter().map(|setting| setting.definition.key).collect();
        (run.first, run.last, keys, run.effective.construction().verdict == StartupVerdict::Refuses)
    };
    let is_variant = |(client, base): (&ClientOfFile<'_>, &ClientOfFile<'_>)| {
        let client_identity = identity(client.configured, client.role);
        let is_in_code = is_source_code(client.configured.source().file_name());
        (is_in_code || client.configured.profile() != base.configured.profile())
            && client_identity.is_some()
            && client_identity == identity(base.configured, base.role)
            && client.name() == base.name()
            && client.runs.iter().map(shape).eq(base.runs.iter().map(shape))
    };
    clients.len() == base.len() && clients.iter().zip(base).all(is_variant)
}

/// The client and release range against which other profiles or code branches are compared.
#[derive(Clone, Copy)]
pub(super) struct ComparisonBase<'r, 'a> {
    pub(super) client: &'r ClientOfFile<'a>,
    pub(super) run: &'r ReleaseRun<'a>,
}

impl<'a> ComparisonBase<'_, 'a> {
    /// Whether a setting differs from the base in its value, its location or its certainty.
    pub(super) fn differs(
        self,
        client: &ClientOfFile<'a>,
        run: &ReleaseRun<'a>,
        setting: &Setting<'a>,
    ) -> bool {
        let key = setting.definition.key;
        let place = |client: &ClientOfFile<'a>, setting: &Setting<'a>| {
            let entry = client.configured.entry(setting.entry()?);
            Some((entry.source().name(), entry.line))
        };
        self.run.effective.setting(key).is_none_or(|other| {
            (&setting.value, &setting.declared) != (&other.value, &other.declared)
                || place(client, setting) != place(self.client, other)
                || run.effective.certainty(key) != self.run.effective.certainty(key)
        })
    }

    /// Returns the caption that names the base client, such as "Differences from the producer without a
    /// profile:".
    pub(super) fn caption(self, client: &ClientOfFile<'_>, has_differences: bool) -> String {
        let role = if self.client.inner.is_some() {
            "clients".into()
        } else {
            messages::role_name(self.client.role)
        };
        let base = match self.client.configured.profile() {
            same if same == client.configured.profile() => format!("first {role} created at this place"),
            Some(name) => format!("{role} of profile {}", escaped(name)),
            None => format!("{role} without a profile"),
        };
        if has_differences {
            format!("Differences from the {base}:")
        } else {
            format!("No differences from the {base}.")
        }
    }
}
