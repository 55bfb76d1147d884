import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.event.ListenerContainerIdleEvent;
import org.springframework.kafka.listener.ConsumerAwareMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;

/** A Spring Kafka record listener that has stored each record when it returns, and leaves the commits to its container. */
class RecordListener implements Application {
    /** The control, which commits after each record. */
    static final class Committing extends RecordListener {
        @Override
        void afterRecord(Consumer<?, ?> consumer) {
            consumer.commitSync();
        }
    }

    void afterRecord(Consumer<?, ?> consumer) {}

    @Override
    public void run(Script script) throws Exception {
        var config = bind(Application.load(script, "application.properties"));
        var consumers = new DefaultKafkaConsumerFactory<>(config, new StringDeserializer(), new StringDeserializer());

        ContainerProperties properties = new ContainerProperties(INPUT);
        properties.setMessageListener(listener(script));
        properties.setPollTimeout(1_000);
        properties.setIdleEventInterval(500L);

        var container = new KafkaMessageListenerContainer<>(consumers, properties);
        container.setApplicationEventPublisher(event -> {
            if (event instanceof ListenerContainerIdleEvent idle) {
                script.reportIdle(idle.getConsumer());
            }
        });
        container.start();
    }

    /** Gives Spring Boot's properties their Kafka names. */
    private static Map<String, Object> bind(Properties settings) {
        Map<String, Object> config = new HashMap<>();
        for (String property : settings.stringPropertyNames()) {
            String name = property.substring(property.lastIndexOf('.') + 1);
            config.put(name.replace('-', '.'), settings.getProperty(property));
        }
        return config;
    }

    private ConsumerAwareMessageListener<String, String> listener(Script script) {
        Map<String, Object> settings = Map.of("bootstrap.servers", BROKER);
        var store = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());

        return (record, consumer) -> {
            script.noteRecord(record.value());
            if (Script.isInMiddleOfPoll(record)) {
                script.awaitKillAt("kill-in-listener");
            }

            store.send(new ProducerRecord<>(script.id, record.value()));
            store.flush();
            afterRecord(consumer);
        };
    }
}
