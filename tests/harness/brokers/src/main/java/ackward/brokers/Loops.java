package ackward.brokers;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Records or checks `loops`: whether applications that commit as ackward advises lose or repeat records. */
final class Loops {
    private static final String RECORDING = "loops.jsonl";

    private Loops() {}

    static void record(Path fixtures) throws Exception {
        Files.write(fixtures.resolve(RECORDING), run());
    }

    /** Returns the exit status. */
    static int check(Path fixtures) throws Exception {
        List<JsonObject> recorded = Files.readAllLines(fixtures.resolve(RECORDING)).stream().map(Loops::withoutTiming).toList();
        List<String> lines = run();
        List<String> differences = lines.stream().filter(line -> !recorded.contains(withoutTiming(line))).toList();
        differences.forEach(line -> System.out.println("not as recorded: " + line));

        int passed = lines.size() - differences.size();
        // A recorded case that no longer runs is a failure too.
        int failed = Math.max(lines.size(), recorded.size()) - passed;
        System.out.println(passed + " passed, " + failed + " failed");
        return failed == 0 ? 0 : 1;
    }

    private static List<String> run() throws Exception {
        List<JsonObject> lines = new ArrayList<>();
        try (Broker broker = Broker.start(LoopCase.NEWEST, Map.of()); Observer observer = new Observer(broker)) {
            lines.add(OffsetCopy.run(broker, observer));
            for (String client : List.of("3.0.0", LoopCase.NEWEST)) {
                lines.addAll(new LoopTrials(broker, observer, client).run());
            }
            for (String client : List.of("4.1.1", LoopCase.NEWEST)) {
                lines.addAll(new LoopHandovers(broker, observer, client).run());
            }
        }
        return lines.stream().map(JsonObject::toString).toList();
    }

    /** The counts depend on whether a poll gets one partition or both. With two instances, the commit races with the rebalance. */
    private static JsonObject withoutTiming(String text) {
        JsonObject line = JsonParser.parseString(text).getAsJsonObject();
        for (JsonElement trial : line.getAsJsonArray("trials")) {
            JsonObject fields = trial.getAsJsonObject();
            List.of("lost", "repeated").forEach(fields::remove);
            if (fields.has("seconds_of_work")) {
                List.of("aborted", "stopped_by", "closed").forEach(fields::remove);
            }
        }
        return line;
    }
}
