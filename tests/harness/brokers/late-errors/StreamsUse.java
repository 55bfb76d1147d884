import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;

/** A Streams application for {@link OrdinaryUse}. It is a class of its own, because old clients run without Streams. */
final class StreamsUse {
    private StreamsUse() {}

    /** Constructs the application. The result starts it, and returns when it has processed a record. */
    static Callable<?> create(Properties settings, String topic, boolean namesSerdes) {
        settings.putIfAbsent("default.key.serde", Serdes.StringSerde.class.getName());
        settings.putIfAbsent("default.value.serde", Serdes.StringSerde.class.getName());
        CompletableFuture<Object> processed = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> input = namesSerdes ? builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String())) : builder.stream(topic);
        input.foreach((key, value) -> processed.complete(value));
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(error -> {
            processed.completeExceptionally(error);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        return () -> {
            streams.start();
            return processed.get();
        };
    }
}
