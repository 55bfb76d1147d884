import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Decides when the fault of a trial occurs, and tells the harness how far its application is. */
final class Script {
    final String id;
    private final String fault;
    private final int firstRecord;
    private boolean isArmed;
    private boolean hasOccurred;

    Script(String id, String fault, int firstRecord) {
        this.id = id;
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

    void reportIdle(Consumer<?, ?> consumer) {
        if (!consumer.assignment().isEmpty()) {
            report("idle", consumer.assignment().stream().mapToLong(consumer::position).sum());
        }
    }

    void report(String event, Object detail) {
        System.out.println(id + " " + event + " " + detail);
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
