package ackward.brokers;

import ackward.brokers.StepCase.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;

/** A Streams job gets an isolation level: which of its tables hold an aborted record? */
final class StreamsTablesCase {
    /** The optimization makes a table's topic its changelog, so a restoration meets the aborted record. */
    private static final String BEFORE = Job.COMMON + "application.id=prices\ntopology.optimization=all\n";
    private static final String MAIN_ONLY = BEFORE + "main.consumer.isolation.level=read_committed\n";
    private static final String AFTER = BEFORE + "consumer.isolation.level=read_committed\n";
    private static final Map<List<String>, Outcome> OUTCOMES = Map.of(
        List.of("processed", "global", "restored"), Outcome.ALL_TABLES_HOLD_ABORTED,
        List.of("global", "restored"), Outcome.GLOBAL_AND_RESTORED_HOLD_ABORTED,
        List.of(), Outcome.NO_TABLE_HOLDS_ABORTED);

    private StreamsTablesCase() {}

    static StepCase on(Cluster cluster) {
        return new StepCase("streams-tables", "streams.properties", BEFORE, AFTER, List.of(
            new Variant("before", Outcome.ALL_TABLES_HOLD_ABORTED, id -> fillAndRestore(cluster, id, BEFORE)),
            new Variant("main-consumer-prefix", Outcome.GLOBAL_AND_RESTORED_HOLD_ABORTED, id -> fillAndRestore(cluster, id, MAIN_ONLY)),
            new Variant("edit-alone", Outcome.NO_TABLE_HOLDS_ABORTED, id -> fillAndRestore(cluster, id, AFTER))));
    }

    /** The job fills its tables, and then starts on a new disk. Each table's store has the name of its topic. */
    private static Outcome fillAndRestore(Cluster cluster, String id, String file) throws Exception {
        String table = cluster.createTopic(id + ".table");
        String global = cluster.createTopic(id + ".global");
        abortThenCommit(cluster, id, List.of(table, global));

        List<String> holders = new ArrayList<>();
        try (Job job = new Job(cluster, tables(table, global, new AtomicInteger()), cluster.loadWithState(file, id))) {
            if (holdsAborted(job, table)) {
                holders.add("processed");
            }
            if (holdsAborted(job, global)) {
                holders.add("global");
            }
        }

        AtomicInteger updates = new AtomicInteger();
        try (Job job = new Job(cluster, tables(table, global, updates), cluster.loadWithState(file, id + ".new-disk"))) {
            if (holdsAborted(job, table)) {
                holders.add("restored");
            }
        }
        Trial.require(updates.get() == 0, "the table to be restored, but its input was processed again");
        return Outcome.of(holders, OUTCOMES);
    }

    private static StreamsBuilder tables(String table, String global, AtomicInteger updates) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(table, Materialized.as(table)).toStream().foreach((key, value) -> updates.incrementAndGet());
        builder.globalTable(global, Materialized.as(global));
        return builder;
    }

    private static boolean holdsAborted(Job job, String store) throws Exception {
        // The committed record is the later one, so a store that has it is past the aborted one.
        job.awaitKey(store, "committed");
        return job.holds(store, "aborted");
    }

    private static void abortThenCommit(Cluster cluster, String id, List<String> topics) {
        try (var producer = cluster.producer(Map.of("transactional.id", id))) {
            producer.initTransactions();

            producer.beginTransaction();
            topics.forEach(topic -> producer.send(new ProducerRecord<>(topic, "aborted", "value")));
            // An abort drops the records that have not left the producer.
            producer.flush();
            producer.abortTransaction();

            producer.beginTransaction();
            topics.forEach(topic -> producer.send(new ProducerRecord<>(topic, "committed", "value")));
            producer.commitTransaction();
        }
    }
}
