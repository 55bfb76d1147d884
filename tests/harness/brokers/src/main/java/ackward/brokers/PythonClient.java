package ackward.brokers;

import ackward.brokers.api.Receiver;
import ackward.brokers.api.Sender;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A librdkafka, kafka-python or aiokafka client in its own process (src/python/client.py). */
final class PythonClient implements Sender, Receiver {
    /** An error that the Python client raised. */
    static final class Failure extends RuntimeException {
        Failure(String message) {
            super(message);
        }
    }

    private final Process process;
    private final PrintWriter requests;
    private final List<CompletableFuture<Long>> replies = new CopyOnWriteArrayList<>();

    /** Whether the release has a family prefix, as librdkafka-2.12.1 does. */
    static boolean runs(String release) {
        return release.contains("-");
    }

    PythonClient(String release, String role, String address, Map<String, ?> settings) {
        String script = System.getProperty("ackward.root") + "/tests/harness/brokers/src/python/client.py";
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("ackward.python"), script, release.substring(0, release.lastIndexOf('-')));
        builder.environment().put("PYTHONPATH", System.getProperty("ackward.target") + "/" + release);
        try {
            process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        requests = new PrintWriter(process.outputWriter(), true);
        Thread reader = new Thread(this::readReplies, release);
        reader.setDaemon(true);
        reader.start();
        Map<String, Object> config = new TreeMap<>(settings);
        config.put("bootstrap.servers", address);
        try {
            call("create", role, config);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public void initTransactions() {
        call("transaction", "init_transactions");
    }

    @Override
    public void begin() {
        call("transaction", "begin_transaction");
    }

    @Override
    public void commit() {
        call("transaction", "commit_transaction");
    }

    @Override
    public void abort() {
        call("transaction", "abort_transaction");
    }

    @Override
    public Future<Long> send(String topic, int partition, byte[] value) {
        return request("send", topic, partition, new String(value, StandardCharsets.UTF_8));
    }

    @Override
    public void sendOffsets(String group, String topic, long offset) {
        call("send_offsets", group, topic, offset);
    }

    @Override
    public void assign(String topic, long offset) {
        call("assign", topic, offset);
    }

    @Override
    public void subscribe(String topic) {
        call("subscribe", topic);
    }

    @Override
    public boolean poll() {
        return call("poll") > 0;
    }

    @Override
    public void commitOffsets() {
        call("commit");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private long call(Object... words) {
        return request(words).orTimeout(90, TimeUnit.SECONDS).join();
    }

    private synchronized CompletableFuture<Long> request(Object... words) {
        List<Object> request = new ArrayList<>(List.of(words));
        request.add(0, replies.size());
        CompletableFuture<Long> reply = new CompletableFuture<>();
        replies.add(reply);
        requests.println(new Gson().toJson(request));
        return reply;
    }

    private void readReplies() {
        try {
            process.inputReader().lines().forEach(line -> {
                JsonArray reply = JsonParser.parseString(line).getAsJsonArray();
                CompletableFuture<Long> future = replies.get(reply.get(0).getAsInt());
                if (reply.get(2).isJsonNull()) {
                    future.complete(reply.get(1).getAsLong());
                } else {
                    future.completeExceptionally(new Failure(reply.get(2).getAsString()));
                }
            });
        } catch (UncheckedIOException e) {
            // The process was killed.
        }
    }
}
