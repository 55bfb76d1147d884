import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Supplies what the text of a loop assumes: a subscribed consumer, a producer and `transform`. */
abstract class Loop implements Application {
    private static final String TOO_LARGE = "x".repeat(1_100_000);

    private Script script;

    abstract void loop(Consumer<String, String> consumer, Producer<String, String> producer) throws Exception;

    @Override
    public void run(Script script) throws Exception {
        this.script = script;
        var consumer = new ScriptedConsumer(Application.load(script, "consumer.properties"), script);
        var producer = new ScriptedProducer(Application.load(script, "producer.properties"), script);

        consumer.subscribe(List.of(INPUT));
        script.mustShutDown.thenRun(consumer::wakeup);
        loop(consumer, producer);
    }

    ProducerRecord<String, String> transform(ConsumerRecord<String, String> record) {
        script.noteRecord(record.value());
        if (Script.isInMiddleOfPoll(record)) {
            script.awaitSlowRecord();
        }

        boolean fails = Script.isInMiddleOfPoll(record) && (script.occursOnce("send-fails") || script.occurs("send-keeps-failing"));
        return new ProducerRecord<>(script.id, fails ? TOO_LARGE : record.value());
    }
}
