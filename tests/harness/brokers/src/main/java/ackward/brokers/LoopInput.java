package ackward.brokers;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic of two partitions, whose values are the numbers from zero. */
final class LoopInput {
    static final int BATCH_SIZE = 100;
    private static final int PARTITIONS = 2;

    final String topic;
    private final Broker broker;
    private int count;

    LoopInput(Broker broker, Observer observer, String topic) {
        this.broker = broker;
        this.topic = topic;
        observer.topic(topic, PARTITIONS);
    }

    int count() {
        return count;
    }

    void writeBatch() {
        // Nothing is sent until the producer closes, so a poll gets all of a partition's share or none of it.
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "linger.ms", "60000");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int number = count; number < count + BATCH_SIZE; number++) {
                producer.send(new ProducerRecord<>(topic, number % PARTITIONS, null, String.valueOf(number)));
            }
        }
        count += BATCH_SIZE;
    }
}
