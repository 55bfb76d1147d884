package ackward.brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlTable;

/** The configurations that {@link LateErrors} runs: examples of rules, logins, and old clients. */
final class LateErrorCases {
    /** A configuration with its origin, which is a rule or a group of cases. A control must work. */
    record Case(String origin, boolean isControl, String role, String settings, String facts, List<String> clients) {}

    static final List<String> CLIENTS = List.of("3.9.1", "4.4.0");
    private static final List<String> OLD_CLIENTS = List.of("0.10.2.2", "0.11.0.3", "1.1.1", "2.0.1", "2.1.0");
    private static final List<String> ROLES = List.of("producer", "consumer", "streams");
    /** The warnings that were errors until they worked here. Their rows keep them from becoming errors again. */
    private static final List<String> FORMER_ERRORS = List.of("security-protocol-missing");
    private static final String CREDENTIALS = "username=\"app\" password=\"example\"";
    private static final Map<String, String> MODULES = new TreeMap<>(Map.of(
        "plain.PlainLoginModule", CREDENTIALS,
        "scram.ScramLoginModule", CREDENTIALS,
        "oauthbearer.OAuthBearerLoginModule", "unsecuredLoginStringClaim_sub=\"app\""));
    static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER");

    private LateErrorCases() {}

    static List<Case> all(Path root) throws IOException {
        List<String> unrecorded = Files.readAllLines(root.resolve("fixtures/brokers/late-errors-unrecorded.tsv")).stream()
            .map(line -> line.split("\t")[0]).toList();
        List<Case> cases = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root.resolve("rules"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".toml")).sorted().toList()) {
                String id = file.getFileName().toString().replace(".toml", "");
                TomlTable rule = Toml.parse(file);
                boolean isError = "error".equals(rule.get("severity")) || "error".equals(rule.get("severest")) || FORMER_ERRORS.contains(id);
                if (isError && "fails-later".equals(rule.get("outcome")) && !unrecorded.contains(id)) {
                    cases.addAll(examples(id, rule.getArrayOrEmpty("bad")));
                }
            }
        }
        MODULES.forEach((module, options) -> MECHANISMS.forEach(mechanism -> cases.add(new Case("login", false, "producer", """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=%s
            sasl.jaas.config=org.apache.kafka.common.security.%s required %s;
            """.formatted(mechanism, module, options), "", CLIENTS))));
        String release = "release=" + LateErrors.BROKER;
        cases.add(new Case("brokers-without-feature", false, "producer", "acks=all\n", release, OLD_CLIENTS));
        cases.add(new Case("brokers-without-feature", false, "consumer", "group.id=g\n", release, OLD_CLIENTS));
        cases.add(new Case("brokers-without-feature", false, "producer", "transactional.id=t\n", release, OLD_CLIENTS.subList(1, OLD_CLIENTS.size())));
        return cases;
    }

    /** Returns the bad examples that are one Java client's file, and the correction of the one that the manual shows. */
    private static List<Case> examples(String id, TomlArray bad) {
        List<Case> cases = new ArrayList<>();
        for (int i = 0; i < bad.size(); i++) {
            TomlTable example = bad.getTable(i);
            String facts = example.getString("broker-facts", () -> "");
            boolean isForJava = Character.isDigit(example.getString("client", () -> "none").charAt(0));
            for (String role : ROLES) {
                String settings = example.getString(role);
                // Another release of the broker, or another vendor's class, is not available here.
                if (settings == null || !isForJava || facts.contains("release=") || settings.contains("callback.handler.class=")) {
                    continue;
                }
                cases.add(new Case(id, false, role, settings, facts, CLIENTS));
                if (example.get("shown.corrected." + role) instanceof String corrected) {
                    cases.add(new Case(id, true, role, corrected, facts, CLIENTS));
                }
            }
        }
        return cases;
    }
}
