package ackward.brokers;

import java.util.Locale;
import java.util.Map;

/** What an application did in a trial, and whether its owner would call that right. */
enum Outcome {
    READS_ONCE(true),
    DELIVERS(true),
    PROCESSES(true),
    CONTINUES(true),
    NO_TABLE_HOLDS_ABORTED(true),
    REPEATS(false),
    SKIPS(false),
    THROWS(false),
    FENCED(false),
    DIES(false),
    STALLS(false),
    STARTS_OVER(false),
    WRONG_TOTALS(false),
    ALL_TABLES_HOLD_ABORTED(false),
    GLOBAL_AND_RESTORED_HOLD_ABORTED(false);

    final boolean isRight;

    Outcome(boolean isRight) {
        this.isRight = isRight;
    }

    /** Names an observation. One without a name fails the trial, so that it is never recorded as something else. */
    static <T> Outcome of(T seen, Map<T, Outcome> names) {
        Trial.require(names.containsKey(seen), "one of " + names + ", but saw " + seen);
        return names.get(seen);
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
