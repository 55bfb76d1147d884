package ackward.brokers;

import ackward.brokers.LoopCase.Fault;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** Runs two instances of each loop, and changes their group while the first is in the middle of a batch. */
final class LoopHandovers {
    static final String STOPPED = "stopped";
    static final String STOPPED_THEN_ALONE = "stopped-then-alone";
    static final String OTHER_JOINS = "other-joins";
    static final String OTHER_LEAVES = "other-leaves";
    /** How long the batch still takes after the fault, in each run. A control has only the first, which is enough to rejoin. */
    static final List<Integer> SECONDS_OF_WORK = List.of(15, 3, 0);

    private static final int WAIT_MS = 180_000;

    private final Broker broker;
    private final Observer observer;
    private final String client;
    private final Path directory;
    private final Map<LoopCase, LoopFiles> files = new LinkedHashMap<>();
    private final List<Run> runs = new ArrayList<>();
    private final List<String> surprises = new ArrayList<>();
    /** The process that gets SIGSTOP, and the one with all other instances. */
    private LoopHost stopped;
    private LoopHost running;

    /** The id names the trial's directory, output topic and group, and its first instance. */
    private record Run(String id, LoopCase application, Fault fault, int secondsOfWork) {
        boolean has(String... faults) {
            return List.of(faults).contains(fault.name());
        }

        String first() {
            return String.join(",", id, application.className(), "slow-record", String.valueOf((fault.batch() - 1) * LoopInput.BATCH_SIZE));
        }

        String other(String name) {
            return String.join(",", id + "_" + name, application.className(), "none", "0");
        }
    }

    LoopHandovers(Broker broker, Observer observer, String client) {
        this.broker = broker;
        this.observer = observer;
        this.client = client;
        directory = broker.folder.resolve("handovers-" + client);
    }

    /** Returns a line of the recording for each case. Throws if a trial does not end as its case expects. */
    List<JsonObject> run() throws Exception {
        List<LoopCase> cases = LoopCase.withTwoInstances(client);
        String classes = LoopCompiler.compile(cases, client, directory.resolve("classes"));
        for (LoopCase application : cases) {
            prepare(application);
        }

        LoopInput input = new LoopInput(broker, observer, "shared-input-" + client);
        List<String> options = List.of("-cp", classes, "-Dbroker=" + broker.address, "-Dinput=" + input.topic);
        try (LoopHost one = new LoopHost(options, List.of(), directory); LoopHost other = new LoopHost(options, List.of(), directory)) {
            stopped = one;
            running = other;
            holdInBatch(input);
            stopPastSession(input);
            rebalance();
            continueBatches();
            finish(input);
        }

        List<JsonObject> lines = new ArrayList<>();
        for (LoopCase application : cases) {
            JsonArray trials = new JsonArray();
            runs.stream().filter(run -> run.application() == application).forEach(run -> trials.add(judge(run, input)));
            lines.add(application.line(client, files.get(application), trials));
        }
        Trial.require(surprises.isEmpty(), String.join("\nexpected ", surprises));
        return lines;
    }

    private void prepare(LoopCase application) throws Exception {
        files.put(application, LoopFiles.fix(application.files(), client));

        List<Fault> faults = application.faults();
        for (int index = 0; index < faults.size(); index++) {
            Fault fault = faults.get(index);
            int seconds = SECONDS_OF_WORK.get(Collections.frequency(faults.subList(0, index), fault));
            String id = String.join("-", client, application.name(), fault.name(), String.valueOf(seconds));
            LoopFiles.write(files.get(application).after(), directory.resolve(id));
            observer.topic(id, 1);
            runs.add(new Run(id, application, fault, seconds));
        }
    }

    private List<Run> runsWith(String... faults) {
        return runs.stream().filter(run -> run.has(faults)).toList();
    }

    private LoopHost hostOf(Run run) {
        return run.has(STOPPED, STOPPED_THEN_ALONE) ? stopped : running;
    }

    private void holdInBatch(LoopInput input) throws Exception {
        List<Run> pairs = runsWith(STOPPED, STOPPED_THEN_ALONE, OTHER_LEAVES);
        for (Run run : pairs) {
            hostOf(run).tell("start", run.first());
            running.tell("start", run.other("second"));
        }
        pairs.forEach(run -> awaitAssignments(run, List.of(1, 1)));

        input.writeBatch();
        pairs.forEach(run -> awaitCommitted(run, input));
        input.writeBatch();

        // These start late, so that their first poll has records of both partitions.
        for (Run run : runsWith(OTHER_JOINS)) {
            running.tell("start", run.first());
        }
        runs.forEach(run -> hostOf(run).await(run.id(), "held"));
    }

    /** Returns with the process still stopped, once the second instances have committed the batches that it holds. */
    private void stopPastSession(LoopInput input) throws Exception {
        stopped.signal("STOP");
        runsWith(STOPPED, STOPPED_THEN_ALONE).forEach(run -> awaitCommitted(run, input));
    }

    private void rebalance() throws Exception {
        List<Run> leaving = runsWith(STOPPED_THEN_ALONE, OTHER_LEAVES);
        for (Run run : leaving) {
            running.tell("shut-down", run.id() + "_second");
        }
        for (Run run : runsWith(OTHER_JOINS)) {
            running.tell("start", run.other("second"));
        }

        for (Run run : leaving) {
            running.await(run.id() + "_second", "stopped");
            Trial.require(running.hasClosedClients(run.id() + "_second"), run.id() + " to close its clients after wakeup()");
        }
        runsWith(STOPPED_THEN_ALONE).forEach(run -> awaitAssignments(run, List.of()));
    }

    private void continueBatches() throws Exception {
        stopped.signal("CONT");

        int elapsed = 0;
        for (int seconds : SECONDS_OF_WORK.stream().sorted().toList()) {
            Thread.sleep((seconds - elapsed) * 1_000L);
            elapsed = seconds;
            for (Run run : runs) {
                if (run.secondsOfWork() == seconds) {
                    hostOf(run).tell("continue", run.id());
                }
            }
        }
        runs.forEach(run -> hostOf(run).await(run.id(), "ended"));
    }

    /** Writes a last batch. An instance that has ended gets a successor, as it would in a deployment. */
    private void finish(LoopInput input) throws Exception {
        input.writeBatch();
        for (Run run : runs) {
            Transactions.until(WAIT_MS, () -> committed(run) == input.count() || hostOf(run).hasReported(run.id(), "stopped"));
            if (hostOf(run).hasReported(run.id(), "stopped")) {
                running.tell("start", run.other("successor"));
            }

            awaitCommitted(run, input);
            Trial.require(Transactions.until(WAIT_MS, () -> observer.isStable(run.id())), run.id() + " to end its transactions");
        }
    }

    /** Waits until the members of the group have these numbers of partitions. */
    private void awaitAssignments(Run run, List<Integer> counts) {
        boolean isReached = Transactions.until(WAIT_MS, () -> {
            try {
                var group = Observer.await(observer.admin.describeConsumerGroups(List.of(run.id())).all()).get(run.id());
                return group.members().stream().map(member -> member.assignment().topicPartitions().size()).toList().equals(counts);
            } catch (IllegalStateException notYetCreated) {
                return false;
            }
        });
        Trial.require(isReached, run.id() + " to have the assignments " + counts);
    }

    private void awaitCommitted(Run run, LoopInput input) {
        Trial.require(Transactions.until(WAIT_MS, () -> committed(run) == input.count()), run.id() + " to commit record " + input.count());
    }

    private long committed(Run run) {
        var offsets = Observer.await(observer.admin.listConsumerGroupOffsets(run.id()).partitionsToOffsetAndMetadata());
        return offsets.values().stream().filter(Objects::nonNull).mapToLong(OffsetAndMetadata::offset).sum();
    }

    private JsonObject judge(Run run, LoopInput input) {
        String id = run.id();
        LoopHost host = hostOf(run);
        LoopOutcome outcome = LoopOutcome.of(input.count(), observer.read(id, 0, 0, "read_committed").values());

        JsonObject trial = new JsonObject();
        trial.addProperty("fault", run.fault().name());
        trial.addProperty("batch", run.fault().batch());
        trial.addProperty("seconds_of_work", run.secondsOfWork());
        trial.addProperty("aborted", host.hasReported(id, "aborted"));
        trial.addProperty("stopped_by", host.detail(id, "stopped"));
        trial.addProperty("closed", host.hasClosedClients(id));
        outcome.addTo(trial);
        if (Boolean.getBoolean("ackward.debug")) {
            System.err.println("loops " + id + " " + trial);
        }

        if (!outcome.word().equals(run.fault().outcome())) {
            surprises.add(run.fault() + " in " + id + ", but saw " + trial);
        }
        // An instance may end after it has lost its session, but not because of an ordinary rebalance.
        boolean firstHasEnded = run.has(OTHER_JOINS, OTHER_LEAVES) && host.hasReported(id, "stopped");
        boolean secondHasEnded = run.has(STOPPED, OTHER_JOINS) && running.hasReported(id + "_second", "stopped");
        if (firstHasEnded || secondHasEnded) {
            surprises.add("the instances of " + id + " to survive a rebalance, but saw " + trial);
        }
        return trial;
    }
}
