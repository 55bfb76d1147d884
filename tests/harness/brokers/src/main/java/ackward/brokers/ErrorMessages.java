package ackward.brokers;

import ackward.brokers.api.Receiver;
import ackward.brokers.api.Sender;
import java.util.List;
import java.util.Map;

/** Provokes run-time errors and records their text, which `ackward explain` must recognize. */
final class ErrorMessages {
    static final String QUESTION = "the error that the application gets for each cause; null if it gets none";
    private static final String TOPIC = "errors";
    private static final String LARGE = "x".repeat(2_000_000);
    private static final Map<String, String> NONE = Map.of();

    private interface Provocation {
        void run(Trial trial) throws Exception;
    }

    private final Broker broker;
    private final String client;
    private final boolean java;
    private final Rows rows;

    private ErrorMessages(Broker broker, String client, Rows rows) {
        this.broker = broker;
        this.client = client;
        this.rows = rows;
        java = !PythonClient.runs(client);
    }

    static void run(Broker broker, Rows rows) {
        try (Observer observer = new Observer(broker)) {
            observer.topic(TOPIC, 1);
        }
        for (String client : Release.atLeast(broker.release, 4, 0) ? List.of("4.4.0") : List.of("2.4.1", "3.9.2", "librdkafka-2.12.1")) {
            ErrorMessages errors = new ErrorMessages(broker, client, rows);
            errors.transactions();
            errors.delivery();
            errors.groups();
        }
    }

    private void transactions() {
        Map<String, String> config = Faults.TRANSACTIONAL;
        for (String call : List.of("send", "commit")) {
            record("second-instance/" + call, config, trial -> {
                Sender first = write(trial, NONE, "A");
                trial.begin(broker.address, NONE);
                resume(first, call);
            });
            record("transaction-expired/" + call, config, trial -> {
                Sender sender = write(trial, Map.of("transaction.timeout.ms", "3000"), "A");
                Duplicates.pause(5_000);
                resume(sender, call);
            });
        }
        record("timeout-above-maximum", config, trial -> write(trial, Map.of("transaction.timeout.ms", "3600000"), "A"));
        record("no-transactional-id", NONE, trial -> trial.producer(broker.address, NONE).initTransactions());
        record("call-order/no-init", config, trial -> trial.producer(broker.address, NONE).begin());
        record("call-order/begin-twice", config, trial -> trial.begin(broker.address, NONE).begin());
        record("call-order/no-begin", config, trial -> {
            Sender sender = trial.producer(broker.address, NONE);
            sender.initTransactions();
            resume(sender, "send");
        });
    }

    private void delivery() {
        String limit = java ? "max.request.size" : "message.max.bytes";
        record("above-client-limit", NONE, trial -> write(trial, NONE, LARGE));
        record("above-broker-limit", Map.of(limit, "5000000"), trial -> write(trial, NONE, LARGE));
        record("above-buffer", Map.of(limit, "5000000", java ? "buffer.memory" : "queue.buffering.max.kbytes", "1000"), trial -> write(trial, NONE, LARGE));
        record("missing-topic", Map.of(java ? "max.block.ms" : "topic.metadata.propagation.max.ms", "1000"),
            trial -> Trial.await(Trial.send(trial.producer(broker.address, NONE), "missing", 0, "A")));
        record("no-response", Map.of("request.timeout.ms", "2000", "delivery.timeout.ms", "3000"), trial -> {
            Sender sender = trial.producer(broker.throughProxy, NONE);
            resume(sender, "send");
            broker.proxy.mute(true);
            try {
                resume(sender, "send");
            } finally {
                broker.proxy.mute(false);
            }
        });
    }

    private void groups() {
        record("no-offset", NONE, trial -> join(trial, Map.of("auto.offset.reset", java ? "none" : "error")));
        record("offset-out-of-range", NONE, trial -> {
            Receiver consumer = trial.consumer(broker.address, Map.of("auto.offset.reset", java ? "none" : "error"));
            consumer.assign(TOPIC, 1_000_000);
            Transactions.until(20_000, consumer::poll);
        });
        record("session-timeout", NONE, trial -> join(trial, Map.of("session.timeout.ms", "4000")));
        record("slow-processing", NONE, trial -> {
            Receiver consumer = join(trial, Map.of("session.timeout.ms", "6000", "max.poll.interval.ms", "6000", "enable.auto.commit", "false"));
            Duplicates.pause(8_000);
            if (!java) {
                Transactions.until(3_000, () -> !consumer.poll());
            }
            consumer.commitOffsets();
        });
        record("different-assignors", NONE, trial -> {
            String key = "partition.assignment.strategy";
            join(trial, Map.of(key, java ? "org.apache.kafka.clients.consumer.RangeAssignor" : "range"));
            join(trial, Map.of(key, java ? "org.apache.kafka.clients.consumer.RoundRobinAssignor" : "roundrobin"));
        });
        record("same-instance-id", NONE, trial -> {
            Map<String, String> settings = Map.of("group.instance.id", "one", "enable.auto.commit", "false");
            Receiver first = join(trial, settings);
            join(trial, settings);
            first.commitOffsets();
        });
    }

    private Sender write(Trial trial, Map<String, String> settings, String value) throws Exception {
        Sender sender = trial.begin(broker.address, settings);
        Trial.await(Trial.send(sender, TOPIC, 0, value));
        return sender;
    }

    private void resume(Sender sender, String call) throws Exception {
        if (call.equals("send")) {
            var sent = Trial.send(sender, TOPIC, 0, "B");
            // A fenced librdkafka producer reports the error from the commit, not in a delivery report.
            if (java || Transactions.until(8_000, sent::isDone)) {
                Trial.await(sent);
                return;
            }
        }
        sender.commit();
    }

    private Receiver join(Trial trial, Map<String, String> settings) {
        Receiver consumer = trial.consumer(broker.address, settings);
        consumer.subscribe(TOPIC);
        Transactions.until(20_000, consumer::poll);
        return consumer;
    }

    private void record(String cause, Map<String, String> config, Provocation provocation) {
        try (Trial trial = new Trial(client, config)) {
            rows.add("broker", broker.release, "client", client, "cause", cause, "error", Trial.failure(() -> provocation.run(trial)));
        }
    }
}
