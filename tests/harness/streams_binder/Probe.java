import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringReader;
import java.util.*;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.KStream;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;
import org.springframework.beans.BeansException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.config.StreamsBuilderFactoryBeanConfigurer;
import org.springframework.util.ReflectionUtils;

/** Prints what the binder on the class path gives the clients of Kafka Streams, for seeded random settings. It creates no client. */
@EnableAutoConfiguration
public class Probe {
    static final String BINDER = "spring.cloud.stream.kafka.streams.binder.";
    static final String BINDING = "spring.cloud.stream.kafka.streams.bindings.take-in-0.consumer.";
    static final String BASE = """
            spring.application.name=orders
            spring.cloud.stream.kafka.streams.binder.brokers=127.0.0.1:9
            spring.cloud.stream.kafka.streams.binder.application-id=orders
            spring.cloud.stream.bindings.take-in-0.destination=jobs
            spring.cloud.stream.bindings.take-out-0.destination=done
            """;

    // A place or value that is listed twice is picked twice as often.
    static final List<String> COMMON_PLACES = List.of(
            BINDER + "configuration.", BINDER + "configuration.", BINDER + "configuration.",
            BINDER + "functions.take.configuration.", BINDING + "configuration.",
            "spring.kafka.properties.", "spring.kafka.streams.properties.");
    static final List<Key> KEYS = List.of(
            new Key("processing.guarantee", 75, "exactly_once_v2", "exactly_once_v2", "exactly_once_v2", "exactly_once_v2", "at_least_once"),
            new Key("transaction.timeout.ms", 80, "5000", "15000", "30000", "45000", "120000"),
            new Key("commit.interval.ms", 50, "1000", "8000", "15000", "20000", "40000"),
            new Key("isolation.level", 20, "read_committed", "read_uncommitted"),
            new Key("max.poll.interval.ms", 25, "60000", "200000", "600000"),
            new Key("request.timeout.ms", 25, "10000", "20000", "70000"),
            new Key("acks", 20, "all", "all", "1", "0"),
            new Key("retries", 20, "0", "3", "10", "100"),
            new Key("linger.ms", 25, "1", "20", "500"),
            new Key("delivery.timeout.ms", 25, "25000", "90000", "300000"));
    static final Set<String> BOOT_PROPERTIES = Set.of("producer.acks", "producer.retries", "consumer.isolation-level");

    record Key(String name, int percentOfCases, String... values) {}

    static class Configured extends RuntimeException {
        final Properties properties;

        Configured(Properties properties) {
            this.properties = properties;
        }
    }

    @Bean
    public Function<KStream<String, String>, KStream<String, String>> take() {
        return in -> in;
    }

    /** Ends the start-up once the binder has merged the settings, before it looks for a broker. */
    @Bean
    public StreamsBuilderFactoryBeanConfigurer stopWhenConfigured() {
        return factory -> {
            throw new Configured(factory.getStreamsConfiguration());
        };
    }

    public static void main(String[] args) throws IOException {
        var random = new Random(args[0].hashCode());
        var cases = new LinkedHashSet<String>();
        while (cases.size() < Integer.parseInt(args[1])) {
            String settings = settings(random);
            if (!settings.isEmpty()) cases.add(BASE + settings);
        }
        var json = new ObjectMapper();
        for (String text : cases) System.out.println(json.writeValueAsString(outcome(args[0], text)));
    }

    /** Returns lines for up to five keys, each in one to three places. */
    static String settings(Random random) {
        var text = new StringBuilder();
        for (Key key : KEYS.stream().filter(each -> random.nextInt(100) < each.percentOfCases()).limit(5).toList()) {
            var names = names(key.name(), random.nextInt(10) == 0);
            var values = new ArrayList<>(List.of(key.values()));
            Collections.shuffle(names, random);
            Collections.shuffle(values, random);
            var chosen = names.stream().distinct().limit(1 + random.nextInt(3)).toList();
            for (int i = 0; i < chosen.size(); i++) text.append(chosen.get(i) + "=" + values.get(i % values.size()) + "\n");
        }
        return text.toString();
    }

    /** Returns the properties that can hold a key; if `misplaced`, also those of a client that has no such key. */
    static List<String> names(String key, boolean misplaced) {
        var names = new ArrayList<String>();
        for (String place : COMMON_PLACES) names.add(place + key);
        if (misplaced || ProducerConfig.configNames().contains(key)) names.addAll(clientNames("producer", key));
        if (misplaced || ConsumerConfig.configNames().contains(key)) {
            names.addAll(clientNames("consumer", key));
            names.add(BINDER + "configuration.main.consumer." + key);
        }
        return names;
    }

    static List<String> clientNames(String role, String key) {
        var names = new ArrayList<String>();
        for (String place : List.of(BINDER + "configuration.", BINDER + "functions.take.configuration.",
                BINDING + "configuration.", "spring.kafka.streams.properties.")) {
            names.add(place + role + "." + key);
        }
        names.add(BINDER + role + "-properties." + key);
        names.add("spring.kafka." + role + ".properties." + key);
        String dashed = role + "." + key.replace('.', '-');
        if (BOOT_PROPERTIES.contains(dashed)) names.add("spring.kafka." + dashed);
        return names;
    }

    static Map<String, Object> outcome(String binder, String text) throws IOException {
        Properties given = streamsProperties(text);
        var line = new LinkedHashMap<String, Object>();
        line.put("boot", SpringBootVersion.getVersion());
        line.put("binder", binder);
        line.put("client", AppInfoParser.getVersion());
        line.put("properties", text);
        line.put("starts", false);
        line.put("error", null);
        line.put("producer", Map.of());
        line.put("consumer", Map.of());
        try {
            var streams = new StreamsConfig(given);
            line.putAll(Map.of("starts", true, "producer", producer(streams), "consumer", consumer(streams)));
        } catch (ConfigException | IllegalArgumentException refusal) {
            line.put("error", refusal.getClass().getSimpleName() + ": " + refusal.getMessage());
        }
        return line;
    }

    static Properties streamsProperties(String text) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(text));
        var application = new SpringApplicationBuilder(Probe.class).properties(properties);
        try (var context = application.run("--logging.level.root=off", "--spring.main.banner-mode=off")) {
            throw new IllegalStateException("The binder did not configure the function");
        } catch (BeansException failure) {
            if (failure.getRootCause() instanceof Configured configured) return configured.properties;
            throw failure;
        }
    }

    static Map<String, String> producer(StreamsConfig streams) {
        var settings = streams.getProducerConfigs("orders");
        settings.put("key.serializer", ByteArraySerializer.class);
        settings.put("value.serializer", ByteArraySerializer.class);
        var config = new ProducerConfig(settings);
        var values = new HashMap<String, Object>(config.values());
        // The producer's constructor checks the delivery timeout; ProducerConfig does not.
        var check = ReflectionUtils.findMethod(KafkaProducer.class, "configureDeliveryTimeout", ProducerConfig.class, Logger.class);
        check.setAccessible(true);
        values.put("delivery.timeout.ms", ReflectionUtils.invokeMethod(check, null, config, NOPLogger.NOP_LOGGER));
        return recorded(values);
    }

    static Map<String, String> consumer(StreamsConfig streams) {
        var settings = streams.getMainConsumerConfigs("orders", "orders", 1);
        settings.put("key.deserializer", ByteArrayDeserializer.class);
        settings.put("value.deserializer", ByteArrayDeserializer.class);
        return recorded(new ConsumerConfig(settings).values());
    }

    static Map<String, String> recorded(Map<String, ?> values) {
        var recorded = new TreeMap<String, String>();
        for (Key key : KEYS) {
            if (values.containsKey(key.name())) recorded.put(key.name(), values.get(key.name()).toString());
        }
        return recorded;
    }
}
