package ackward.brokers;

import ackward.brokers.api.Receiver;
import ackward.brokers.api.Sender;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The clients of one run. They share a unique transactional id and group id, and are closed together. */
final class Trial implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();

    final String id = "trial-" + COUNT.incrementAndGet();
    final String client;
    final Map<String, String> config;
    final boolean transactional;
    private final List<Runnable> cleanup = new ArrayList<>();

    Trial(String client, Map<String, String> config) {
        this.client = client;
        this.config = config;
        transactional = config.containsKey("transactional.id");
    }

    Sender producer(String address, Map<String, String> extra) {
        Map<String, String> settings = new HashMap<>(config);
        settings.putAll(extra);
        settings.replace("transactional.id", id);
        Sender sender = Clients.sender(client, address, settings);
        cleanup.add(() -> Clients.close(sender));
        return sender;
    }

    /** Creates a producer and, if it is transactional, begins a transaction. */
    Sender begin(String address, Map<String, String> extra) {
        Sender sender = producer(address, extra);
        if (transactional) {
            sender.initTransactions();
            sender.begin();
        }
        return sender;
    }

    void commit(Sender sender) {
        if (transactional) {
            sender.commit();
        }
    }

    Receiver consumer(String address, Map<String, String> extra) {
        Map<String, String> settings = new HashMap<>(Map.of("group.id", id, "auto.offset.reset", "earliest"));
        settings.putAll(extra);
        Receiver receiver = Clients.receiver(client, address, settings);
        cleanup.add(() -> Observer.outcome(receiver::close));
        return receiver;
    }

    static Future<Long> send(Sender sender, String topic, int partition, String value) {
        return sender.send(topic, partition, value.getBytes(StandardCharsets.UTF_8));
    }

    static void await(Future<Long> future) throws Exception {
        future.get(120, TimeUnit.SECONDS);
    }

    static void require(boolean condition, String expected) {
        if (!condition) {
            throw new IllegalStateException("expected " + expected);
        }
    }

    /** The exception chain that a step throws, as a stack trace without frames; null if it succeeds. */
    static String failure(Observer.Step step) {
        try {
            step.run();
            return null;
        } catch (Exception thrown) {
            List<String> chain = new ArrayList<>();
            for (Throwable e = thrown; e != null; e = e.getCause()) {
                if (!(e instanceof ExecutionException || e instanceof CompletionException)) {
                    chain.add(e instanceof PythonClient.Failure ? e.getMessage() : e.toString());
                }
            }
            return String.join("\nCaused by: ", chain).replaceAll("trial-\\d+", "trial");
        }
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
    }
}
