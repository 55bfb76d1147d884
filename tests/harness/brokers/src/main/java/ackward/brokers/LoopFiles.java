package ackward.brokers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The files of an application by name, before and after ackward has fixed them. */
record LoopFiles(Map<String, String> before, Map<String, String> after) {
    private static final String EARLIEST = "auto.offset.reset=earliest\n";
    private static final String CONSUMER = """
        bootstrap.servers=localhost:9092
        key.deserializer=org.apache.kafka.common.serialization.StringDeserializer
        value.deserializer=org.apache.kafka.common.serialization.StringDeserializer
        group.id=orders
        isolation.level=read_committed
        enable.auto.commit=true
        """;
    private static final String PRODUCER = """
        bootstrap.servers=localhost:9092
        key.serializer=org.apache.kafka.common.serialization.StringSerializer
        value.serializer=org.apache.kafka.common.serialization.StringSerializer
        acks=1
        max.in.flight.requests.per.connection=10
        """;
    private static final String TRANSACTIONAL_PRODUCER = PRODUCER + "enable.idempotence=true\ntransactional.id=orders\n";

    static final Map<String, String> TRANSACTIONAL = pair(TRANSACTIONAL_PRODUCER, CONSUMER + EARLIEST);
    static final Map<String, String> WITHOUT_EARLIEST = pair(TRANSACTIONAL_PRODUCER, CONSUMER);
    static final Map<String, String> PLAIN = pair(PRODUCER, CONSUMER + EARLIEST);
    static final Map<String, String> SPRING = Map.of("application.properties", """
        spring.kafka.bootstrap-servers=localhost:9092
        spring.kafka.consumer.group-id=orders
        spring.kafka.consumer.auto-offset-reset=earliest
        spring.kafka.consumer.isolation-level=read_committed
        spring.kafka.consumer.enable-auto-commit=true
        """);

    /** The transaction outlasts a stop that ends the consumer's session, so only the group can refuse its commit. */
    static Map<String, String> withProtocol(String protocol) {
        return pair(TRANSACTIONAL_PRODUCER + "transaction.timeout.ms=450000\n", CONSUMER + EARLIEST + "group.protocol=" + protocol + "\n");
    }

    /** Runs ackward, which must leave no error or warning. */
    static LoopFiles fix(Map<String, String> before, String client) throws IOException, InterruptedException {
        // Below tests/, ackward would take the files for test data and leave them unchanged.
        Path directory = Files.createTempDirectory("ackward-loops-");
        write(before, directory);
        List<String> command = new ArrayList<>(
            List.of(System.getProperty("ackward.binary"), "--isolated", "--client", client, "--fix", "--unsafe-fixes"));
        command.addAll(before.keySet());

        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Trial.require(process.waitFor() == 0, "ackward to fix every mistake, but it said:\n" + output);

        Map<String, String> after = new TreeMap<>();
        for (String name : before.keySet()) {
            after.put(name, Files.readString(directory.resolve(name)));
            Files.delete(directory.resolve(name));
        }
        Files.delete(directory);

        Trial.require(!after.equals(before), "ackward to edit the files, but it said:\n" + output);
        return new LoopFiles(new TreeMap<>(before), after);
    }

    static void write(Map<String, String> files, Path directory) throws IOException {
        Files.createDirectories(directory);
        for (var file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    private static Map<String, String> pair(String producer, String consumer) {
        return Map.of("producer.properties", producer, "consumer.properties", consumer);
    }
}
