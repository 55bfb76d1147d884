package ackward.brokers;

import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/** A running Streams application. Closing it is an orderly shutdown. */
final class Job implements AutoCloseable {
    /** The lines that all files of Streams share. */
    static final String COMMON = """
        bootstrap.servers=kafka:9092
        default.key.serde=org.apache.kafka.common.serialization.Serdes$StringSerde
        default.value.serde=org.apache.kafka.common.serialization.Serdes$StringSerde
        """;

    private final Cluster cluster;
    private final String group;
    private final KafkaStreams streams;
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private volatile boolean hasInitTimedOut;
    private volatile boolean isRetryingInit;

    Job(Cluster cluster, StreamsBuilder builder, Properties settings) {
        this.cluster = cluster;
        group = settings.getProperty("application.id");
        streams = new KafkaStreams(builder.build(settings), settings, new WatchedClients());

        streams.setUncaughtExceptionHandler(thrown -> {
            error.compareAndSet(null, thrown);
            // The same response as without a handler.
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    /** Waits for a condition that needs the job to stay alive. */
    void await(String what, Callable<Boolean> condition) throws Exception {
        Wait.until(what, () -> hasDied() || condition.call());
        if (hasDied()) {
            throw new IllegalStateException("the job died", error.get());
        }
    }

    boolean hasDied() {
        return streams.state() == KafkaStreams.State.ERROR;
    }

    boolean hasDiedOf(Class<? extends Throwable> kind) {
        Throwable cause = error.get();
        while (cause != null && !kind.isInstance(cause)) {
            cause = cause.getCause();
        }
        return hasDied() && cause != null;
    }

    /** Whether the job has survived a timeout of initTransactions(), and called it again. */
    boolean isRetryingInit() {
        return isRetryingInit;
    }

    boolean holds(String store, String key) {
        return streams.store(StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.keyValueStore())).get(key) != null;
    }

    void awaitKey(String store, String key) throws Exception {
        await(store + " holds `" + key + "`", () -> {
            try {
                return holds(store, key);
            } catch (InvalidStateStoreException notYet) {
                return false;
            }
        });
    }

    @Override
    public void close() {
        Trial.require(streams.close(Wait.LIMIT), "the job to stop");

        // Streams does not leave its group, so the next start would wait for the session to expire.
        cluster.removeMembers(group);
    }

    /** Notes a timeout of initTransactions(), which Streams only logs before it tries again. */
    private final class WatchedClients extends DefaultKafkaClientSupplier {
        @Override
        public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
            return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public void initTransactions() {
                    isRetryingInit = hasInitTimedOut;
                    try {
                        super.initTransactions();
                    } catch (TimeoutException e) {
                        hasInitTimedOut = true;
                        throw e;
                    }
                }
            };
        }
    }
}
