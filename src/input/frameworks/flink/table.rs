//! Turns the Kafka tables of a SQL script into producers and consumers.

use std::sync::Arc;

use super::{
    connector::{COMMIT_ON_CHECKPOINTS, RestartDefaults, add_defaults, is_connector_key},
    document::OptionInsertion,
    legacy::add_legacy_caveats,
    options::{JobOptions, OptionValue},
    script::{SqlScript, Table},
    sink::{DEFAULT_PREFIX, mark_run_time_choice},
};
use crate::{
    base::rule_id,
    input::{
        client::{
            ClientLayer, Correction, ExactlyOnceSink, FrameworkCommits, LayerSetting, LayerValue,
            LayeredClient, Problem, TransactionalIdPrefix,
        },
        document::{DeclaredReleases, Entry, FrameworkDefault, Gap, GapKind, UNKNOWN},
    },
    kafka::{self, KeyId, Role},
};

const PROPERTIES: &str = "properties.";
const GUARANTEE: &str = "sink.delivery-guarantee";
/// The deprecated name of [`GUARANTEE`]. If both are set, the deprecated name wins.
const SEMANTIC: &str = "sink.semantic";
const PREFIX: &str = "sink.transactional-id-prefix";

/// A SQL script with the job options from its cluster, build and enclosing code.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct SqlJob<'a> {
    pub(crate) script: &'a SqlScript,
    /// The document entry for each assignment of the script.
    pub(crate) entries: &'a [Entry<'a>],
    /// The job options that apply unless the script overrides them.
    pub(crate) options: &'a JobOptions,
    pub(crate) requires_prefix: bool,
    pub(crate) has_legacy_tables: bool,
    pub(crate) release: Option<DeclaredReleases>,
    pub(crate) may_skip_checkpoints: bool,
    pub(crate) restart_defaults: Option<RestartDefaults>,
    /// Whether the script is embedded in string literals in source code. If so, its spans are not file
    /// offsets.
    pub(crate) is_embedded: bool,
}

impl SqlJob<'_> {
    pub(crate) fn clients(&self) -> Vec<LayeredClient> {
        let mut clients = Vec::new();
        for table in &self.script.tables {
            let reader = TableReader { job: self, table, options: &self.entries[table.options.clone()] };
            if let Some(connector) = reader.connector() {
                clients.extend(reader.roles().into_iter().map(|role| reader.build_client(role, connector)));
            }
        }
        clients
    }
}

struct TableReader<'a> {
    job: &'a SqlJob<'a>,
    table: &'a Table,
    options: &'a [Entry<'a>],
}

impl<'a> TableReader<'a> {
    fn option(&self, key: &str) -> Option<Entry<'a>> {
        self.options.iter().rfind(|option| option.key == key).copied()
    }

    /// Returns the `connector` option if this is a Flink Kafka table. Tables with a `type` option are
    /// excluded: they belong to SeaTunnel or Arroyo, which use the same syntax.
    fn connector(&self) -> Option<Entry<'a>> {
        let is_kafka =
            |connector: &Entry<'_>| matches!(connector.known_value(), Some("kafka" | "upsert-kafka"));
        let connector = self.option("connector").filter(is_kafka)?;
        self.option("type").is_none().then_some(connector)
    }

    /// Returns the client roles in which the script uses the table. For an unused table, infers them from its
    /// options.
    fn roles(&self) -> Vec<Role> {
        let has = |prefix| self.options.iter().any(|option| option.key.starts_with(prefix));
        let has_key_of = |role| self.options.iter().any(|option| exclusive_role(option.key) == Some(role));
        let (is_written, is_read) = match (self.table.write_session.is_some(), self.table.is_read) {
            (false, false) => {
                let is_sink = has("sink.") || has_key_of(Role::Producer);
                (is_sink, !is_sink || has("scan.") || has_key_of(Role::Consumer))
            }
            usage => usage,
        };

        let mut roles = Vec::new();
        if is_written || self.table.is_written_nearby {
            roles.push(Role::Producer);
        }
        if is_read {
            roles.push(Role::Consumer);
        }
        roles
    }

    fn build_client(&self, role: Role, connector: Entry<'_>) -> LayeredClient {
        let options =
            self.options.iter().filter(|option| exclusive_role(option.key).is_none_or(|only| only == role));
        let settings = options.filter_map(|option| {
            let key = option.key.strip_prefix(PROPERTIES).filter(|key| !is_connector_key(key))?;
            Some(LayerSetting::from_entry(
                key,
                known_value(*option).map_or(LayerValue::Unknown, LayerValue::from),
                *option,
            ))
        });

        let can_insert = !self.job.is_embedded && !self.table.is_open;
        let last = if can_insert { self.options.last() } else { None };
        let insertion = OptionInsertion { prefix: PROPERTIES, last_option: last.copied().map(Into::into) };
        let mut client = LayeredClient {
            site: Some(connector.span()),
            role: Some(role),
            name: Some(format!("table {}", self.table.name)),
            insertion: Some(Arc::new(insertion)),
            ..LayeredClient::new(
                connector.source(),
                vec![ClientLayer { reports_duplicates: true, ..ClientLayer::new(settings) }],
            )
        };

        if self.table.is_open {
            let error = self.table.syntax_error;
            let reason = error.map_or_else(
                || "the table may get options from LIKE, ALTER TABLE, a hint or a template".to_owned(),
                |error| format!("syntax error in the WITH list: {}", error.problem),
            );
            // The spans of an embedded script are not file offsets.
            let span = match error {
                Some(error) if !self.job.is_embedded => error.span,
                _ => connector.span(),
            };
            client.layers.push(ClientLayer::open(reason.as_str()));
            client.gaps.push(Gap::new(GapKind::FLINK, "Flink tables", reason).at(span));
        } else {
            client.problems.extend(self.options.iter().copied().filter_map(validate_option));
        }

        add_defaults(&mut client);
        client.metadata.release.clone_from(&self.job.release);
        if role == Role::Producer {
            self.configure_sink(&mut client);
        } else {
            client.commits.by_framework = Some(self.commits_on_checkpoints());
            self.configure_source(&mut client, connector);
        }
        if self.job.has_legacy_tables {
            add_legacy_caveats(&mut client);
        }
        client
    }

    fn configure_sink(&self, client: &mut LayeredClient) {
        let Some(guarantee) = self.option(SEMANTIC).or_else(|| self.option(GUARANTEE)) else { return };
        if known_value(guarantee).is_none() {
            client.gaps.push(Gap::unknown_value(guarantee.key).at(guarantee.span()));
            mark_run_time_choice(client, &guarantee.into());
        }
        if !guarantee.marked_value().eq_ignore_ascii_case("exactly-once") {
            client.commits.weaker_delivery = known_value(guarantee).map(|_| guarantee.into());
            return;
        }

        let prefix = if self.table.is_open {
            TransactionalIdPrefix::Unknown
        } else if let Some(option) = self.option(PREFIX) {
            known_value(option).map_or(TransactionalIdPrefix::Unknown, |text| {
                TransactionalIdPrefix::Known(text.into(), option.into())
            })
        } else if guarantee.key == GUARANTEE {
            TransactionalIdPrefix::Missing("ValidationException")
        } else if self.job.requires_prefix {
            TransactionalIdPrefix::Missing("IllegalStateException")
        } else {
            TransactionalIdPrefix::Known(DEFAULT_PREFIX.into(), guarantee.into())
        };

        let session = self.table.write_session.unwrap_or(self.job.script.session);
        let options = session.map(|index| Some(OptionValue::from(self.job.entries[index?])));
        let sink = ExactlyOnceSink {
            guarantee: guarantee.into(),
            prefix,
            prefix_name: PREFIX,
            limits: JobOptions(options).with_fallback(self.job.options).limits(self.job.restart_defaults),
            may_skip_checkpoints: self.job.may_skip_checkpoints,
            is_whole_job: !self.job.is_embedded,
            topic: self.option("topic").and_then(known_value).map(str::to_owned),
            job: self.table.write_session.map(|_| client.file.name().to_owned()),
        };
        sink.apply_to(client);
    }

    /// Whether the job is seen to take checkpoints, and the source commits its offsets on them.
    fn commits_on_checkpoints(&self) -> FrameworkCommits {
        let switch = self.option(&format!("{PROPERTIES}{COMMIT_ON_CHECKPOINTS}"));
        let is_switched_off =
            switch.is_some_and(|option| !option.marked_value().eq_ignore_ascii_case("true"));

        let options = self.job.script.session.map(|index| Some(OptionValue::from(self.job.entries[index?])));
        let has_checkpoints = !self.job.may_skip_checkpoints
            && JobOptions(options).with_fallback(self.job.options).limits(None).active_interval().is_some();
        FrameworkCommits::of_flink(has_checkpoints, is_switched_off)
    }

    /// Adds the effective `auto.offset.reset`. The user's value applies only if the source starts from the
    /// group's offsets.
    fn configure_source(&self, client: &mut LayeredClient, connector: Entry<'_>) {
        const RESET: &str = "properties.auto.offset.reset";
        let uses_group_offsets = connector.known_value() == Some("kafka")
            && self
                .option("scan.startup.mode")
                .is_none_or(|mode| mode.known_value() == Some("group-offsets"));
        let key = &RESET[PROPERTIES.len()..];

        let reset = if !uses_group_offsets {
            LayerSetting::from_framework(key, LayerValue::Unknown, "set from scan.startup.mode")
        } else if let Some(option) = self.option(RESET) {
            // The connector accepts any letter case.
            let value = known_value(option)
                .map_or(LayerValue::Unknown, |text| LayerValue::Known(text.to_lowercase()));
            if value == option.marked_value().into() {
                return;
            }
            LayerSetting::from_entry(key, value, option)
        } else if self.table.is_open {
            return;
        } else {
            LayerSetting::from_framework(key, "none".into(), FrameworkDefault::Flink)
        };

        if let Some(group) = self.option("properties.group.id")
            && uses_group_offsets
            && self.table.is_read
            && reset.location().is_none()
        {
            client
                .problems
                .push(Problem::new(rule_id::FLINK_OFFSET_RESET_MISSING, group.key).with_location(group));
        }
        client.layers.push(ClientLayer::new([reset]));
    }
}

/// Returns an option's value, or `None` if it contains a placeholder for a template or the enclosing code to
/// fill in.
fn known_value(option: Entry<'_>) -> Option<&str> {
    let is_template = [UNKNOWN, "{", "%s", "%d"].iter().any(|marker| option.marked_value().contains(marker));
    (!is_template && !option.marked_value().starts_with('$')).then_some(option.marked_value())
}

/// Returns whether the producer and the consumer, in that order, accept a key.
fn accepted_by_clients(key: &str) -> [bool; 2] {
    [kafka::ClientType::Producer, kafka::ClientType::Consumer]
        .map(|client| KeyId::named(key).is_some_and(|key| key.is_known_to(client)))
}

/// Returns the role of a producer-only or consumer-only option. One table definition serves both clients.
fn exclusive_role(option: &str) -> Option<Role> {
    match accepted_by_clients(option.strip_prefix(PROPERTIES)?) {
        [true, false] => Some(Role::Producer),
        [false, true] => Some(Role::Consumer),
        _ => None,
    }
}

fn validate_option(option: Entry<'_>) -> Option<Problem> {
    let is_guarantee =
        |text: &str| ["none", "at-least-once", "exactly-once"].contains(&&*text.to_lowercase());
    let key = option.key;
    let variant = if key == GUARANTEE && !is_guarantee(known_value(option)?) {
        "value"
    } else {
        accepted_by_clients(key).contains(&true).then_some("name")?
    };
    Some(
        Problem::new(rule_id::FLINK_OPTION_INVALID, key)
            .with_location(option)
            .variant(variant)
            .with_corrections(Correction::sets(key, known_value(option)))
            .with_exception("ValidationException"),
    )
}
