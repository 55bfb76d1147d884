import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** A real producer with the faults of a script around its calls. */
final class ScriptedProducer extends KafkaProducer<String, String> {
    private final Properties settings;
    private final Script script;

    ScriptedProducer(Properties settings, Script script) {
        super(settings);
        this.settings = settings;
        this.script = script;
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<String, String> record) {
        return script.occursOnce("kill-with-pending-sends") ? sendAndStall(record) : super.send(record);
    }

    /** Holds the network thread in this record's callback, so that later records stay in the buffer. */
    private Future<RecordMetadata> sendAndStall(ProducerRecord<String, String> record) {
        var stalled = new CompletableFuture<Void>();
        var sent = super.send(record, (metadata, error) -> {
            stalled.complete(null);
            Script.hang();
        });

        stalled.join();
        return sent;
    }

    @Override
    public void flush() {
        script.awaitKillAt("kill-with-pending-sends");
        super.flush();
    }

    @Override
    public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        script.awaitKillAt("kill-before-offsets");
        if (script.occursOnce("evicted")) {
            removeMembers(group.groupId());
        }
        super.sendOffsetsToTransaction(offsets, group);
    }

    private static void removeMembers(String group) {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", Application.BROKER))) {
            admin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions()).all().get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void commitTransaction() {
        script.awaitKillAt("kill-before-commit");
        if (script.occursOnce("fenced")) {
            try (var successor = new KafkaProducer<String, String>(settings)) {
                successor.initTransactions();
            }
        }

        super.commitTransaction();
        script.reportEnd();

        script.awaitKillAt("kill-after-commit");
        if (script.occursOnce("commit-times-out")) {
            throw new TimeoutException("as if the response to the commit were lost");
        }
    }

    @Override
    public void abortTransaction() {
        super.abortTransaction();
        script.report("aborted", "transaction");
        script.reportEnd();
    }

    @Override
    public void close() {
        super.close();
        script.report("closed-producer", "yes");
    }
}
