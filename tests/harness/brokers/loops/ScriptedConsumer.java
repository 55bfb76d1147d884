import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** A real consumer that reports its position when it is idle, and can be held around `commitSync`. */
final class ScriptedConsumer extends KafkaConsumer<String, String> {
    private final Script script;

    ScriptedConsumer(Properties settings, Script script) {
        super(settings);
        this.script = script;
    }

    @Override
    public ConsumerRecords<String, String> poll(Duration timeout) {
        var records = super.poll(timeout);
        if (records.isEmpty()) {
            script.reportIdle(this);
        }
        return records;
    }

    @Override
    public void close() {
        super.close();
        script.report("closed-consumer", "yes");
    }

    @Override
    public void commitSync() {
        script.awaitKillAt("kill-before-commit-sync");
        super.commitSync();
        script.awaitKillAt("kill-after-commit-sync");
        script.awaitKillAt("kill-with-pending-sends");
    }
}
