package ackward.brokers;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;

/** A file before and after an edit, and the trials of the applications that load it. */
record StepCase(String name, String file, String before, String after, List<Variant> variants) {
    /** A trial, and the outcome that the advice predicts for it. */
    record Variant(String name, Outcome expected, Run run) {}

    interface Run {
        /** The id is unique to the trial, for its topics and stores. */
        Outcome observe(String id) throws Exception;
    }

    /** Runs the trials one after another, because they share the ids in the file. Returns the line of the recording. */
    String run() {
        JsonArray trials = new JsonArray();
        variants.forEach(variant -> trials.add(runTrial(variant)));

        JsonObject line = new JsonObject();
        line.addProperty("case", name);
        line.addProperty("file", file);
        line.addProperty("before", before);
        line.addProperty("after", after);
        line.add("trials", trials);
        return line.toString();
    }

    private JsonObject runTrial(Variant variant) {
        String id = name + "." + variant.name();
        Outcome outcome;
        try {
            outcome = variant.run().observe(id);
        } catch (Exception e) {
            throw new IllegalStateException(id + " has no outcome", e);
        }

        if (Boolean.getBoolean("ackward.debug")) {
            System.err.println("steps " + id + " " + outcome.word());
        }
        Trial.require(outcome == variant.expected(), variant.expected().word() + " in " + id + ", but saw " + outcome.word());

        JsonObject trial = new JsonObject();
        trial.addProperty("variant", variant.name());
        trial.addProperty("outcome", outcome.word());
        trial.addProperty("is_right", outcome.isRight);
        return trial;
    }
}
