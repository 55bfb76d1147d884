package ackward.brokers;

import ackward.brokers.StepCase.Variant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The cases that restart a consumer: does it then process each record once? */
final class ReaderCases {
    private static final String CONSUMER = """
        bootstrap.servers=kafka:9092
        key.deserializer=org.apache.kafka.common.serialization.StringDeserializer
        value.deserializer=org.apache.kafka.common.serialization.StringDeserializer
        """;
    private static final String SPRING = """
        spring.kafka.bootstrap-servers=kafka:9092
        spring.kafka.consumer.group-id=shipping
        spring.kafka.consumer.auto-offset-reset=earliest
        """;
    private static final Map<List<String>, Outcome> OUTCOMES = Map.of(
        List.of("before", "during", "after"), Outcome.READS_ONCE,
        List.of("before", "before", "during", "after"), Outcome.REPEATS,
        List.of("before", "after"), Outcome.SKIPS);

    private ReaderCases() {}

    static StepCase autoCommit(Cluster cluster) {
        String common = CONSUMER + "group.id=orders\nauto.offset.reset=earliest\n";
        String before = common + "auto.commit.enable=false\n";
        String after = common + "enable.auto.commit=false\n";

        return new StepCase("auto-commit", "consumer.properties", before, after, List.of(
            new Variant("before", Outcome.READS_ONCE, id -> restart(cluster, id, PollLoop.NEVER_COMMITS, before)),
            new Variant("edit-alone", Outcome.REPEATS, id -> restart(cluster, id, PollLoop.NEVER_COMMITS, after)),
            new Variant("edit-and-step", Outcome.READS_ONCE, id -> restart(cluster, id, PollLoop.COMMITS, after))));
    }

    static StepCase ackMode(Cluster cluster) {
        String before = SPRING + "spring.kafka.consumer.ack-mode=manual\n";
        String after = SPRING + "spring.kafka.listener.ack-mode=manual\n";

        return new StepCase("ack-mode", "application.properties", before, after, List.of(
            new Variant("before", Outcome.READS_ONCE, id -> restart(cluster, id, SpringListener.NEVER_ACKNOWLEDGES, before)),
            new Variant("edit-alone", Outcome.REPEATS, id -> restart(cluster, id, SpringListener.NEVER_ACKNOWLEDGES, after)),
            new Variant("edit-and-step", Outcome.READS_ONCE, id -> restart(cluster, id, SpringListener.ACKNOWLEDGES, after))));
    }

    static StepCase groupId(Cluster cluster) {
        String before = CONSUMER + "group.id=\"billing\"\n";
        String after = CONSUMER + "group.id=billing\n";
        Runnable copyOffsets = () -> cluster.copyOffsets("\"billing\"", "billing");

        return new StepCase("group-id", "consumer.properties", before, after, List.of(
            new Variant("before", Outcome.READS_ONCE, id -> restart(cluster, id, PollLoop.COMMITS, before)),
            new Variant("edit-alone", Outcome.SKIPS, id -> deploy(cluster, id, PollLoop.COMMITS, before, () -> {}, after)),
            new Variant("edit-and-step", Outcome.READS_ONCE, id -> deploy(cluster, id, PollLoop.COMMITS, before, copyOffsets, after))));
    }

    private static Outcome restart(Cluster cluster, String id, Reader.Code code, String file) throws Exception {
        return deploy(cluster, id, code, file, () -> {}, file);
    }

    /** Writes one record before the application stops, one while it is down, and one after it has started again. */
    private static Outcome deploy(Cluster cluster, String id, Reader.Code code, String oldFile, Runnable step, String newFile) throws Exception {
        String topic = cluster.createTopic(id);
        List<String> processed = new CopyOnWriteArrayList<>();
        try (Reader reader = code.start(cluster.load(oldFile), topic, processed::add)) {
            feed(cluster, topic, reader, "before", processed);
        }

        cluster.write(topic, "during");
        step.run();

        try (Reader reader = code.start(cluster.load(newFile), topic, processed::add)) {
            feed(cluster, topic, reader, "after", processed);
        }
        return Outcome.of(processed, OUTCOMES);
    }

    private static void feed(Cluster cluster, String topic, Reader reader, String value, List<String> processed) throws Exception {
        Wait.until("the application is ready", reader::isReady);
        cluster.write(topic, value);
        Wait.until("the application has processed `" + value + "`", () -> processed.contains(value));
    }
}
