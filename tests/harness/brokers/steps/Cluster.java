package ackward.brokers;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;

/** The brokers of `steps`, and what an operator does with them. Every topic has one partition. */
final class Cluster implements AutoCloseable {
    private static final String RELEASE = "4.4.0";
    private static final String SASL = "SASL_PLAINTEXT";
    private static final String PLAIN_LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final Broker broker;
    private final Observer observer;
    private final List<Broker> added = new ArrayList<>();

    private Cluster(Broker broker) {
        this.broker = broker;
        observer = new Observer(broker);
    }

    /** One broker. ACLs restrict only the user `app`, who logs in on a listener of its own. */
    static Cluster withAcls() throws Exception {
        Map<String, String> settings = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS",
            "sasl.enabled.mechanisms", "PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN_LOGIN + "user_app=\"example\";");
        return new Cluster(Broker.start(RELEASE, settings, List.of(SASL)));
    }

    /** One broker that leaves the replication of the transaction log at Kafka's defaults. */
    static Cluster withDefaultTransactionLog() throws Exception {
        Map<String, String> settings = new HashMap<>();
        settings.put("transaction.state.log.replication.factor", null);
        settings.put("transaction.state.log.min.isr", null);
        return new Cluster(Broker.start(RELEASE, settings));
    }

    void growToThreeBrokers() throws Exception {
        while (added.size() < 2) {
            added.add(broker.addNode(added.size() + 2));
        }
        Wait.until("three brokers run", () -> Observer.await(observer.admin.describeCluster().nodes()).size() == 3);
    }

    /** Loads a file, and replaces only its address. */
    Properties load(String file) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(file));

        settings.replace("bootstrap.servers", broker.address);
        settings.replace("spring.kafka.bootstrap-servers", broker.address);
        return settings;
    }

    /** Loads a file of Streams, and adds a state directory of that name. */
    Properties loadWithState(String file, String directory) throws IOException {
        Properties settings = load(file);
        settings.put("state.dir", broker.folder.resolve("state").resolve(directory).toString());
        return settings;
    }

    /** Adds the address and credentials of the user `app`. */
    void logIn(Properties settings) {
        settings.put("bootstrap.servers", broker.listeners.get(SASL));
        settings.put("security.protocol", SASL);
        settings.put("sasl.mechanism", "PLAIN");
        settings.put("sasl.jaas.config", PLAIN_LOGIN + "username=\"app\" password=\"example\";");
    }

    /** Gives the user `app` an ACL for the names with this prefix, and waits until the broker applies it. */
    void allow(AclOperation operation, ResourceType type, String prefix) throws Exception {
        ResourcePattern names = new ResourcePattern(type, prefix, PatternType.PREFIXED);
        AclBinding acl = new AclBinding(names, new AccessControlEntry("User:app", "*", operation, AclPermissionType.ALLOW));
        Observer.await(observer.admin.createAcls(List.of(acl)).all());

        Wait.until("the broker has " + acl, () -> !Observer.await(observer.admin.describeAcls(acl.toFilter()).values()).isEmpty());
    }

    String createTopic(String name) {
        observer.topic(name, 1);
        return name;
    }

    boolean hasTransactionLog() {
        return Observer.await(observer.admin.listTopics(new ListTopicsOptions().listInternal(true)).names()).contains("__transaction_state");
    }

    /** A producer of the harness, for the applications' input. */
    KafkaProducer<String, String> producer(Map<String, String> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", broker.address);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes these values under one key. */
    void write(String topic, String... values) throws Exception {
        try (var producer = producer(Map.of())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, "key", value)).get();
            }
        }
    }

    /** The committed values of a topic, once its transactions have ended. */
    List<String> read(String topic) throws Exception {
        Wait.until(topic + " has no open transaction", () -> observer.lastOffsets(topic, 1, IsolationLevel.READ_COMMITTED)
            .equals(observer.lastOffsets(topic, 1, IsolationLevel.READ_UNCOMMITTED)));
        return List.copyOf(observer.read(topic, 0, 0, "read_committed").values());
    }

    /** Whether a topic has any record, committed or not. */
    boolean hasRecords(String topic) {
        return observer.lastOffsets(topic, 1, IsolationLevel.READ_UNCOMMITTED).get(0) > 0;
    }

    void copyOffsets(String oldGroup, String newGroup) {
        var offsets = Observer.await(observer.admin.listConsumerGroupOffsets(oldGroup).partitionsToOffsetAndMetadata());
        Observer.await(observer.admin.alterConsumerGroupOffsets(newGroup, offsets).all());
    }

    /** Removes the members of a group, and keeps its offsets. */
    void removeMembers(String group) {
        var description = Observer.await(observer.admin.describeConsumerGroups(List.of(group)).all()).get(group);
        if (!description.members().isEmpty()) {
            Observer.await(observer.admin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions()).all());
        }
    }

    @Override
    public void close() {
        observer.close();
        added.forEach(Broker::close);
        broker.close();
    }
}
