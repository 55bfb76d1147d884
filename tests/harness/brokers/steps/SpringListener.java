package ackward.brokers;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

/** A Spring Kafka listener container. It binds the properties that Spring Boot would, and like Boot ignores unknown ones. */
final class SpringListener implements Reader {
    static final Code NEVER_ACKNOWLEDGES = (settings, topic, process) -> new SpringListener(settings, topic, plain(process));
    static final Code ACKNOWLEDGES = (settings, topic, process) -> new SpringListener(settings, topic, acknowledging(process));

    private static final Map<String, String> CONSUMER_KEYS = Map.of(
        "spring.kafka.bootstrap-servers", "bootstrap.servers",
        "spring.kafka.consumer.group-id", "group.id",
        "spring.kafka.consumer.auto-offset-reset", "auto.offset.reset");

    private final KafkaMessageListenerContainer<String, String> container;

    private SpringListener(Properties settings, String topic, MessageListener<String, String> listener) {
        Map<String, Object> config = new HashMap<>();
        CONSUMER_KEYS.forEach((property, key) -> config.put(key, settings.getProperty(property)));
        var consumers = new DefaultKafkaConsumerFactory<>(config, new StringDeserializer(), new StringDeserializer());

        ContainerProperties properties = new ContainerProperties(topic);
        properties.setMessageListener(listener);
        String ackMode = settings.getProperty("spring.kafka.listener.ack-mode");
        if (ackMode != null) {
            properties.setAckMode(ContainerProperties.AckMode.valueOf(ackMode.toUpperCase(Locale.ROOT)));
        }

        container = new KafkaMessageListenerContainer<>(consumers, properties);
        container.start();
    }

    private static MessageListener<String, String> plain(Consumer<String> process) {
        return record -> process.accept(record.value());
    }

    private static AcknowledgingMessageListener<String, String> acknowledging(Consumer<String> process) {
        return (record, acknowledgment) -> {
            process.accept(record.value());
            acknowledgment.acknowledge();
        };
    }

    @Override
    public boolean isReady() {
        var partitions = container.getAssignedPartitions();
        return partitions != null && !partitions.isEmpty();
    }

    @Override
    public void close() throws Exception {
        // The plain stop() gives up after ten seconds, which could be before the last commit.
        AtomicBoolean hasStopped = new AtomicBoolean();
        container.stop(() -> hasStopped.set(true));
        Wait.until("the container has stopped", hasStopped::get);
    }
}
