package ackward.brokers;

import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.Set;
import java.util.stream.IntStream;

/** How many records of the input are missing from the output, and how many copies are surplus. */
record LoopOutcome(long lost, long repeated) {
    static final String ONCE = "once";
    static final String REPEATS = "repeats";
    static final String LOSES = "loses";

    /** The values of the input are the numbers from zero. */
    static LoopOutcome of(int inputCount, Collection<String> output) {
        Set<String> distinct = Set.copyOf(output);
        long lost = IntStream.range(0, inputCount).filter(number -> !distinct.contains(String.valueOf(number))).count();
        return new LoopOutcome(lost, output.size() - distinct.size());
    }

    String word() {
        if (lost > 0) {
            return LOSES;
        }
        return repeated > 0 ? REPEATS : ONCE;
    }

    void addTo(JsonObject trial) {
        trial.addProperty("outcome", word());
        trial.addProperty("lost", lost);
        trial.addProperty("repeated", repeated);
    }
}
