package ackward.brokers;

import ackward.brokers.api.Receiver;
import ackward.brokers.api.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;

/** The single-broker faults of `ackward simulate`. A crashed client is never called again. */
final class Faults {
    static final String QUESTION = "each fault of `ackward simulate`: the records that a read_committed consumer sees, by offset, "
        + "and whether the first producer reported an error";
    static final Map<String, String> TRANSACTIONAL = Map.of("transactional.id", "t");
    private static final List<String> JAVA = List.of("2.8.2", "3.0.0", "3.9.2", "4.4.0");
    private static final List<String> PYTHON = List.of("librdkafka-2.0.2", "librdkafka-2.12.1", "kafka-python-2.0.2",
        "kafka-python-2.2.15", "kafka-python-3.0.13", "aiokafka-0.12.0");
    private static final Map<String, String> IDEMPOTENT = Map.of("enable.idempotence", "true");
    private static final String INPUT = "faults-input";
    private static final String TOPIC = "faults";

    private final Broker broker;
    private final Observer observer;
    private final Trial trial;
    private final long start;
    private boolean failed;

    private Faults(Broker broker, Observer observer, Trial trial) {
        this.broker = broker;
        this.observer = observer;
        this.trial = trial;
        start = end(IsolationLevel.READ_UNCOMMITTED);
    }

    static List<String> clients(String broker) {
        return Release.atLeast(broker, 4, 0) ? List.of("4.4.0") : Stream.concat(JAVA.stream(), PYTHON.stream()).toList();
    }

    /** The configurations whose settings this client has. */
    static List<Map<String, String>> configs(String client) {
        List<Map<String, String>> configs = new ArrayList<>(List.of(Map.of(), Map.of("acks", "1")));
        if (!client.startsWith("aiokafka")) {
            configs.addAll(List.of(Map.of("retries", "0"), Map.of("acks", "1", "retries", "3", "max.in.flight.requests.per.connection", "1")));
        }
        configs.addAll(client.equals("kafka-python-2.0.2") ? List.of(Map.of("retries", "3")) : List.of(IDEMPOTENT, TRANSACTIONAL));
        return configs;
    }

    static void run(Broker broker, Rows rows) throws Exception {
        try (Observer observer = new Observer(broker); Trial setup = new Trial("3.9.2", Map.of())) {
            observer.topic(TOPIC, 1);
            observer.topic(INPUT, 1);
            Trial.await(Trial.send(setup.producer(broker.address, Map.of()), INPUT, 0, "A"));
            for (String client : clients(broker.release)) {
                for (Map<String, String> config : configs(client)) {
                    for (String fault : faults(config)) {
                        for (Map<String, String> consumer : consumers(fault)) {
                            try (Trial trial = new Trial(client, config)) {
                                new Faults(broker, observer, trial).record(fault, consumer, rows);
                            }
                        }
                    }
                }
            }
        }
    }

    private static List<String> faults(Map<String, String> config) {
        List<String> faults = new ArrayList<>(List.of("lost-ack", "reorder"));
        if (config.isEmpty() || config.equals(TRANSACTIONAL)) {
            faults.addAll(List.of("restart", "partial-write", "zombie", "txn-timeout", "consumer-crash/before-output", "consumer-crash/after-output"));
        }
        if (config.equals(TRANSACTIONAL)) {
            faults.addAll(List.of("restart/after-commit", "consumer-crash/offsets-outside-transaction"));
        }
        return faults;
    }

    private static List<Map<String, String>> consumers(String fault) {
        return fault.startsWith("consumer-crash") ? List.of(Map.of(), Map.of("enable.auto.commit", "false")) : List.of(Map.of());
    }

    private void record(String fault, Map<String, String> consumer, Rows rows) {
        // A client that breaks outside the injected fault is recorded too: the replay must account for it.
        String broken = Trial.failure(() -> inject(fault, consumer));
        Trial.require(Transactions.until(90_000, this::isStable), "no open transaction");
        Map<Long, String> visible = new TreeMap<>();
        observer.read(TOPIC, 0, start, "read_committed").forEach((offset, value) -> visible.put(offset - start, value.substring(0, 1)));
        rows.add("broker", broker.release, "client", trial.client, "fault", fault, "config", Line.sorted(trial.config), "consumer", consumer,
            "visible", visible, "failed", failed, "broken", broken);
    }

    private void inject(String fault, Map<String, String> consumer) throws Exception {
        switch (fault) {
            case "lost-ack" -> sendThroughProxy(Proxy.Harm.LOSE_ANSWER, List.of("A"));
            case "reorder" -> sendThroughProxy(Proxy.Harm.REJECT_RECORD, List.of("A", "B", "C"));
            case "restart" -> {
                write();
                trial.commit(write());
            }
            case "restart/after-commit" -> {
                trial.commit(write());
                trial.commit(write());
            }
            case "partial-write" -> {
                write();
                trial.begin(broker.address, Map.of());
            }
            case "zombie" -> {
                Sender zombie = write();
                trial.commit(write());
                failed = Trial.failure(() -> trial.commit(zombie)) != null;
            }
            case "txn-timeout" -> abandon();
            default -> crashLoop(fault, consumer);
        }
    }

    /** Starts a producer and writes record A without committing it. */
    private Sender write() throws Exception {
        Sender sender = trial.begin(broker.address, Map.of());
        Trial.await(Trial.send(sender, TOPIC, 0, "A"));
        return sender;
    }

    private void sendThroughProxy(Proxy.Harm harm, List<String> records) throws Exception {
        Sender sender = trial.begin(broker.throughProxy, Map.of("batch.size", "1", "linger.ms", "0"));
        if (records.size() > 1) {
            Trial.await(Trial.send(sender, TOPIC, 0, "W"));
        }
        broker.proxy.arm(harm, "A".repeat(600).getBytes());
        List<Future<Long>> futures = new ArrayList<>();
        for (String record : records) {
            futures.add(Trial.send(sender, TOPIC, 0, record.repeat(600)));
            Transactions.until(30_000, broker.proxy::delivered);
        }
        futures.forEach(future -> failed |= Trial.failure(() -> Trial.await(future)) != null);
        Trial.require(broker.proxy.disarm() == 1, "one injected fault");
        trial.commit(sender);
    }

    private void abandon() throws Exception {
        try (Trial other = new Trial("3.9.2", Map.of())) {
            Sender bystander = other.producer(broker.address, Map.of());
            Trial.await(Trial.send(bystander, Broker.READY, 0, "W"));
            Sender sender = trial.begin(broker.address, trial.transactional ? Map.of("transaction.timeout.ms", "4000") : Map.of());
            Trial.await(Trial.send(sender, TOPIC, 0, "A"));
            Trial.await(Trial.send(bystander, TOPIC, 0, "B"));
            Trial.require(isStable() != trial.transactional, "readers to be blocked only by a transaction");
        }
    }

    private void crashLoop(String fault, Map<String, String> config) throws Exception {
        boolean beforeOutput = fault.endsWith("before-output");
        Map<String, String> settings = new TreeMap<>(config);
        settings.put("auto.commit.interval.ms", beforeOutput ? "100" : "600000");
        Receiver consumer = trial.consumer(broker.address, settings);
        consumer.assign(INPUT, -1);
        Trial.require(Transactions.until(60_000, consumer::poll), "the input record");
        if (beforeOutput) {
            if (trial.transactional) {
                write();
            }
            Transactions.until(config.isEmpty() ? 10_000 : 500, () -> consumer.poll() || isInputCommitted());
        } else {
            Sender sender = write();
            if (trial.transactional && fault.endsWith("after-output")) {
                sender.sendOffsets(trial.id, INPUT, 1);
            }
            trial.commit(sender);
        }
        Sender replacement = trial.begin(broker.address, Map.of());
        if (!isInputCommitted()) {
            Trial.await(Trial.send(replacement, TOPIC, 0, "A"));
            trial.commit(replacement);
        }
    }

    private boolean isInputCommitted() {
        var offsets = Observer.await(observer.admin.listConsumerGroupOffsets(trial.id).partitionsToOffsetAndMetadata());
        return offsets.values().stream().anyMatch(offset -> offset != null && offset.offset() > 0);
    }

    private boolean isStable() {
        return end(IsolationLevel.READ_COMMITTED) == end(IsolationLevel.READ_UNCOMMITTED);
    }

    private long end(IsolationLevel isolation) {
        return observer.lastOffsets(TOPIC, 1, isolation).get(0);
    }
}
