package ackward.brokers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ConsumerGroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.StringSerializer;

/** Which interruptions does an open transaction survive when its own timeout is long enough? */
final class Pauses {
    private static final String FILE = "pauses.tsv";
    private static final int PAUSE_MS = 15_000;
    /** The session timeout and the delivery timeout are each one of these: shorter or longer than the pause. */
    private static final int SHORT_MS = 8_000;
    private static final int LONG_MS = 30_000;
    private static final int TRANSACTION_TIMEOUT_MS = 450_000;
    /** Keeps a record in the producer until its process is stopped. */
    private static final int LINGER_MS = 3_000;
    /** Long enough for a consumer to learn that its session has expired. */
    private static final int LATE_COMMIT_MS = 5_000;
    private static final int RUNS = 3;
    private static final Map<String, String> SETTINGS = Map.of("group.consumer.min.session.timeout.ms", String.valueOf(SHORT_MS),
        "group.consumer.heartbeat.interval.ms", "1000", "group.consumer.min.heartbeat.interval.ms", "1000");
    private static final List<String> COLUMNS = List.of("client", "group_protocol", "static_member", "members", "stopped", "record_pending",
        "pause_ms", "commit_after_ms", "session_timeout_ms", "delivery_timeout_ms", "transaction_timeout_ms");

    private record Trial(String client, String protocol, boolean isStatic, int members, String stopped, boolean pending, int commitAfter,
        int session, int delivery) {
        List<String> values() {
            return List.of(client, protocol, isStatic, members, stopped, pending, PAUSE_MS, commitAfter, members == 0 ? "-" : session, delivery,
                TRANSACTION_TIMEOUT_MS).stream().map(String::valueOf).toList();
        }

        /**
         * Whether timing can decide the outcome, even if all recorded runs agree. A resumed broker may read a heartbeat
         * before it expires the session, and a member with the consumer protocol may rejoin before it commits.
         */
        boolean races() {
            boolean recordExpires = pending && delivery < PAUSE_MS;
            return members > 0 && session < PAUSE_MS && !recordExpires && (stopped.equals("broker") || protocol.equals("consumer"));
        }

        String key() {
            return String.join("\t", values());
        }
    }

    /** The result of each run of a trial: `commits`, or `fails` and an exception. */
    private final Map<Trial, List<String>> results = new LinkedHashMap<>();

    private Pauses(int runs) throws Exception {
        for (int run = 0; run < runs; run++) {
            try (Broker broker = Broker.start("4.4.0", SETTINGS)) {
                for (String stopped : List.of("process", "broker")) {
                    System.err.println("pauses on 4.4.0, run " + (run + 1) + " of " + runs + ": the " + stopped + " is stopped");
                    round(broker, stopped);
                }
            }
        }
    }

    static void record(Path fixtures) throws Exception {
        List<String> lines = new ArrayList<>(List.of(String.join("\t", COLUMNS) + "\toutcome\texception\truns\tcommits"));
        new Pauses(RUNS).results.forEach((trial, runs) -> {
            long commits = runs.stream().filter("commits"::equals).count();
            Set<String> exceptions = runs.stream().filter(run -> run.startsWith("fails ")).map(run -> run.split(" ")[1])
                .collect(Collectors.toCollection(TreeSet::new));
            lines.add(String.join("\t", trial.key(), commits == 0 ? "fails" : commits == runs.size() ? "commits" : "varies",
                exceptions.isEmpty() ? "-" : String.join(",", exceptions), String.valueOf(runs.size()), String.valueOf(commits)));
        });
        Files.write(fixtures.resolve(FILE), lines);
    }

    /** Runs every trial once and compares the outcomes with the recording, except those of races. */
    static int check(Path fixtures) throws Exception {
        Map<String, String> recorded = new HashMap<>();
        for (String line : Files.readAllLines(fixtures.resolve(FILE))) {
            List<String> fields = List.of(line.split("\t"));
            recorded.put(String.join("\t", fields.subList(0, COLUMNS.size())), fields.get(COLUMNS.size()));
        }
        var results = new Pauses(1).results;
        int failed = 0;
        for (var result : results.entrySet()) {
            String expected = recorded.get(result.getKey().key());
            String seen = result.getValue().get(0);
            if (expected == null || !(seen.startsWith(expected) || expected.equals("varies") || result.getKey().races())) {
                System.out.println("not as recorded: " + result.getKey().key() + "\t" + seen);
                failed++;
            }
        }
        System.out.println(results.size() - failed + " passed, " + failed + " failed");
        return failed == 0 ? 0 : 1;
    }

    private static List<Trial> trials(String stopped) {
        List<Trial> trials = new ArrayList<>();
        for (boolean pending : List.of(false, true)) {
            for (int delivery : List.of(LONG_MS, SHORT_MS)) {
                trials.add(new Trial("plain", "-", false, 0, stopped, pending, 0, 0, delivery));
            }
        }
        for (String kind : List.of("loop classic", "loop classic static", "loop consumer", "loop consumer static", "spring classic", "streams classic")) {
            String[] words = kind.split(" ");
            int ample = words[0].equals("streams") ? Integer.MAX_VALUE : LONG_MS;
            for (int members : List.of(1, 2)) {
                for (boolean pending : stopped.equals("process") ? List.of(false, true) : List.of(true)) {
                    for (int session : List.of(LONG_MS, SHORT_MS)) {
                        for (int delivery : List.of(ample, SHORT_MS)) {
                            boolean onlySession = session == SHORT_MS && delivery == ample;
                            for (int commitAfter : onlySession ? List.of(0, LATE_COMMIT_MS) : List.of(0)) {
                                trials.add(new Trial(words[0], words[1], words.length > 2, members, stopped, pending, commitAfter, session, delivery));
                            }
                        }
                    }
                }
            }
        }
        return trials;
    }

    /** Opens a transaction in every trial, and interrupts them all with one signal. */
    private void round(Broker broker, String stopped) throws Exception {
        Map<String, Trial> trials = new LinkedHashMap<>();
        trials(stopped).forEach(trial -> trials.put(stopped + "-" + trials.size(), trial));
        String output = stopped + "-out";
        try (Observer observer = new Observer(broker)) {
            observer.topic(output, 1);
            observer.topic(input(stopped, 1), 1);
            observer.topic(input(stopped, 2), 2);
            Map<String, String> ended;
            try (Members first = new Members(broker, output, "first", trials); Members second = new Members(broker, output, "second", trials)) {
                List<String> groups = trials.keySet().stream().filter(id -> trials.get(id).members > 0).toList();
                await("every member has one partition", () -> stable(observer, groups, trials));
                feed(broker, stopped);
                await("every transaction is open", () -> observer.read(output, 0, 0).values().containsAll(trials.keySet()));
                // The last acknowledgements are still on their way.
                Thread.sleep(1_000);
                if (!stable(observer, groups, trials)) {
                    throw new IllegalStateException("a group rebalanced before the pause");
                }
                interrupt(broker, first, stopped, trials.size());
                ended = first.await("ended", trials.size());
            }
            Set<String> visible = visible(observer, output);
            trials.forEach((id, trial) -> {
                boolean commits = ended.get(id).equals("commits");
                if (visible.contains(id) != commits || visible.contains(id + "-pending") != (commits && trial.pending)) {
                    throw new IllegalStateException("the output contradicts the client's result, " + ended.get(id) + ": " + trial);
                }
                results.computeIfAbsent(trial, unused -> new ArrayList<>()).add(ended.get(id));
                if (Boolean.getBoolean("ackward.debug")) {
                    System.err.println("pauses\t" + trial.key() + "\t" + ended.get(id));
                }
            });
        }
    }

    private static void interrupt(Broker broker, Members first, String stopped, int count) throws Exception {
        Process process = stopped.equals("broker") ? broker.process() : first.process;
        if (stopped.equals("broker")) {
            signal(process, "STOP");
            first.tell("send");
        } else {
            long start = System.nanoTime();
            first.tell("send");
            first.await("sent", count);
            signal(process, "STOP");
            if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(LINGER_MS)) {
                throw new IllegalStateException("the process was stopped after its records had left");
            }
        }
        Thread.sleep(PAUSE_MS);
        signal(process, "CONT");
        first.tell("go");
    }

    /** Signals the JVM that runs below `timeout`. */
    private static void signal(Process process, String name) throws IOException, InterruptedException {
        long pid = process.children().findFirst().orElseThrow().pid();
        if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid).start().waitFor() != 0) {
            throw new IOException("SIG" + name + " was not sent to " + pid);
        }
    }

    private static String input(String stopped, int members) {
        return stopped + "-in-" + members;
    }

    /** One record in each input partition. */
    private static void feed(Broker broker, String stopped) {
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", broker.address), new StringSerializer(), new StringSerializer())) {
            for (int members = 1; members <= 2; members++) {
                for (int partition = 0; partition < members; partition++) {
                    producer.send(new ProducerRecord<>(input(stopped, members), partition, "key", "value"));
                }
            }
        }
    }

    private static boolean stable(Observer observer, List<String> groups, Map<String, Trial> trials) {
        try {
            return Observer.await(observer.admin.describeConsumerGroups(groups).all()).values().stream().allMatch(group ->
                group.state() == ConsumerGroupState.STABLE && group.members().size() == trials.get(group.groupId()).members
                    && group.members().stream().allMatch(member -> member.assignment().topicPartitions().size() == 1));
        } catch (IllegalStateException notYet) {
            return false;
        }
    }

    /** What a read_committed consumer gets, after the transactions that were left open are aborted. */
    private static Set<String> visible(Observer observer, String output) {
        List<String> open = Observer.await(observer.admin.listTransactions().all()).stream()
            .filter(listing -> listing.state() == TransactionState.ONGOING).map(TransactionListing::transactionalId).toList();
        if (!open.isEmpty()) {
            Observer.await(observer.admin.fenceProducers(open).all());
        }
        await("no transaction is open", () ->
            observer.lastOffsets(output, 1, IsolationLevel.READ_COMMITTED).equals(observer.lastOffsets(output, 1, IsolationLevel.READ_UNCOMMITTED)));
        return Set.copyOf(observer.read(output, 0, 0, "read_committed").values());
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            Duplicates.pause(250);
        }
    }

    /** A process with the first, or the second, member of each trial: see pauses/Applications.java. */
    private static final class Members implements AutoCloseable {
        final Process process;
        private final Map<String, Map<String, String>> reports = new ConcurrentHashMap<>();

        Members(Broker broker, String output, String member, Map<String, Trial> trials) throws IOException {
            List<String> lines = new ArrayList<>();
            trials.forEach((id, trial) -> {
                if (member.equals("first") || trial.members == 2) {
                    lines.add(IntStream.range(0, COLUMNS.size()).mapToObj(i -> COLUMNS.get(i) + "=" + trial.values().get(i))
                        .collect(Collectors.joining(" ", "", " id=" + id + " input=" + input(trial.stopped, trial.members) + " linger_ms=" + LINGER_MS)));
                }
            });
            Path file = Files.write(broker.folder.resolve(output + "-" + member), lines);
            Path target = Path.of(System.getProperty("ackward.target"));
            String classes = target.resolve("pauses") + File.pathSeparator + Files.readString(target.resolve("pauses.classpath")).strip();
            process = new ProcessBuilder("timeout", "--kill-after=5", "600", "java", "-Xms192m", "-Xmx384m", "-Xss512k", "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-Djava.net.preferIPv4Stack=true", "-cp", classes, "Applications", broker.address, output, member, file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            Thread reader = new Thread(() -> process.inputReader().lines().map(line -> line.split(" ", 3))
                .forEach(words -> reported(words[0]).put(words[1], words.length > 2 ? words[2] : "")));
            reader.setDaemon(true);
            reader.start();
        }

        void tell(String command) throws IOException {
            process.outputWriter().append(command).append('\n').flush();
        }

        /** Waits for that many reports of a kind, and returns them by trial. */
        Map<String, String> await(String kind, int count) {
            Pauses.await("every application reports `" + kind + "`", () -> reported(kind).size() == count);
            return reported(kind);
        }

        private Map<String, String> reported(String kind) {
            return reports.computeIfAbsent(kind, unused -> new ConcurrentHashMap<>());
        }

        @Override
        public void close() throws InterruptedException {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.waitFor(5, TimeUnit.SECONDS);
        }
    }
}
