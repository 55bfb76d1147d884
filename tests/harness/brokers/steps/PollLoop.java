package ackward.brokers;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** A plain consumer that subscribes and polls. */
final class PollLoop implements Reader {
    static final Code NEVER_COMMITS = (settings, topic, process) -> new PollLoop(settings, topic, process, false);
    static final Code COMMITS = (settings, topic, process) -> new PollLoop(settings, topic, process, true);

    private final FutureTask<Void> loop;
    private volatile boolean hasPosition;
    private volatile boolean isStopping;

    private PollLoop(Properties settings, String topic, Consumer<String> process, boolean commits) {
        loop = new FutureTask<>(() -> poll(settings, topic, process, commits), null);
        new Thread(loop).start();
    }

    private void poll(Properties settings, String topic, Consumer<String> process, boolean commits) {
        try (var consumer = new KafkaConsumer<String, String>(settings)) {
            consumer.subscribe(List.of(topic));
            while (!isStopping) {
                var records = consumer.poll(Duration.ofMillis(200));
                records.forEach(record -> process.accept(record.value()));
                if (commits && !records.isEmpty()) {
                    consumer.commitSync();
                }

                // A new group starts at the end of the log, so an assignment alone does not make it ready.
                consumer.assignment().forEach(consumer::position);
                hasPosition = !consumer.assignment().isEmpty();
            }
        }
    }

    @Override
    public boolean isReady() {
        return hasPosition;
    }

    @Override
    public void close() throws Exception {
        isStopping = true;
        loop.get(Wait.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
