//! Tables of the classification marks for keys that do not belong to a plain client.

use super::mark::KeyMark;

/// Exact key names and their marks, sorted by name.
pub(super) const NAMES: [(&str, KeyMark); 183] = [
    ("acceptable.recovery.lag", KeyMark::Streams),
    ("advertised.listeners", KeyMark::Broker),
    ("allow.everyone.if.no.acl.found", KeyMark::Broker),
    ("anomaly.detection.goals", KeyMark::CruiseControl),
    ("api.endpoints.blocklist", KeyMark::RestProxy),
    ("api.v3.enable", KeyMark::RestProxy),
    ("api.version.request", KeyMark::Librdkafka),
    ("application.id", KeyMark::ApplicationId),
    ("application.server", KeyMark::Streams),
    ("authorizer.class.name", KeyMark::Broker),
    ("auto.commit.enable", KeyMark::ScalaConsumer),
    ("auto.create.topics.enable", KeyMark::BrokerLike),
    ("avro.compatibility.level", KeyMark::SchemaRegistry),
    ("batch.num.messages", KeyMark::LibrdkafkaOrScalaProducer),
    ("broker.address.family", KeyMark::Librdkafka),
    ("broker.id", KeyMark::Broker),
    ("broker.list", KeyMark::ScalaProducer),
    ("broker.metrics.window.ms", KeyMark::CruiseControl),
    ("broker.rack", KeyMark::Broker),
    ("broker.version.fallback", KeyMark::Librdkafka),
    ("buffered.records.per.partition", KeyMark::Streams),
    ("cache.max.bytes.buffering", KeyMark::Streams),
    ("capacity.config.file", KeyMark::CruiseControl),
    ("cleanup.policy", KeyMark::BrokerLike),
    ("client.bootstrap.servers", KeyMark::RestProxy),
    ("client.sasl.jaas.config", KeyMark::RestProxy),
    ("client.sasl.mechanism", KeyMark::RestProxy),
    ("client.security.protocol", KeyMark::RestProxy),
    ("cluster.configs.file", KeyMark::CruiseControl),
    ("clusters", KeyMark::Clusters),
    ("compressed.topics", KeyMark::ScalaProducer),
    ("compression.codec", KeyMark::LibrdkafkaOrScalaProducer),
    ("compression.level", KeyMark::Librdkafka),
    ("connect.protocol", KeyMark::ConnectWorker),
    ("connector.class", KeyMark::Connector),
    ("connector.client.config.override.policy", KeyMark::ConnectWorker),
    ("consumer.instance.timeout.ms", KeyMark::RestProxy),
    ("consumer.iterator.timeout.ms", KeyMark::RestProxy),
    ("consumer.request.max.bytes", KeyMark::RestProxy),
    ("consumer.timeout.ms", KeyMark::ScalaConsumer),
    ("default.deserialization.exception.handler", KeyMark::Streams),
    ("default.dsl.store", KeyMark::Streams),
    ("default.goals", KeyMark::CruiseControl),
    ("default.key.serde", KeyMark::Streams),
    ("default.production.exception.handler", KeyMark::Streams),
    ("default.replication.factor", KeyMark::BrokerLike),
    ("default.timestamp.extractor", KeyMark::Streams),
    ("default.value.serde", KeyMark::Streams),
    ("delete.topic.enable", KeyMark::BrokerLike),
    ("delivery.report.only.error", KeyMark::Librdkafka),
    ("deserialization.exception.handler", KeyMark::Streams),
    ("dsl.store.suppliers.class", KeyMark::Streams),
    ("dual.commit.enabled", KeyMark::ScalaConsumer),
    ("enable.auto.offset.store", KeyMark::Librdkafka),
    ("enable.gapless.guarantee", KeyMark::Librdkafka),
    ("enable.partition.eof", KeyMark::Librdkafka),
    ("enable.ssl.certificate.verification", KeyMark::Librdkafka),
    ("exactly.once.source.support", KeyMark::ConnectWorker),
    ("fetch.error.backoff.ms", KeyMark::Librdkafka),
    ("fetch.message.max.bytes", KeyMark::LibrdkafkaOrScalaConsumer),
    ("fetch.wait.max.ms", KeyMark::Librdkafka),
    ("hard.goals", KeyMark::CruiseControl),
    ("header.converter", KeyMark::ConnectWorker),
    ("inter.broker.listener.name", KeyMark::Broker),
    ("inter.broker.protocol.version", KeyMark::Broker),
    ("inter.instance.protocol", KeyMark::SchemaRegistry),
    ("internal.key.converter", KeyMark::ConnectWorker),
    ("internal.value.converter", KeyMark::ConnectWorker),
    ("key.converter", KeyMark::ConnectWorker),
    ("key.serde", KeyMark::FormerStreams),
    ("key.serializer.class", KeyMark::ScalaProducer),
    ("leader.eligibility", KeyMark::SchemaRegistry),
    ("listener.security.protocol.map", KeyMark::Broker),
    ("listeners", KeyMark::BrokerLike),
    ("log.dir", KeyMark::BrokerLike),
    ("log.dirs", KeyMark::BrokerLike),
    ("log.message.format.version", KeyMark::Broker),
    ("log.retention.check.interval.ms", KeyMark::Broker),
    ("log.retention.hours", KeyMark::Broker),
    ("log.segment.bytes", KeyMark::Broker),
    ("master.eligibility", KeyMark::SchemaRegistry),
    ("max.in.flight", KeyMark::Librdkafka),
    ("max.task.idle.ms", KeyMark::Streams),
    ("max.warmup.replicas", KeyMark::Streams),
    ("message.max.bytes", KeyMark::BrokerLike),
    ("message.send.max.retries", KeyMark::LibrdkafkaOrScalaProducer),
    ("message.timeout.ms", KeyMark::Librdkafka),
    ("metadata.broker.list", KeyMark::LibrdkafkaOrScalaProducer),
    ("metric.sampler.class", KeyMark::CruiseControl),
    ("min.insync.replicas", KeyMark::BrokerLike),
    ("node.id", KeyMark::BrokerLike),
    ("num.consumer.fetchers", KeyMark::ScalaConsumer),
    ("num.io.threads", KeyMark::Broker),
    ("num.metric.fetchers", KeyMark::CruiseControl),
    ("num.network.threads", KeyMark::Broker),
    ("num.partitions", KeyMark::BrokerLike),
    ("num.recovery.threads.per.data.dir", KeyMark::Broker),
    ("num.standby.replicas", KeyMark::Streams),
    ("num.stream.threads", KeyMark::Streams),
    ("offset.flush.interval.ms", KeyMark::ConnectWorker),
    ("offset.flush.timeout.ms", KeyMark::ConnectWorker),
    ("offset.storage", KeyMark::OffsetStore),
    ("offset.storage.file.filename", KeyMark::OffsetStore),
    ("offset.store.method", KeyMark::Librdkafka),
    ("offsets.channel.backoff.ms", KeyMark::ScalaConsumer),
    ("offsets.channel.socket.timeout.ms", KeyMark::ScalaConsumer),
    ("offsets.commit.max.retries", KeyMark::ScalaConsumer),
    ("offsets.storage", KeyMark::ScalaConsumer),
    ("partition.metrics.window.ms", KeyMark::CruiseControl),
    ("plugin.discovery", KeyMark::ConnectWorker),
    ("plugin.path", KeyMark::ConnectWorker),
    ("probing.rebalance.interval.ms", KeyMark::Streams),
    ("process.roles", KeyMark::Broker),
    ("processing.exception.handler", KeyMark::Streams),
    ("processing.guarantee", KeyMark::Streams),
    ("producer.type", KeyMark::ScalaProducer),
    ("production.exception.handler", KeyMark::Streams),
    ("queue.buffering.max.kbytes", KeyMark::Librdkafka),
    ("queue.buffering.max.messages", KeyMark::LibrdkafkaOrScalaProducer),
    ("queue.buffering.max.ms", KeyMark::LibrdkafkaOrScalaProducer),
    ("queue.enqueue.timeout.ms", KeyMark::ScalaProducer),
    ("queued.max.message.chunks", KeyMark::ScalaConsumer),
    ("queued.max.messages.kbytes", KeyMark::Librdkafka),
    ("queued.min.messages", KeyMark::Librdkafka),
    ("rebalance.backoff.ms", KeyMark::ScalaConsumer),
    ("rebalance.max.retries", KeyMark::ScalaConsumer),
    ("receive.message.max.bytes", KeyMark::Librdkafka),
    ("refresh.leader.backoff.ms", KeyMark::ScalaConsumer),
    ("replication.factor", KeyMark::BrokerLike),
    ("request.required.acks", KeyMark::LibrdkafkaOrScalaProducer),
    ("rest.advertised.host.name", KeyMark::ConnectWorker),
    ("rest.advertised.listener", KeyMark::ConnectWorker),
    ("rest.advertised.port", KeyMark::ConnectWorker),
    ("retention.ms", KeyMark::BrokerLike),
    ("rocksdb.config.setter", KeyMark::Streams),
    ("sample.store.class", KeyMark::CruiseControl),
    ("sasl.enabled.mechanisms", KeyMark::Broker),
    ("sasl.kerberos.keytab", KeyMark::Librdkafka),
    ("sasl.kerberos.principal", KeyMark::Librdkafka),
    ("sasl.mechanism.inter.broker.protocol", KeyMark::Broker),
    ("sasl.mechanisms", KeyMark::Librdkafka),
    ("sasl.oauthbearer.client.id", KeyMark::Librdkafka),
    ("sasl.oauthbearer.client.secret", KeyMark::Librdkafka),
    ("sasl.oauthbearer.config", KeyMark::Librdkafka),
    ("sasl.oauthbearer.method", KeyMark::Librdkafka),
    ("sasl.password", KeyMark::Librdkafka),
    ("sasl.username", KeyMark::Librdkafka),
    ("scheduled.rebalance.max.delay.ms", KeyMark::ConnectWorker),
    ("schema.compatibility.level", KeyMark::SchemaRegistry),
    ("security.inter.broker.protocol", KeyMark::Broker),
    ("self.healing.goals", KeyMark::CruiseControl),
    ("serializer.class", KeyMark::ScalaProducer),
    ("simpleconsumer.pool.size.max", KeyMark::RestProxy),
    ("socket.keepalive.enable", KeyMark::Librdkafka),
    ("socket.nagle.disable", KeyMark::Librdkafka),
    ("socket.request.max.bytes", KeyMark::Broker),
    ("ssl.ca.location", KeyMark::Librdkafka),
    ("ssl.ca.pem", KeyMark::Librdkafka),
    ("ssl.certificate.location", KeyMark::Librdkafka),
    ("ssl.certificate.pem", KeyMark::Librdkafka),
    ("ssl.client.auth", KeyMark::Broker),
    ("ssl.key.location", KeyMark::Librdkafka),
    ("ssl.key.pem", KeyMark::Librdkafka),
    ("state.cleanup.delay.ms", KeyMark::Streams),
    ("state.dir", KeyMark::Streams),
    ("statestore.cache.max.bytes", KeyMark::Streams),
    ("statistics.interval.ms", KeyMark::Librdkafka),
    ("super.users", KeyMark::Broker),
    ("task.shutdown.graceful.timeout.ms", KeyMark::ConnectWorker),
    ("task.timeout.ms", KeyMark::Streams),
    ("tasks.max", KeyMark::Connector),
    ("topic.creation.enable", KeyMark::ConnectWorker),
    ("topic.metadata.refresh.interval.ms", KeyMark::LibrdkafkaOrScalaProducer),
    ("topology.optimization", KeyMark::Streams),
    ("transaction.max.timeout.ms", KeyMark::Broker),
    ("unclean.leader.election.enable", KeyMark::BrokerLike),
    ("value.converter", KeyMark::ConnectWorker),
    ("value.serde", KeyMark::FormerStreams),
    ("zk.connect", KeyMark::Zookeeper),
    ("zookeeper.connect", KeyMark::Zookeeper),
    ("zookeeper.connection.timeout.ms", KeyMark::Broker),
    ("zookeeper.session.timeout.ms", KeyMark::ScalaConsumer),
    ("zookeeper.sync.time.ms", KeyMark::ScalaConsumer),
];

/// Key prefixes and their marks. The rest of the key can be anything.
pub(super) const PREFIXES: [(&str, KeyMark); 36] = [
    ("camel.component.kafka.", KeyMark::Camel),
    ("config.storage.", KeyMark::ConnectWorker),
    ("confluent.controlcenter.", KeyMark::ControlCenter),
    ("controller.listener.names", KeyMark::Broker),
    ("controller.quorum.", KeyMark::Broker),
    ("debezium.sink.", KeyMark::DebeziumServer),
    ("debezium.source.", KeyMark::DebeziumServer),
    ("group.coordinator.", KeyMark::Broker),
    ("group.initial.rebalance.", KeyMark::Broker),
    ("group.max.session.", KeyMark::Broker),
    ("group.min.session.", KeyMark::Broker),
    ("kafka-streams.", KeyMark::Quarkus),
    ("kafka.rest.", KeyMark::RestProxy),
    ("kafkastore.", KeyMark::SchemaRegistry),
    ("ksql.", KeyMark::KsqlDb),
    ("listener.name.", KeyMark::Broker),
    ("log.cleaner.", KeyMark::BrokerLike),
    ("log.flush.", KeyMark::BrokerLike),
    ("log.retention.", KeyMark::BrokerLike),
    ("log.roll.", KeyMark::BrokerLike),
    ("mp.messaging.", KeyMark::Quarkus),
    ("offset.storage.", KeyMark::ConnectWorker),
    ("offsets.topic.", KeyMark::Broker),
    ("quarkus.kafka-streams.", KeyMark::Quarkus),
    ("quarkus.kafka.", KeyMark::Quarkus),
    ("replica.fetch.", KeyMark::Broker),
    ("replica.lag.", KeyMark::Broker),
    ("replica.socket.", KeyMark::Broker),
    ("spring.cloud.stream.kafka.", KeyMark::Spring),
    ("spring.kafka.", KeyMark::Spring),
    ("status.storage.", KeyMark::ConnectWorker),
    ("transaction.abort.timed.out.", KeyMark::Broker),
    ("transaction.remove.expired.", KeyMark::Broker),
    ("transaction.state.log.", KeyMark::Broker),
    ("transactional.id.expiration.", KeyMark::Broker),
    ("unclean.leader.", KeyMark::BrokerLike),
];

/// Key prefixes whose mark applies only if a client key follows.
pub(super) const CLIENT_KEY_PREFIXES: [(&str, KeyMark); 8] = [
    ("admin.", KeyMark::ForAdmin),
    ("consumer.", KeyMark::ForConsumer),
    ("global.consumer.", KeyMark::Streams),
    ("kafka.", KeyMark::KafkaPrefix),
    ("main.consumer.", KeyMark::Streams),
    ("producer.", KeyMark::ForProducer),
    ("properties.", KeyMark::Flink),
    ("restore.consumer.", KeyMark::Streams),
];

/// A prefilter that rules out most names missing from a table, using their length and first letter.
pub(super) struct Filter([u32; 64]);

impl Filter {
    /// The filter for [`NAMES`].
    pub(super) const NAMES: Self = Self([0; 64]).with_table(&NAMES, usize::MAX);
    /// The filter for the first segments of [`PREFIXES`] and [`CLIENT_KEY_PREFIXES`].
    pub(super) const PREFIXES: Self =
        Self([0; 64]).with_table(&PREFIXES, 1).with_table(&CLIENT_KEY_PREFIXES, 1);

    /// Adds the names in `table`, setting one bit for each combination of length and first letter. Only the
    /// first `parts` dot-separated segments of a name count.
    const fn with_table(mut self, table: &[(&str, KeyMark)], parts: usize) -> Self {
        let mut row = 0;
        while row < table.len() {
            let name = table[row].0.as_bytes();
            let mut length = 0;
            let mut dots = 0;
            while length < name.len() {
                dots += (name[length] == b'.') as usize;
                if dots == parts {
                    break;
                }
                length += 1;
            }
            self.0[length] |= 1 << (name[0] & 31);
            row += 1;
        }
        self
    }

    /// Whether the table may contain `name`. There are no false negatives.
    pub(super) fn may_contain(&self, name: &str) -> bool {
        let letter = name.bytes().next().map_or(0, |first| first & 31);
        self.0.get(name.len()).is_some_and(|letters| letters >> letter & 1 == 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::KeyId;

    #[test]
    fn names_are_sorted_and_are_not_client_keys() {
        assert!(NAMES.is_sorted_by(|(a, _), (b, _)| a < b));
        assert!(
            NAMES.iter().all(|(name, _)| KeyId::named(name).is_none() && Filter::NAMES.may_contain(name))
        );
        for (prefix, _) in PREFIXES.iter().chain(&CLIENT_KEY_PREFIXES) {
            assert!(prefix.split('.').next().is_some_and(|first| Filter::PREFIXES.may_contain(first)));
        }
    }
}
