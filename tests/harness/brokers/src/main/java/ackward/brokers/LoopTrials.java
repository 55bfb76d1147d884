package ackward.brokers;

import ackward.brokers.LoopCase.Fault;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;

/** Runs all trials of one client release in one process, kills it, and lets a second process finish the input. */
final class LoopTrials {
    private static final int BATCHES = 3;

    private final Broker broker;
    private final Observer observer;
    private final String client;
    private final Path directory;
    private final Map<LoopCase, LoopFiles> files = new HashMap<>();
    private final List<Run> runs = new ArrayList<>();
    private final List<String> surprises = new ArrayList<>();

    /** The id names the trial's directory, output topic, group and transactions. */
    private record Run(String id, LoopCase application, Fault fault) {
        String argument(String faultName) {
            int firstRecord = (fault.batch() - 1) * LoopInput.BATCH_SIZE;
            return String.join(",", id, application.className(), faultName, String.valueOf(firstRecord));
        }
    }

    LoopTrials(Broker broker, Observer observer, String client) {
        this.broker = broker;
        this.observer = observer;
        this.client = client;
        directory = broker.folder.resolve("loops-" + client);
    }

    /** Returns a line of the recording for each case. Throws if a trial does not end as its case expects. */
    List<JsonObject> run() throws Exception {
        List<LoopCase> cases = LoopCase.of(client);
        String classes = LoopCompiler.compile(cases, client, directory.resolve("classes"));
        for (LoopCase application : cases) {
            prepare(application);
        }

        LoopInput input = new LoopInput(broker, observer, "input-" + client);
        List<String> options = List.of("-cp", classes, "-Dbroker=" + broker.address, "-Dinput=" + input.topic);
        LoopHost killed = runWithFaults(options, input);
        ids().forEach(this::removeMembers);
        finish(options, input);

        List<JsonObject> lines = cases.stream().map(application -> line(application, killed)).toList();
        Trial.require(surprises.isEmpty(), String.join("\nexpected ", surprises));
        return lines;
    }

    private void prepare(LoopCase application) throws Exception {
        LoopFiles fixed = LoopFiles.fix(application.files(), client);
        files.put(application, fixed);

        for (Fault fault : application.faults()) {
            String id = String.join("-", client, application.name(), fault.name(), String.valueOf(fault.batch()));
            LoopFiles.write(fixed.after(), directory.resolve(id));
            observer.topic(id, 1);
            runs.add(new Run(id, application, fault));
        }
    }

    private List<String> ids() {
        return runs.stream().map(Run::id).toList();
    }

    private LoopHost runWithFaults(List<String> options, LoopInput input) throws Exception {
        List<String> arguments = runs.stream().map(run -> run.argument(run.fault().name())).toList();
        try (LoopHost host = new LoopHost(options, arguments, directory)) {
            // Every group has its position before the first record, so only a fault can make it miss one.
            host.awaitRest(ids(), 0);
            for (int batch = 0; batch < BATCHES; batch++) {
                input.writeBatch();
                host.awaitRest(ids(), input.count());
            }
            return host;
        }
    }

    /** Saves the wait for a killed member's session to expire. */
    private void removeMembers(String group) {
        var description = Observer.await(observer.admin.describeConsumerGroups(List.of(group)).all()).get(group);
        if (!description.members().isEmpty()) {
            Observer.await(observer.admin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions()).all());
        }
    }

    private void finish(List<String> options, LoopInput input) throws Exception {
        List<String> arguments = runs.stream().map(run -> run.argument("none")).toList();
        try (LoopHost host = new LoopHost(options, arguments, directory)) {
            host.awaitRest(ids(), input.count());
            for (String id : ids()) {
                Trial.require(!host.hasReported(id, "stopped"), id + " to restart, but it threw " + host.detail(id, "stopped"));
                Trial.require(Transactions.until(30_000, () -> observer.isStable(id)), id + " to end its transactions");
            }
        }
    }

    private JsonObject line(LoopCase application, LoopHost killed) {
        JsonArray trials = new JsonArray();
        runs.stream().filter(run -> run.application() == application).forEach(run -> trials.add(judge(run, killed)));
        return application.line(client, files.get(application), trials);
    }

    private JsonObject judge(Run run, LoopHost killed) {
        String id = run.id();
        Fault fault = run.fault();
        LoopOutcome outcome = LoopOutcome.of(BATCHES * LoopInput.BATCH_SIZE, observer.read(id, 0, 0, "read_committed").values());

        JsonObject trial = new JsonObject();
        trial.addProperty("fault", fault.name());
        trial.addProperty("batch", fault.batch());
        trial.addProperty("aborted", killed.hasReported(id, "aborted"));
        trial.addProperty("stopped_by", killed.detail(id, "stopped"));
        trial.addProperty("closed", killed.hasClosedClients(id));
        outcome.addTo(trial);
        if (Boolean.getBoolean("ackward.debug")) {
            System.err.println("loops " + id + " " + trial);
        }

        if (!killed.hasReported(id, "fault")) {
            surprises.add("the fault to occur in " + id);
        }
        if (!outcome.word().equals(fault.outcome()) || killed.hasReported(id, "stopped") != fault.stops()) {
            surprises.add(fault + " in " + id + ", but saw " + trial);
        }
        return trial;
    }
}
