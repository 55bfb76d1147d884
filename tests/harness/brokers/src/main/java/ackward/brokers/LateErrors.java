package ackward.brokers;

import ackward.brokers.LateErrorCases.Case;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Whether the configurations that ackward calls errors after start-up really fail in ordinary use. */
final class LateErrors {
    static final String QUESTION = "a client with these settings, on the listener of its security protocol: a producer sends a record, "
        + "a consumer subscribes, receives one and commits, and Streams processes one";
    static final String BROKER = "4.4.0";
    private static final List<String> PROTOCOLS = List.of("SASL_PLAINTEXT", "SSL", "SASL_SSL");
    private static final String TOPIC = "records";
    private static final String PASSWORD = "example";
    /** Most trials that fail only wait, so more run at once than there are cores. */
    private static final int PARALLEL_TRIALS = 4;

    private record Trial(Case of, String client, String use) {}

    private LateErrors() {}

    static void run(Rows rows) throws Exception {
        List<Case> cases = LateErrorCases.all(Path.of(System.getProperty("ackward.root")));
        Path keys = createKeyStore();
        ExecutorService pool = Executors.newFixedThreadPool(PARALLEL_TRIALS);
        try (Broker broker = Broker.start(BROKER, brokerSettings(cases, keys), PROTOCOLS)) {
            prepare(broker);
            List<Trial> trials = trialsOf(cases);
            List<Future<String[]>> outcomes = new ArrayList<>();
            for (Trial trial : trials) {
                String name = "trial-" + outcomes.size();
                outcomes.add(pool.submit(() -> runAlone(trial, name, broker, keys)));
            }
            for (int i = 0; i < trials.size(); i++) {
                add(trials.get(i), outcomes.get(i).get(), rows);
            }
        } finally {
            pool.shutdownNow();
            Files.delete(keys);
        }
    }

    private static List<Trial> trialsOf(List<Case> cases) {
        Map<String, List<String>> uses = Map.of(
            "producer", List.of("send"), "consumer", List.of("subscribe"), "streams", List.of("explicit-serdes", "default-serdes"));
        return cases.stream()
            .flatMap(one -> uses.get(one.role()).stream().flatMap(use -> one.clients().stream().map(client -> new Trial(one, client, use))))
            .toList();
    }

    private static void add(Trial trial, String[] outcome, Rows rows) {
        Case of = trial.of();
        if (of.isControl() && !outcome[0].equals("works")) {
            throw new IllegalStateException("a corrected example fails, so no failure proves anything: " + trial + " " + List.of(outcome));
        }
        rows.add("broker", BROKER, "origin", of.origin(), "control", of.isControl(), "role", of.role(), "settings", of.settings(),
            "facts", of.facts(), "use", trial.use(), "client", trial.client(), "outcome", outcome[0],
            "error", outcome.length > 1 ? outcome[1] : null);
    }

    /** Creates a self-signed certificate for the loopback address. The clients use the same file as their trust store. */
    private static Path createKeyStore() throws IOException, InterruptedException {
        Path keys = Path.of(System.getProperty("ackward.work"), "keys-" + ProcessHandle.current().pid() + ".p12");
        Process keytool = new ProcessBuilder("keytool", "-genkeypair", "-keyalg", "EC", "-dname", "CN=broker", "-ext", "san=ip:127.0.0.1",
            "-keystore", keys.toString(), "-storepass", PASSWORD).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes());
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool failed: " + output);
        }
        return keys;
    }

    /** Returns the settings of the listeners, and the broker facts of all cases. */
    private static Map<String, String> brokerSettings(List<Case> cases, Path keys) {
        Map<String, String> settings = new HashMap<>(Map.of("ssl.keystore.location", keys.toString(), "ssl.keystore.password", PASSWORD,
            "ssl.keystore.type", "PKCS12", "sasl.enabled.mechanisms", String.join(",", LateErrorCases.MECHANISMS)));
        for (String listener : List.of("sasl_plaintext", "sasl_ssl")) {
            Map.of("plain", "plain.PlainLoginModule required user_app=\"" + PASSWORD + "\";",
                    "scram-sha-256", "scram.ScramLoginModule required;",
                    "scram-sha-512", "scram.ScramLoginModule required;",
                    "oauthbearer", "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"broker\";")
                .forEach((mechanism, module) -> settings.put("listener.name.%s.%s.sasl.jaas.config".formatted(listener, mechanism),
                    "org.apache.kafka.common.security." + module));
        }
        cases.stream().flatMap(one -> one.facts().lines()).filter(fact -> !fact.startsWith("release=")).forEach(fact -> {
            String[] parts = fact.split("=", 2);
            if (!parts[1].equals(settings.computeIfAbsent(parts[0], key -> parts[1]))) {
                throw new IllegalStateException("the examples need different values of " + parts[0]);
            }
        });
        return settings;
    }

    /** Creates the user and the record, and waits for both coordinators, whose start would count against a trial's time. */
    private static void prepare(Broker broker) throws Exception {
        try (Observer observer = new Observer(broker)) {
            observer.topic(TOPIC, 1);
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                var user = new UserScramCredentialUpsertion("app", new ScramCredentialInfo(mechanism, 4096), PASSWORD);
                Observer.await(observer.admin.alterUserScramCredentials(List.of(user)).all());
            }
            Observer.await(observer.admin.listConsumerGroupOffsets("first").all());
        }
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "transactional.id", "first");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "key", "value"));
            producer.commitTransaction();
        }
    }

    /** Runs a trial in a JVM of its own. Returns its outcome, followed by the kind of error if it failed. */
    private static String[] runAlone(Trial trial, String name, Broker broker, Path keys) throws Exception {
        Path file = broker.folder.resolve(name + ".properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            clientSettings(trial.of(), name, broker, keys).store(writer, null);
        }
        Path log = broker.folder.resolve(name + ".log");
        Process process = new ProcessBuilder("java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.net.preferIPv4Stack=true",
            "-cp", classPath(trial.client()), "OrdinaryUse", trial.use(), file.toString(), TOPIC)
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        process.waitFor(2, TimeUnit.MINUTES);
        process.destroyForcibly();
        String output = Files.readString(log);
        return output.lines().filter(line -> line.startsWith("outcome ")).findFirst()
            .orElseThrow(() -> new IllegalStateException(trial + " has no outcome: " + output)).substring("outcome ".length()).split(" ");
    }

    /** Returns the settings of a case with the broker's address and certificate, and with ids that no other trial has. */
    private static Properties clientSettings(Case of, String name, Broker broker, Path keys) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(of.settings()));
        String protocol = settings.getProperty("security.protocol", "PLAINTEXT");
        settings.put("bootstrap.servers", broker.listeners.get(protocol));
        if (protocol.endsWith("SSL")) {
            settings.putAll(Map.of("ssl.truststore.location", keys.toString(), "ssl.truststore.password", PASSWORD, "ssl.truststore.type", "PKCS12"));
        }
        settings.replace("transactional.id", name);
        switch (of.role()) {
            case "consumer" -> settings.putAll(Map.of("group.id", name, "auto.offset.reset", "earliest"));
            case "streams" -> settings.putAll(Map.of("application.id", name, "state.dir", broker.folder.resolve(name).toString()));
            default -> settings.putIfAbsent("max.block.ms", "25000");
        }
        return settings;
    }

    private static String classPath(String client) throws IOException {
        Path target = Path.of(System.getProperty("ackward.target"));
        List<String> entries = new ArrayList<>(List.of(target.resolve("late-errors").toString()));
        if (LateErrorCases.CLIENTS.contains(client)) {
            entries.add(Files.readString(target.resolve("streams-" + client + ".classpath")).strip());
        } else {
            entries.add(Path.of(System.getProperty("ackward.jars"), "kafka-clients-" + client + ".jar").toString());
            entries.add(org.slf4j.Logger.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        }
        return String.join(File.pathSeparator, entries);
    }
}
