package ackward.brokers;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.AppInfoParser;

/** Moves a consumer to a new group, and copies its offsets either while it runs or after it has stopped. */
final class OffsetCopy {
    private final Broker broker;
    private final Observer observer;
    private final LoopInput input;
    private final List<String> processed = new ArrayList<>();

    private OffsetCopy(Broker broker, Observer observer, String name) {
        this.broker = broker;
        this.observer = observer;
        input = new LoopInput(broker, observer, name);
    }

    /** Returns the line of the recording. */
    static JsonObject run(Broker broker, Observer observer) {
        JsonArray trials = new JsonArray();
        for (boolean stopsFirst : List.of(true, false)) {
            String name = stopsFirst ? "copy-after-stop" : "copy-while-running";
            String expected = stopsFirst ? LoopOutcome.ONCE : LoopOutcome.REPEATS;
            LoopOutcome outcome = new OffsetCopy(broker, observer, name).move(stopsFirst);
            Trial.require(outcome.word().equals(expected), expected + " in " + name + ", but saw " + outcome);

            JsonObject trial = new JsonObject();
            trial.addProperty("fault", name);
            outcome.addTo(trial);
            trials.add(trial);
        }

        JsonObject line = new JsonObject();
        line.addProperty("case", "copy-offsets");
        line.addProperty("client", AppInfoParser.getVersion());
        line.add("trials", trials);
        return line;
    }

    private LoopOutcome move(boolean stopsFirst) {
        String oldGroup = input.topic + "-old";
        String newGroup = input.topic + "-new";
        try (var consumer = join(oldGroup)) {
            processNewBatch(consumer);
            if (!stopsFirst) {
                copy(oldGroup, newGroup);
            }
            processNewBatch(consumer);
        }
        if (stopsFirst) {
            copy(oldGroup, newGroup);
        }

        try (var consumer = join(newGroup)) {
            processNewBatch(consumer);
        }
        return LoopOutcome.of(input.count(), processed);
    }

    private KafkaConsumer<String, String> join(String group) {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "group.id", group,
            "enable.auto.commit", "false", "auto.offset.reset", "earliest");
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(input.topic));
        return consumer;
    }

    private void processNewBatch(KafkaConsumer<String, String> consumer) {
        input.writeBatch();
        boolean isAtEnd = Transactions.until(180_000, () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(record -> processed.add(record.value()));
            return consumer.assignment().stream().mapToLong(consumer::position).sum() == input.count();
        });

        Trial.require(isAtEnd, "the consumer to read all of " + input.topic);
        consumer.commitSync();
    }

    private void copy(String oldGroup, String newGroup) {
        var offsets = Observer.await(observer.admin.listConsumerGroupOffsets(oldGroup).partitionsToOffsetAndMetadata());
        Observer.await(observer.admin.alterConsumerGroupOffsets(newGroup, offsets).all());
    }
}
