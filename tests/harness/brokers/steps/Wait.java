package ackward.brokers;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for conditions, with a limit that only a hang exceeds, even on a busy machine. */
final class Wait {
    static final Duration LIMIT = Duration.ofMinutes(3);

    private Wait() {}

    static void until(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            Thread.sleep(100);
        }
    }
}
