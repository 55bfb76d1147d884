import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Decides when the fault of a trial occurs, and tells the harness how far its application is. */
final class Script {
    /** The trial's id, which a further instance follows with `_` and its own name. */
    final String instance;
    final String id;
    final CompletableFuture<Void> mayContinue = new CompletableFuture<>();
    final CompletableFuture<Void> mustShutDown = new CompletableFuture<>();
    private final String fault;
    private final int firstRecord;
    private boolean isArmed;
    private boolean hasOccurred;

    Script(String instance, String fault, int firstRecord) {
        this.instance = instance;
        this.id = instance.split("_")[0];
        this.fault = fault;
        this.firstRecord = firstRecord;
    }

    void noteRecord(String value) {
        isArmed |= Integer.parseInt(value) >= firstRecord;
    }

    /** Whether this is the trial's fault, and the application has reached its first record. */
    boolean occurs(String name) {
        if (!isArmed || !fault.equals(name)) {
            return false;
        }

        hasOccurred = true;
        report("fault", name);
        return true;
    }

    boolean occursOnce(String name) {
        return !hasOccurred && occurs(name);
    }

    /** If this fault occurs, holds the thread here until the process is killed. */
    void awaitKillAt(String name) {
        if (occurs(name)) {
            report("held", name);
            hang();
        }
    }

    /** For the fault `slow-record`, holds the thread here once, until the harness lets it continue. */
    void awaitSlowRecord() {
        if (occursOnce("slow-record")) {
            report("held", "slow-record");
            mayContinue.join();
        }
    }

    /** Reports the end of a transaction, once the fault has occurred. */
    void reportEnd() {
        if (hasOccurred) {
            report("ended", "transaction");
        }
    }

    void reportIdle(Consumer<?, ?> consumer) {
        try {
            if (!consumer.assignment().isEmpty()) {
                report("idle", consumer.assignment().stream().mapToLong(consumer::position).sum());
            }
        } catch (IllegalStateException revoked) {
            // With group.protocol=consumer, the assignment can change between these calls. The next poll reports again.
        }
    }

    void report(String event, Object detail) {
        System.out.println(instance + " " + event + " " + detail);
    }

    /** Each batch of the input adds 50 records to a partition. */
    static boolean isInMiddleOfPoll(ConsumerRecord<?, ?> record) {
        return record.offset() % 50 == 20;
    }

    static void hang() {
        while (true) {
            LockSupport.park();
        }
    }
}
