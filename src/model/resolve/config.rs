//! The configuration of a client or a framework, which can be resolved on any release.

use super::{
    answer_scope::AnswerScope,
    blanks, caveats, certainty,
    client::ResolvedClient,
    fragment::{Fragment, is_complete},
    settings::ClientSettings,
    startup,
    template::Template,
};
use crate::{
    base::version::Version,
    input::client::{Client, LayeredClient, Override, ParsedFile, UnreadSource},
    kafka::{Role, Value, key},
    model::{
        classify::{Classification, classify_client_as},
        effective::{Effective, RawSetting, Reason, SetBy},
        framework::{FrameworkClientName, FrameworkConfig},
    },
};

/// The configuration of one plain client, or of one framework that creates clients.
///
/// It contains the inputs that do not depend on the release, so it can be built once and resolved on many
/// releases. A shared file has one for each role, and a MirrorMaker 2 file has one for each enabled flow.
pub struct ClientConfig<'a> {
    /// The client whose entries are the settings.
    pub client: &'a Client,
    /// The role of the client or the framework.
    pub role: Role,
    /// The index of `client` among the parts of its file. 0 for a file without parts.
    pub(crate) part: usize,
    pub(crate) settings: ClientSettings<'a>,
    /// The framework's configuration, or `None` for a plain client.
    pub(crate) framework: Option<FrameworkConfig<'a>>,
    /// A connector's settings layered over those of its worker, if the worker is known.
    on_worker: Option<FrameworkConfig<'a>>,
    /// The index of `framework` among the flows of a MirrorMaker 2 file.
    flow: usize,
    /// The connector's name, if the file has several.
    connector: Option<&'a str>,
    complete: bool,
    fragment: Option<Fragment>,
    template: Option<Template<'a>>,
    parse_failure: Option<(Reason, &'static str)>,
    scope: AnswerScope,
}

impl<'a> ClientConfig<'a> {
    /// Returns the configuration of every client and framework in a file. If `complete` is true, the file is
    /// assumed to contain all of their settings.
    pub fn all(file: &'a ParsedFile, classification: &Classification, complete: bool) -> Vec<Self> {
        let has_several = file.parts().len() > 1;
        let mut configs = Vec::new();
        for (part, (client, classification)) in classification.zip_clients(file).enumerate() {
            let connector =
                if has_several { client.last("name").map(|entry| entry.marked_value()) } else { None };
            let of_client = Self::of(client, classification, complete);
            configs.extend(of_client.into_iter().map(|config| Self { part, connector, ..config }));
        }
        configs
    }

    /// Returns the configuration of each role and framework that reads one client's entries.
    pub(crate) fn of(configured: &'a Client, classification: &Classification, complete: bool) -> Vec<Self> {
        // No key of a UTF-16 file reaches a client.
        if configured.layered().is_some_and(LayeredClient::is_unattached) || configured.is_utf16() {
            return Vec::new();
        }

        let template = Template::of(configured);
        let parse_failure = startup::parse_failure(configured);
        let complete = is_complete(configured, complete);

        let mut configs = Vec::new();
        for view in &classification.views {
            let settings = ClientSettings::new(view, configured);
            let plain = view.role.client().map(|_| None);
            let frameworks = settings.frameworks().into_iter().map(Some).chain(plain);
            configs.extend(frameworks.enumerate().map(|(flow, framework)| Self {
                client: configured,
                role: view.role,
                part: 0,
                settings: settings.clone(),
                on_worker: merge_with_worker(configured, framework.as_ref()),
                framework,
                flow,
                connector: None,
                complete,
                fragment: Fragment::of(configured, classification, complete),
                template: template.clone(),
                parse_failure,
                scope: AnswerScope::Proved,
            }));
        }
        configs
    }

    /// Whether the framework's behaviour was recorded on this release, rather than assumed to match the
    /// adjacent ones.
    pub fn is_measured(&self, version: Version) -> bool {
        self.framework.as_ref().is_none_or(|framework| framework.is_measured(version))
    }

    /// Resolves every client of this configuration on one release.
    pub(crate) fn resolve(&self, version: Version) -> Vec<ResolvedClient<'_>> {
        self.resolve_where(|_| true, version)
    }

    /// Like [`Self::resolve`], but skips a framework's clients for which `is_wanted` is false.
    pub(crate) fn resolve_where(
        &self,
        is_wanted: fn(FrameworkClientName<'_>) -> bool,
        version: Version,
    ) -> Vec<ResolvedClient<'_>> {
        let mut clients = self.resolve_known_settings_where(is_wanted, version);
        for client in &mut clients {
            self.mark_uncertain_values(client);
        }
        clients
    }

    /// Returns the configuration as the repository writes it, which is what its clients get if the outside sources set
    /// nothing. Returns `None` if it has no outside source.
    pub(crate) fn as_written(&self) -> Option<Self> {
        self.outside_sources().next()?;
        Some(Self { scope: AnswerScope::AsWritten, ..self.with_changes(&[], &[], "") })
    }

    /// Returns the written configuration without its overrides, or `None` if it has none.
    pub(crate) fn without_overrides(&self) -> Option<Self> {
        self.client.layered()?.overrides.first()?;
        Some(Self { scope: AnswerScope::WithoutOverrides, ..self.with_changes(&[], &[], "") })
    }

    /// Returns the outside sources, such as a Vault import.
    pub(crate) fn outside_sources(&self) -> impl Iterator<Item = &'a UnreadSource> {
        let sources = layered_clients(self.client).flat_map(LayeredClient::unread_sources);
        sources.filter(|source| source.is_outside)
    }

    /// Resolves one client of this configuration. Returns `None` if the release has no such client.
    pub fn resolve_one(
        &self,
        inner: Option<FrameworkClientName<'_>>,
        version: Version,
    ) -> Option<Effective<'_>> {
        Some(self.resolve_client(inner, version)?.effective)
    }

    /// Resolves one client like [`Self::resolve_one`], and keeps the locations of its values.
    pub(crate) fn resolve_client(
        &self,
        inner: Option<FrameworkClientName<'_>>,
        version: Version,
    ) -> Option<ResolvedClient<'_>> {
        let mut client = self.resolve_known_settings(inner, version).pop()?;
        self.mark_uncertain_values(&mut client);
        Some(client)
    }

    /// Resolves the clients, assuming that unread configuration sets nothing. If `only` is given, other
    /// framework clients are skipped.
    pub(crate) fn resolve_known_settings(
        &self,
        only: Option<FrameworkClientName<'_>>,
        version: Version,
    ) -> Vec<ResolvedClient<'_>> {
        self.resolve_known_settings_where(|inner| only.is_none_or(|only| only.name == inner.name), version)
    }

    fn resolve_known_settings_where(
        &self,
        is_wanted: impl Fn(FrameworkClientName<'_>) -> bool,
        version: Version,
    ) -> Vec<ResolvedClient<'_>> {
        let resolved = |inner, ignored, effective| ResolvedClient {
            configured: self.client,
            inner,
            ignored,
            effective: self.with_startup_failure(effective),
            scope: None,
        };
        let Some(framework) = &self.framework else {
            let effective = self.settings.resolve_known_settings(version, self.complete);
            return Vec::from_iter(effective.map(|effective| resolved(None, Vec::new(), effective)));
        };
        let Some(instance) = framework.instantiate(version, self.complete) else { return Vec::new() };
        let among = framework.qualifier().or(self.connector);
        let joined = self.on_worker.as_ref().and_then(|joined| joined.instantiate(version, self.complete));
        let clients = instance.clients.iter().filter_map(|client| {
            let name = FrameworkClientName { among, name: client.name, of: client.of };
            if !is_wanted(name) {
                return None;
            }

            let on_worker = joined.as_ref().and_then(|joined| {
                let same = joined.clients.iter().find(|other| other.name == client.name)?;
                Some(joined.resolve_in_isolation(same)?.with_earlier_refusals(instance.refusals.iter()))
            });
            Some(resolved(
                Some(name),
                client.ignored.clone(),
                on_worker.or_else(|| instance.resolve(client))?,
            ))
        });
        clients.collect()
    }

    fn with_startup_failure<'e>(&self, mut effective: Effective<'e>) -> Effective<'e> {
        if let Some((reason, exception)) = self.parse_failure {
            let is_malformed =
                |entry| self.client.entries_from(entry).next().is_some_and(|entry| entry.is_malformed);
            return effective.with_load_failure(reason, exception, is_malformed);
        }
        if let Some(client) = self.client.layered() {
            startup::add_application_failure(&mut effective, client);
        }
        effective
    }

    fn mark_uncertain_values(&self, resolved: &mut ResolvedClient<'_>) {
        let configured = resolved.configured;
        resolved.scope = Some(self.scope);
        blanks::apply_deployed_values(resolved, self.complete);

        if resolved.effective.value(key::TRANSACTIONAL_ID) == Some(&Value::Unknown)
            && let Some(entry) = resolved.entry(key::TRANSACTIONAL_ID)
            && let Some(id) = entry.setting().filter(|id| id.may_be_absent)
        {
            let without = self.with_changes(&[], &[entry.index], "");
            for other in without.resolve_known_settings(resolved.inner, resolved.effective.version) {
                certainty::apply_optional_transactional_id(&mut resolved.effective, &other.effective, id);
            }
        }

        let is_open =
            |client: &&LayeredClient| client.unread_sources().any(|source| self.scope.includes(source));
        let client = layered_clients(configured).find(is_open);
        if client.is_some() || self.template.is_some() {
            let prefixes = self.prefixes(resolved.inner, resolved.effective.version);
            certainty::apply_open_layers(
                &mut resolved.effective,
                configured,
                client,
                self.template.as_ref(),
                &prefixes,
                self.scope,
            );
        }

        if let Some(client) = configured.layered().filter(|client| !client.application.if_imported.is_empty())
        {
            let imported = self.with_changes(&client.application.if_imported, &[], "");
            for other in imported.resolve_known_settings(resolved.inner, resolved.effective.version) {
                certainty::keep_common_guarantees(&mut resolved.effective, &other.effective);
            }
        }

        let of_client = configured.layered().into_iter().flat_map(|client| &client.caveats);
        let of_fragment = self.fragment.map(|fragment| fragment.caveats(configured, &resolved.effective));
        let of_overrides: Vec<_> = match configured.layered() {
            Some(client) if self.scope != AnswerScope::WithoutOverrides => {
                client.overrides.iter().flat_map(Override::caveats).collect()
            }
            _ => Vec::new(),
        };
        let all_caveats = of_client.chain(of_fragment.iter().flatten()).chain(&of_overrides);
        caveats::apply(&mut resolved.effective, all_caveats);
    }

    /// Returns the key prefix for a client, such as `producer.`, that has the highest priority on all of
    /// `versions`.
    pub fn prefix(&self, inner: Option<FrameworkClientName<'_>>, versions: &[Version]) -> String {
        if let (Some(framework), Some(inner)) = (&self.framework, inner) {
            return framework.prefix(inner.name, versions);
        }

        // Of `kafka.` and `kafka.producer.`, the longer one is the client's own.
        let prefixes = self
            .settings
            .explicit
            .iter()
            .filter_map(|setting| self.client.entry(setting.by.entry()?).key.strip_suffix(setting.key));
        prefixes.min_by_key(|prefix| std::cmp::Reverse(prefix.len())).unwrap_or_default().to_owned()
    }

    /// Returns the prefixes that pass arbitrary keys to a client, from lowest to highest priority.
    pub(crate) fn prefixes(&self, inner: Option<FrameworkClientName<'_>>, version: Version) -> Vec<String> {
        let client = self.framework.as_ref().zip(inner);
        client
            .map_or_else(|| vec![String::new()], |(framework, inner)| framework.prefixes(inner.name, version))
    }

    /// Returns a copy with the `added` settings appended, each under its full key, and without the `removed`
    /// entries.
    pub fn with_changes<'b>(
        &self,
        added: &'b [(String, String)],
        removed: &[usize],
        prefix: &str,
    ) -> ClientConfig<'b>
    where
        'a: 'b,
    {
        let mut settings: ClientSettings<'b> = self.settings.clone();
        settings.explicit.retain(|setting| setting.by.entry().is_none_or(|entry| !removed.contains(&entry)));

        // The added settings must count as entries, because frameworks treat their own values differently.
        let first = self.client.entries().len();
        settings.explicit.extend(added.iter().enumerate().map(|(index, (key, value))| {
            let key = if self.framework.is_some() { key } else { key.strip_prefix(prefix).unwrap_or(key) };
            RawSetting { key, value, by: SetBy::Entry(first + index) }
        }));
        self.with_settings(settings)
    }

    fn with_settings<'b>(&self, settings: ClientSettings<'b>) -> ClientConfig<'b>
    where
        'a: 'b,
    {
        let framework = settings.frameworks().into_iter().nth(self.flow);
        let Self {
            client: configured, role, part, flow, connector, complete, fragment, parse_failure, ..
        } = *self;

        let on_worker = merge_with_worker(configured, framework.as_ref());
        ClientConfig {
            client: configured,
            role,
            part,
            settings,
            framework,
            on_worker,
            flow,
            connector,
            complete,
            fragment,
            template: self.template.clone(),
            parse_failure,
            scope: self.scope,
        }
    }
}

/// Layers a connector's settings over those of its worker.
fn merge_with_worker<'a>(
    client: &'a Client,
    connector: Option<&FrameworkConfig<'a>>,
) -> Option<FrameworkConfig<'a>> {
    let worker = client.worker()?;
    let view = classify_client_as(worker, Role::ConnectWorker, "").views.pop()?;
    Some(connector?.on_worker(&ClientSettings::new(&view, worker).frameworks().pop()?))
}

/// Returns the layers of a client and, for a connector, those of its worker.
fn layered_clients(client: &Client) -> impl Iterator<Item = &LayeredClient> {
    [client.layered(), client.worker().and_then(Client::layered)].into_iter().flatten()
}
