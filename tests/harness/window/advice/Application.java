import java.io.IOException;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;

/**
 * A plain producer, a loop or a Streams application that holds one transaction open until the pause has begun. The first
 * two end at their first exception; Streams recovers as it sees fit.
 */
final class Application implements Runnable {
    /** The record of the held transaction. It is written only once, so that a second attempt cannot pass for the first. */
    static final String HELD = "held";
    /** What a second attempt writes instead. */
    private static final String REPEATED = "repeated";

    /** Names its directory of properties files, its output topic, its group and its transactions. */
    final String name;
    final BlockingQueue<String> plainInput = new LinkedBlockingQueue<>();
    final CompletableFuture<Void> started = new CompletableFuture<>();
    final CompletableFuture<Void> opened = new CompletableFuture<>();
    final CompletableFuture<Long> pausedAt = new CompletableFuture<>();
    final CompletableFuture<Ending> ended = new CompletableFuture<>();

    private final String type, workload, address, input;
    private final long pause;
    private final AtomicBoolean held = new AtomicBoolean();
    private final AtomicReference<Throwable> firstError = new AtomicReference<>();

    record Ending(boolean confirmed, Throwable error, long time) {}

    /** The argument is NAME,TYPE,WORKLOAD,PAUSE_MS,ADDRESS. */
    Application(String argument, String input) {
        String[] fields = argument.split(",");
        name = fields[0];
        type = fields[1];
        workload = fields[2];
        pause = Long.parseLong(fields[3]);
        address = fields[4];
        this.input = input;
    }

    @Override
    public void run() {
        try {
            if (type.equals("streams")) streams();
            else produce();
        } catch (Exception e) {
            // Before the pause, this fails the run. Afterwards, Watched has noted the outcome.
            started.completeExceptionally(e);
            opened.completeExceptionally(e);
        }
    }

    /** The outcome as JSON, given the records that a read_committed consumer sees. */
    String report(Set<String> visible) {
        Ending ending = ended.join();
        Throwable error = ending.error();
        while (error != null && error.getCause() != null) error = error.getCause();
        return "{\"committed\": %s, \"confirmed\": %s, \"repeated\": %s, \"error\": %s, \"ended_after_ms\": %s}".formatted(
                visible.contains(HELD), ending.confirmed(), visible.contains(REPEATED),
                error == null ? null : '"' + error.getClass().getSimpleName() + '"', ending.time() - pausedAt.join());
    }

    private void produce() throws IOException, InterruptedException {
        var producer = new Watched<String>(settings("producer", "transactional.id"), null);
        try {
            producer.initTransactions();
            if (type.equals("loop")) loop(producer);
            else while (!ended.isDone()) transact(producer, plainInput.take(), () -> {});
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void loop(Producer<String, String> producer) throws IOException {
        // Never closed: in an outage, that would delay the end of the producer.
        var consumer = new KafkaConsumer<String, String>(settings("consumer", "group.id"));
        consumer.subscribe(List.of(input));
        while (!ended.isDone()) {
            var records = consumer.poll(Duration.ofSeconds(1));
            for (var record : records) {
                transact(producer, record.value(), () -> producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata()));
            }
        }
    }

    private void transact(Producer<String, String> producer, String value, Runnable sendOffsets) {
        producer.beginTransaction();
        work(value, output -> producer.send(new ProducerRecord<>(name, output)));
        sendOffsets.run();
        producer.commitTransaction();
    }

    private void streams() throws IOException {
        var settings = settings("streams", "application.id");
        settings.put("state.dir", Path.of(name, "state").toString());
        var topology = new Topology().addSource("in", new StringDeserializer(), new StringDeserializer(), input)
                .addProcessor("work", () -> new ContextualProcessor<String, String, String, String>() {
                    @Override
                    public void process(Record<String, String> record) {
                        work(record.value(), output -> context().forward(record.withValue(output)));
                    }
                }, "in")
                .addSink("out", name, new StringSerializer(), new StringSerializer(), "work");
        new KafkaStreams(topology, new StreamsConfig(settings), new DefaultKafkaClientSupplier() {
            @Override
            public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
                return new Watched<>(config, new ByteArraySerializer());
            }
        }).start();
    }

    private void work(String value, Consumer<String> send) {
        if (!value.equals(HELD) || held.getAndSet(true)) {
            send.accept(value.equals(HELD) ? REPEATED : value);
            return;
        }
        send.accept(HELD);
        long halfway = pausedAt.join() + pause / 2;
        if (workload.contains("send")) send.accept("pending");
        while (workload.contains("wait") && System.currentTimeMillis() < halfway) LockSupport.parkUntil(halfway);
    }

    /** The settings of a file, with this application's address and id. */
    private Map<String, Object> settings(String file, String idKey) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(Path.of(name, file + ".properties"))) {
            properties.load(reader);
        }
        var settings = new HashMap<String, Object>();
        properties.forEach((key, value) -> settings.put((String) key, value));
        settings.putAll(Map.of("bootstrap.servers", address, idKey, name));
        return settings;
    }

    /** Notes how the held transaction ends, and its first error, which Streams does not pass on. */
    private final class Watched<T> extends KafkaProducer<T, T> {
        Watched(Map<String, Object> settings, Serializer<T> serializer) {
            super(settings, serializer, serializer);
        }

        @Override
        public Future<RecordMetadata> send(ProducerRecord<T, T> record, Callback callback) {
            return super.send(record, (metadata, error) -> {
                if (error != null) note(error);
                else if (held.get()) opened.complete(null);
                if (callback != null) callback.onCompletion(metadata, error);
            });
        }

        @Override
        public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
            watch(() -> super.sendOffsetsToTransaction(offsets, group));
        }

        @Override
        public void commitTransaction() {
            watch(super::commitTransaction);
            end(true);
            started.complete(null);
        }

        @Override
        public void abortTransaction() {
            end(false);
            super.abortTransaction();
        }

        @Override
        public void close(Duration timeout) {
            end(false);
            super.close(timeout);
        }

        private void watch(Runnable call) {
            try {
                call.run();
            } catch (RuntimeException e) {
                note(e);
                throw e;
            }
        }

        private void note(Exception error) {
            if (!held.get()) return;
            firstError.compareAndSet(null, error);
            opened.completeExceptionally(error);
        }

        private void end(boolean confirmed) {
            if (held.get()) ended.complete(new Ending(confirmed, firstError.get(), System.currentTimeMillis()));
        }
    }
}
