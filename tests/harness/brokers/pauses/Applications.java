import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.transaction.KafkaTransactionManager;

/**
 * The applications that {@code Pauses} interrupts, all in one process.
 *
 * <p>Arguments: the broker's address, the output topic, `first` or `second` for the member, and a file with one
 * application a line. A first member holds its first transaction open: it prints `open ID`, waits for the line `send`,
 * prints `sent ID`, waits for the line `go`, and prints `ended ID commits` or `ended ID fails EXCEPTION`.
 */
public final class Applications {
    private static final CompletableFuture<Void> SEND = new CompletableFuture<>();
    private static final CompletableFuture<Void> GO = new CompletableFuture<>();
    private static String address;
    private static String output;
    private static String member;

    private final Map<String, String> trial = new HashMap<>();
    private final String id;
    private final AtomicBoolean held = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicReference<Throwable> firstError = new AtomicReference<>();

    private Applications(String line) {
        for (String field : line.split(" ")) {
            String[] pair = field.split("=", 2);
            trial.put(pair[0], pair[1]);
        }
        id = trial.get("id");
    }

    public static void main(String[] arguments) throws Exception {
        Logger.getLogger("").setLevel(Level.OFF);
        address = arguments[0];
        output = arguments[1];
        member = arguments[2];
        Path file = Path.of(arguments[3]);
        try (Admin admin = Admin.create(common())) {
            for (String line : Files.readAllLines(file)) {
                Applications application = new Applications(line);
                new Thread(() -> application.start(admin, file.resolveSibling(member + "-" + application.id))).start();
            }
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in));
            for (String command; (command = commands.readLine()) != null;) {
                (command.equals("send") ? SEND : GO).complete(null);
            }
            Runtime.getRuntime().halt(0);
        }
    }

    private void start(Admin admin, Path state) {
        try {
            if (trial.get("group_protocol").equals("consumer")) {
                // With this protocol the session timeout is a setting of the group, on the broker.
                ConfigEntry session = new ConfigEntry("consumer.session.timeout.ms", trial.get("session_timeout_ms"));
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, id),
                    List.of(new AlterConfigOp(session, AlterConfigOp.OpType.SET)))).all().get();
            }
            switch (trial.get("client")) {
                case "plain" -> plain();
                case "loop" -> loop();
                case "spring" -> spring();
                default -> streams(state);
            }
        } catch (Exception e) {
            e.printStackTrace();
        }
    }

    /** The work inside a transaction. Only the first attempt of the first member writes, and is interrupted. */
    private void work(Consumer<byte[]> send) {
        if (!member.equals("first") || held.getAndSet(true)) {
            return;
        }
        send.accept(id.getBytes());
        System.out.println("open " + id);
        SEND.join();
        if (trial.get("record_pending").equals("true")) {
            send.accept((id + "-pending").getBytes());
        }
        System.out.println("sent " + id);
        GO.join();
        long end = System.nanoTime() + Duration.ofMillis(Long.parseLong(trial.get("commit_after_ms"))).toNanos();
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private void plain() {
        Watched producer = new Watched(transactional());
        producer.initTransactions();
        transaction(producer, () -> {});
    }

    private void loop() {
        Watched producer = new Watched(transactional());
        producer.initTransactions();
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(consumer(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(trial.get("input")));
        while (true) {
            var records = consumer.poll(Duration.ofSeconds(1));
            if (!records.isEmpty()) {
                transaction(producer, () -> producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata()));
            }
        }
    }

    private void transaction(Watched producer, Runnable sendOffsets) {
        producer.beginTransaction();
        try {
            work(value -> producer.send(new ProducerRecord<>(output, value)));
            sendOffsets.run();
            producer.commitTransaction();
        } catch (KafkaException e) {
            producer.abortTransaction();
        }
    }

    private void spring() {
        var producers = new DefaultKafkaProducerFactory<byte[], byte[]>(producer()) {
            @Override
            protected Producer<byte[], byte[]> createRawProducer(Map<String, Object> config) {
                return new Watched(config);
            }
        };
        producers.setTransactionIdPrefix(id + "-" + member + "-");
        var template = new KafkaTemplate<>(producers);
        var properties = new ContainerProperties(trial.get("input"));
        properties.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        properties.setMessageListener((MessageListener<byte[], byte[]>) record -> work(value -> template.send(output, value)));
        var consumers = new DefaultKafkaConsumerFactory<>(consumer(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        new KafkaMessageListenerContainer<>(consumers, properties).start();
    }

    private void streams(Path state) {
        Map<String, Object> config = producer();
        config.putAll(membership());
        config.putAll(Map.of("application.id", id, "processing.guarantee", "exactly_once_v2", "state.dir", state.toString(), "poll.ms", "500",
            "default.key.serde", Serdes.ByteArraySerde.class, "default.value.serde", Serdes.ByteArraySerde.class));
        // Streams applies its own default, which Watched compares with the row.
        config.remove("delivery.timeout.ms", String.valueOf(Integer.MAX_VALUE));
        Topology topology = new Topology().addSource("in", trial.get("input"))
            .addProcessor("work", () -> new ContextualProcessor<byte[], byte[], byte[], byte[]>() {
                @Override
                public void process(Record<byte[], byte[]> record) {
                    work(value -> context().forward(record.withValue(value)));
                }
            }, "in")
            .addSink("out", output, "work");
        new KafkaStreams(topology, new StreamsConfig(config), new DefaultKafkaClientSupplier() {
            @Override
            public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
                return new Watched(config);
            }
        }).start();
    }

    private static Map<String, Object> common() {
        return new HashMap<>(Map.of("bootstrap.servers", address, "metric.reporters", ""));
    }

    private Map<String, Object> producer() {
        Map<String, Object> config = common();
        config.putAll(Map.of("transaction.timeout.ms", trial.get("transaction_timeout_ms"), "delivery.timeout.ms", trial.get("delivery_timeout_ms"),
            "linger.ms", trial.get("linger_ms")));
        // The delivery timeout must cover the linger and one request.
        config.put(trial.get("client").equals("streams") ? "producer.request.timeout.ms" : "request.timeout.ms", "4000");
        return config;
    }

    private Map<String, Object> transactional() {
        Map<String, Object> config = producer();
        config.put("transactional.id", id + "-" + member);
        return config;
    }

    private Map<String, Object> consumer() {
        Map<String, Object> config = common();
        config.putAll(membership());
        config.putAll(Map.of("group.id", id, "group.protocol", trial.get("group_protocol"), "enable.auto.commit", "false",
            "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        return config;
    }

    private Map<String, Object> membership() {
        Map<String, Object> config = new HashMap<>();
        if (trial.get("group_protocol").equals("classic")) {
            config.putAll(Map.of("session.timeout.ms", trial.get("session_timeout_ms"), "heartbeat.interval.ms", "1000"));
        }
        if (trial.get("static_member").equals("true")) {
            config.put("group.instance.id", id + "-" + member);
        }
        return config;
    }

    /** Reports how the held transaction ends, and its first error, which Spring and Streams do not pass on. */
    private final class Watched extends KafkaProducer<byte[], byte[]> {
        Watched(Map<String, Object> config) {
            super(config, new ByteArraySerializer(), new ByteArraySerializer());
            if (!String.valueOf(config.get("delivery.timeout.ms")).equals(trial.get("delivery_timeout_ms"))) {
                throw new IllegalStateException("delivery.timeout.ms is " + config.get("delivery.timeout.ms") + " in " + trial);
            }
        }

        @Override
        public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            return super.send(record, (metadata, error) -> {
                firstError.compareAndSet(null, error);
                if (callback != null) {
                    callback.onCompletion(metadata, error);
                }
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
        }

        @Override
        public void abortTransaction() {
            end(false);
            super.abortTransaction();
        }

        @Override
        public void close() {
            end(false);
            super.close();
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
                firstError.compareAndSet(null, e);
                throw e;
            }
        }

        private void end(boolean committed) {
            if (held.get() && !ended.getAndSet(true)) {
                Throwable error = firstError.get();
                while (error != null && error.getCause() != null) {
                    error = error.getCause();
                }
                System.out.println("ended " + id + (committed ? " commits" : " fails " + (error == null ? "none" : error.getClass().getSimpleName())));
            }
        }
    }
}
