package ackward.brokers.release;

import ackward.brokers.api.Receiver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** The Java consumer, loaded once with the jar of each release. */
final class KafkaReceiver implements Receiver {
    private final KafkaConsumer<byte[], byte[]> consumer;

    KafkaReceiver(Map<String, Object> config) {
        consumer = new KafkaConsumer<>(config);
    }

    @Override
    public void assign(String topic, long offset) {
        TopicPartition partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        if (offset >= 0) {
            consumer.seek(partition, offset);
        }
    }

    @Override
    public void subscribe(String topic) {
        consumer.subscribe(List.of(topic));
    }

    @Override
    public boolean poll() {
        return !consumer.poll(Duration.ofMillis(100)).isEmpty();
    }

    @Override
    public void commitOffsets() {
        consumer.commitSync();
    }

    @Override
    public void close() {
        consumer.close(Duration.ZERO);
    }
}
