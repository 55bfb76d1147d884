package ackward.brokers;

import static ackward.brokers.LoopHandovers.OTHER_JOINS;
import static ackward.brokers.LoopHandovers.OTHER_LEAVES;
import static ackward.brokers.LoopHandovers.STOPPED;
import static ackward.brokers.LoopHandovers.STOPPED_THEN_ALONE;
import static ackward.brokers.LoopOutcome.LOSES;
import static ackward.brokers.LoopOutcome.ONCE;
import static ackward.brokers.LoopOutcome.REPEATS;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An application of `loops`, its files, and what each fault must do to it. A listener has a class but no `code`. */
record LoopCase(String name, String className, String code, Map<String, String> files, List<Fault> faults) {
    static final Path ROOT = Path.of(System.getProperty("ackward.root"));
    static final Path SOURCES = ROOT.resolve("tests/harness/brokers/loops");
    static final String NEWEST = "4.4.0";

    private static final String FLUSH = "producer.flush();";
    private static final String CHECK_SENDS = "for (var send : sends) send.get();";
    private static final String SEND_OFFSETS = "producer.sendOffsetsToTransaction(offsets, member);";
    private static final String GO_BACK = "consumer.seek(partition, done == null ? first : done.offset());";

    /** A fault in the first or second batch, the expected outcome, and whether the application must stop by itself. */
    record Fault(String name, int batch, String outcome, boolean stops) {
        Fault(String name, int batch, String outcome) {
            this(name, batch, outcome, false);
        }
    }

    static List<LoopCase> of(String client) throws IOException {
        List<LoopCase> cases = new ArrayList<>(transactional(client));
        cases.addAll(plain());
        if (client.equals(NEWEST)) {
            cases.add(listener("listener", "RecordListener", REPEATS));
            cases.add(listener("listener-commit-sync", "RecordListener$Committing", LOSES));
        }
        return cases;
    }

    private static List<LoopCase> transactional(String client) throws IOException {
        List<Fault> faults = new ArrayList<>();
        for (int batch : List.of(1, 2)) {
            List.of("kill-with-pending-sends", "kill-before-offsets", "kill-before-commit", "kill-after-commit", "send-fails", "evicted")
                .forEach(name -> faults.add(new Fault(name, batch, ONCE)));
            List.of("send-keeps-failing", "fenced", "commit-times-out").forEach(name -> faults.add(new Fault(name, batch, ONCE, true)));
        }

        String code = printedLoop();
        var files = LoopFiles.TRANSACTIONAL;
        String unchecked = replace(replace(code, CHECK_SENDS, ""), " | ExecutionException", "");
        String ifUnchecked = client.equals(NEWEST) ? ONCE : LOSES;
        return List.of(
            loop("transactional", code, files, faults.toArray(Fault[]::new)),
            loop("commit-sync-first", replace(code, SEND_OFFSETS, "consumer.commitSync();"), files, new Fault("kill-before-commit", 2, LOSES)),
            loop("no-going-back", replace(code, GO_BACK, "{}"), files, new Fault("send-fails", 1, LOSES)),
            loop("no-earliest", code, LoopFiles.WITHOUT_EARLIEST, new Fault("kill-before-commit", 1, LOSES)),
            loop("unchecked-sends", unchecked, files, new Fault("send-fails", 2, ifUnchecked)));
    }

    /** The cases of {@link LoopHandovers}. A fault's batch is the one in which the first instance is held. */
    static List<LoopCase> withTwoInstances(String client) throws IOException {
        List<Fault> faults = new ArrayList<>();
        for (int run = 0; run < LoopHandovers.SECONDS_OF_WORK.size(); run++) {
            List.of(STOPPED, STOPPED_THEN_ALONE, OTHER_LEAVES).forEach(name -> faults.add(new Fault(name, 2, ONCE)));
            faults.add(new Fault(OTHER_JOINS, 1, ONCE));
        }

        String code = printedLoop();
        String late = replace(code, SEND_OFFSETS, "producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());");
        String toBatch = replace(code, GO_BACK, "consumer.seek(partition, first);");
        var files = LoopFiles.withProtocol("consumer");
        return List.of(
            loop("classic-protocol", code, LoopFiles.withProtocol("classic"), faults.toArray(Fault[]::new)),
            loop("consumer-protocol", code, files, faults.toArray(Fault[]::new)),
            loop("late-metadata", late, files, new Fault(STOPPED, 2, REPEATS), new Fault(STOPPED_THEN_ALONE, 2, REPEATS)),
            loop("back-to-batch", toBatch, files, new Fault(STOPPED_THEN_ALONE, 2, client.equals(NEWEST) ? ONCE : REPEATS)));
    }

    private static String printedLoop() throws IOException {
        return Files.readString(ROOT.resolve("src/render/transactional_loop.java"));
    }

    /** Returns this case's line of the recording. */
    JsonObject line(String client, LoopFiles fixed, JsonArray trials) {
        JsonObject line = new JsonObject();
        line.addProperty("case", name);
        line.addProperty("client", client);
        line.addProperty("code", code);
        line.add("before", new Gson().toJsonTree(fixed.before()));
        line.add("after", new Gson().toJsonTree(fixed.after()));
        line.add("trials", trials);
        return line;
    }

    private static List<LoopCase> plain() throws IOException {
        String code = Files.readString(SOURCES.resolve("plain-loop.txt"));
        String onlyFlushes = replace(code, CHECK_SENDS, "");
        return List.of(
            loop("plain", code, LoopFiles.PLAIN,
                new Fault("kill-with-pending-sends", 2, REPEATS),
                new Fault("kill-before-commit-sync", 2, REPEATS),
                new Fault("kill-after-commit-sync", 2, ONCE),
                new Fault("send-fails", 2, REPEATS, true)),
            loop("plain-no-wait", replace(onlyFlushes, FLUSH, ""), LoopFiles.PLAIN, new Fault("kill-with-pending-sends", 2, LOSES)),
            loop("plain-only-flush", onlyFlushes, LoopFiles.PLAIN, new Fault("send-fails", 2, LOSES)));
    }

    private static LoopCase loop(String name, String code, Map<String, String> files, Fault... faults) {
        return new LoopCase(name, name.replace('-', '_'), code, files, List.of(faults));
    }

    private static LoopCase listener(String name, String className, String outcome) {
        return new LoopCase(name, className, null, LoopFiles.SPRING, List.of(new Fault("kill-in-listener", 2, outcome)));
    }

    private static String replace(String code, String statement, String replacement) {
        Trial.require(code.contains(statement), "the loop to contain " + statement);
        return code.replace(statement, replacement);
    }
}
