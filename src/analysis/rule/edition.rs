//! The presets in release order, for gating behaviour on a minimum preset.

/// Identifies a preset, so that code can enable a feature from that preset on.
///
/// Each variant lists how its preset differs from the next one. It also has the differences of all later ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Edition {
    /// Preset `2026.1`:
    /// - It does not read source code, Flink, librdkafka, Python, Micronaut, Camel, flat YAML, templates, HOCON,
    ///   scripts, logs, hidden files or links to containers.
    /// - It lacks the exactly-once rules that 0.2 added. A producer is compared with a consumer only if you name both
    ///   files.
    /// - On an assumed release, an error becomes a warning where later presets make it an info.
    V2026_1,
    /// Preset `2026.2`:
    /// - It does not read Sarama, kafka-go and franz-go, or list the settings that reach no known client.
    /// - It lacks the rules `guarantee-lost`, `flink-timeout-below-restart`, `flink-source-rejects-setting`,
    ///   `flink-offset-reset-replaced`, `option-rejected-by-spark` and `channel-auto-commit`.
    V2026_2,
    /// Preset `2026.3`:
    /// - It lacks the rules `streams-replication-below-min-insync`, `flink-sink-without-checkpoints`,
    ///   `flink-checkpoints-at-least-once`, `binding-setting-misplaced`, `acknowledgment-without-manual-mode`,
    ///   `consumer-factory-ignored`, `prefixed-key-ignored` and `retries-without-idempotence`.
    /// - It does not list wrapper libraries, log shippers, the overrides of Argo CD and Flux, undeclared values files,
    ///   prefixed variables, unused patches, blocks that Helm values insert, or most of what the text search finds.
    /// - It does not compare guarantees as written, or report values such as `acks=1` in files that it cannot read.
    /// - It does not pair producer and consumer files by name.
    /// - Without `--render`, it does not check the bases of an overlay that you name.
    /// - `txn-window` ignores the key `fail-on-unchecked`.
    /// - Only the requirements of the nearest `ackward.toml` apply, and `paths` matches only the file that a client is
    ///   listed under.
    /// - The defaults of an assumed release count as proof.
    /// - An unproved requirement passes under `fail-on = "error"`.
    /// - A selector that matches nothing passes, as does a change from `unknown` to `no`.
    /// - A container is linked to its module only if Compose builds it; other containers get a placeholder's default.
    /// - A producer is checked against a broker in its directory only if the broker is deployed and the producer is
    ///   transactional.
    /// - One cause can be reported several times.
    /// - The idempotence bug of 3.0.0 and 3.1.0 is an info in any range of releases, even one that you specify.
    V2026_3,
    /// Preset `2026.4`:
    /// - It lacks the rules `auto-commit-overtakes-commit` and `database-transaction-manager-lost`.
    /// - `check` ignores saved windows. In `txn-window`, saved inputs override the files, and `--fail-on-unchecked`
    ///   without a path accepts a client that has none.
    /// - Adding an outside source, such as Vault, loses a guarantee. A `no` that it could override is only "not
    ///   proved".
    /// - The text search does not look for required settings. A requirement for a service does not cover its unrendered
    ///   chart or `.env` file.
    /// - A comment for `guarantee-lost` also excuses later changes.
    /// - With `--render --diff-base`, a changed chart that cannot be rendered is only a warning.
    /// - A rendered environment such as `common` is exempt from a requirement for `prod`, if `prod` has its own
    ///   environment.
    V2026_4,
    /// Preset `2026.5`:
    /// - It lacks the rule `transaction-timeout-below-one-second` and the notice `offset-reset`.
    ///   `poll-interval-below-session` is an info.
    /// - `auto-commit-overtakes-commit` and the rules about key names report fewer cases.
    /// - It lists fewer unread clients, such as those that a framework adds.
    /// - An override whose value is not literal may pass a requirement, and so may an unknown key of a newer framework
    ///   version.
    /// - A workload that sets no variable is no environment of its module, even with several replicas.
    /// - A timeout is compared with the maximum of the project's broker only if a window is saved. The hook may pass a
    ///   change after which a window cannot be checked.
    /// - The hook reports `guarantee-lost` instead of the notice `guarantee-in-doubt`, unless an override causes the
    ///   doubt.
    V2026_5,
    /// Preset `2026.6`:
    /// - It reads only one prefix of a properties file, and does not list a workload with an address such as
    ///   `kafka.publisher.host`.
    /// - `idempotence-default-not-applied`, `poll-interval-below-session`, `topic-key-in-client` and
    ///   `setting-not-passed-on` report fewer cases.
    /// - Python and Go clients are not checked against the broker's default limits on timeouts.
    V2026_6,
    /// Preset `2027.1`:
    /// - It lists fewer unread prefixes as not checked, and does not read every spelling, such as
    ///   `orders.kafka.enable-idempotence`.
    /// - The hook blocks a removed line even if source code may supply its value.
    /// - A file that `include=` names is no outside source.
    /// - A broker's address is not recognised by its port.
    V2027_1,
    /// Preset `2027.2`:
    /// - It lacks the rule `pause-reaches-client-limit`.
    /// - `read-committed-with-auto-commit` is an info, and not a warning, if code sets `enable.auto.commit=true`.
    /// - `old-client-name` and `librdkafka-name` are warnings even if nothing is lost, as with
    ///   `zookeeper.session.timeout.ms`.
    /// - `jaas-config-missing` is a warning even for Kerberos, or if the project has a JAAS file.
    V2027_2,
    /// Preset `2027.3`:
    /// - It lacks the changes that the changelog of 0.10.0 lists under preset `2027.4`.
    /// - An ignored key that only a constant holds stays a warning.
    V2027_3,
    /// Preset `2027.4`, which the manual describes.
    V2027_4,
}
