package ackward.brokers;

import ackward.brokers.StepCase.Variant;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;

/** A producer gets a transactional id: do its records still arrive? */
final class TransactionalIdCase {
    private static final String PRODUCER = """
        bootstrap.servers=kafka:9092
        key.serializer=org.apache.kafka.common.serialization.StringSerializer
        value.serializer=org.apache.kafka.common.serialization.StringSerializer
        """;
    private static final String BEFORE = PRODUCER + "transaction.id=payments-1\n";
    private static final String AFTER = PRODUCER + "transactional.id=payments-1\n";
    private static final String SECOND_INSTANCE = PRODUCER + "transactional.id=payments-2\n";

    private TransactionalIdCase() {}

    static StepCase on(Cluster cluster) {
        return new StepCase("transactional-id", "producer.properties", BEFORE, AFTER, List.of(
            new Variant("before", Outcome.DELIVERS, id -> sendPlainly(cluster, id, BEFORE)),
            new Variant("edit-alone", Outcome.THROWS, id -> sendPlainly(cluster, id, AFTER)),
            new Variant("edit-and-step", Outcome.DELIVERS, id -> sendInTransaction(cluster, id)),
            new Variant("two-instances-one-id", Outcome.FENCED, id -> overlapTwoInstances(cluster, id, AFTER)),
            new Variant("two-instances-own-ids", Outcome.DELIVERS, id -> overlapTwoInstances(cluster, id, SECOND_INSTANCE))));
    }

    private static Outcome sendPlainly(Cluster cluster, String id, String file) throws Exception {
        String topic = cluster.createTopic(id);
        var producer = new KafkaProducer<String, String>(cluster.load(file));
        try {
            producer.send(new ProducerRecord<>(topic, "first")).get();
        } catch (IllegalStateException e) {
            Trial.require(e.getMessage().contains("initTransactions"), "an error about initTransactions, but saw " + e);
            return confirm(Outcome.THROWS, cluster, topic);
        } finally {
            // The refused record stays in the buffer, so a plain close() would wait for the delivery timeout.
            producer.close(Duration.ZERO);
        }
        return confirm(Outcome.DELIVERS, cluster, topic, "first");
    }

    private static Outcome sendInTransaction(Cluster cluster, String id) throws Exception {
        String topic = cluster.createTopic(id);
        try (var producer = new KafkaProducer<String, String>(cluster.load(AFTER))) {
            beginAndSend(producer, topic, "first");
            producer.commitTransaction();
        }
        return confirm(Outcome.DELIVERS, cluster, topic, "first");
    }

    /** A second instance starts and commits while the transaction of the first is open. */
    private static Outcome overlapTwoInstances(Cluster cluster, String id, String secondFile) throws Exception {
        String topic = cluster.createTopic(id);
        try (var first = new KafkaProducer<String, String>(cluster.load(AFTER));
                var second = new KafkaProducer<String, String>(cluster.load(secondFile))) {
            beginAndSend(first, topic, "first");
            beginAndSend(second, topic, "second");
            second.commitTransaction();

            try {
                first.commitTransaction();
            } catch (ProducerFencedException | InvalidProducerEpochException e) {
                return confirm(Outcome.FENCED, cluster, topic, "second");
            }
        }
        return confirm(Outcome.DELIVERS, cluster, topic, "first", "second");
    }

    private static void beginAndSend(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value)).get();
    }

    /** What the producer reports counts only if the log agrees. */
    private static Outcome confirm(Outcome reported, Cluster cluster, String topic, String... committed) throws Exception {
        return Outcome.of(cluster.read(topic), Map.of(List.of(committed), reported));
    }
}
