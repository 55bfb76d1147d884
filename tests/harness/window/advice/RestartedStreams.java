import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * Closes and replaces one Streams application for each argument, which names the directory of its settings. Prints a JSON
 * array: the milliseconds from the start of each replacement until it processes a waiting record.
 */
public final class RestartedStreams {
    public static void main(String[] names) {
        try {
            var threads = Executors.newCachedThreadPool();
            var restarts = Arrays.stream(names).map(name -> threads.submit(() -> restart(name))).toList();
            var waits = new ArrayList<Long>();
            for (var restart : restarts) waits.add(restart.get());
            System.out.println(waits);
            Runtime.getRuntime().halt(0);
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static long restart(String name) throws Exception {
        Observer.createTopic(name);
        runUntilProcessed(name, "before");
        return runUntilProcessed(name, "after");
    }

    private static long runUntilProcessed(String name, String value) throws Exception {
        try (var producer = Observer.producer()) {
            producer.send(new ProducerRecord<>(name, value)).get();
        }
        var processedAt = new CompletableFuture<Long>();
        var builder = new StreamsBuilder();
        builder.stream(name, Consumed.with(Serdes.String(), Serdes.String())).foreach((key, seen) -> {
            if (seen.equals(value)) processedAt.complete(System.nanoTime());
        });
        try (var streams = new KafkaStreams(builder.build(), settings(name))) {
            long startedAt = System.nanoTime();
            streams.start();
            return TimeUnit.NANOSECONDS.toMillis(processedAt.get(300, TimeUnit.SECONDS) - startedAt);
        }
    }

    private static Properties settings(String name) throws IOException {
        var settings = new Properties();
        try (var reader = Files.newBufferedReader(Path.of(name, "streams.properties"))) {
            settings.load(reader);
        }
        settings.putAll(Map.of("bootstrap.servers", Observer.BROKER, "application.id", name,
                "state.dir", Path.of(name, "state").toString()));
        return settings;
    }
}
