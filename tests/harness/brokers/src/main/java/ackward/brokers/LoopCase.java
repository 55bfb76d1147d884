package ackward.brokers;

import static ackward.brokers.LoopOutcome.LOSES;
import static ackward.brokers.LoopOutcome.ONCE;
import static ackward.brokers.LoopOutcome.REPEATS;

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
    private static final String SEND_OFFSETS = "producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());";
    private static final String GO_BACK = "consumer.seek(partition, records.records(partition).get(0).offset());";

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

        String code = Files.readString(ROOT.resolve("src/render/transactional_loop.java"));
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
