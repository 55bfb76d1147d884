package ackward.brokers;

import ackward.brokers.StepCase.Variant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueStore;

/** A Streams job that counts records gets another id: which totals does it write? */
final class ApplicationIdCase {
    private static final String BEFORE = Job.COMMON + "application.id=totals\n";
    private static final String AFTER = Job.COMMON + "application.id=order-totals\n";
    private static final Map<List<String>, Outcome> OUTCOMES = Map.of(
        List.of("1", "2", "3"), Outcome.CONTINUES,
        List.of("1", "2", "1", "2", "3"), Outcome.STARTS_OVER,
        List.of("1", "2", "1"), Outcome.WRONG_TOTALS);

    private ApplicationIdCase() {}

    static StepCase on(Cluster cluster) {
        Runnable copyOffsets = () -> cluster.copyOffsets("totals", "order-totals");

        return new StepCase("application-id", "streams.properties", BEFORE, AFTER, List.of(
            new Variant("before", Outcome.CONTINUES, id -> deploy(cluster, id, () -> {}, BEFORE)),
            new Variant("edit-alone", Outcome.STARTS_OVER, id -> deploy(cluster, id, () -> {}, AFTER)),
            new Variant("edit-and-copied-offsets", Outcome.WRONG_TOTALS, id -> deploy(cluster, id, copyOffsets, AFTER))));
    }

    /** The job counts two records, and a third arrives while it is down. Its state directory stays. */
    private static Outcome deploy(Cluster cluster, String id, Runnable step, String newFile) throws Exception {
        String input = cluster.createTopic(id + ".in");
        String output = cluster.createTopic(id + ".out");
        cluster.write(input, "first", "second");
        countUpTo("second", cluster, id, BEFORE);

        cluster.write(input, "third");
        step.run();

        countUpTo("third", cluster, id, newFile);
        return Outcome.of(cluster.read(output), OUTCOMES);
    }

    private static void countUpTo(String last, Cluster cluster, String id, String file) throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        // Without the cache every total is written, so the output does not depend on when the job commits.
        var store = Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as(id).withCachingDisabled();
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(id + ".in").peek((key, value) -> seen.add(value))
            .groupByKey().count(store)
            .toStream().mapValues(total -> total.toString()).to(id + ".out");

        try (Job job = new Job(cluster, builder, cluster.loadWithState(file, id))) {
            job.await("the job has read `" + last + "`", () -> seen.contains(last));
        }
    }
}
