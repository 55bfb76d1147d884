import java.io.FileReader;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Uses one client as an ordinary application would, and prints the outcome and the kind of error. The arguments are the
 * use, a properties file and a topic. Each trial needs a JVM of its own, because SASL providers are global.
 */
public final class OrdinaryUse {
    /** The time after which a client that neither works nor throws has failed. */
    private static final int PATIENCE_SECONDS = 30;

    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        try (FileReader file = new FileReader(arguments[1])) {
            settings.load(file);
        }
        System.out.println("outcome " + outcome(arguments[0], settings, arguments[2]));
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    private static String outcome(String use, Properties settings, String topic) throws InterruptedException {
        Callable<?> work;
        try {
            work = switch (use) {
                case "send" -> producer(settings, topic);
                case "subscribe" -> consumer(settings, topic);
                case "explicit-serdes", "default-serdes" -> StreamsUse.create(settings, topic, use.equals("explicit-serdes"));
                default -> throw new AssertionError(use);
            };
        } catch (RuntimeException e) {
            return "refuses-to-start " + rootCause(e);
        }
        FutureTask<?> task = new FutureTask<>(work);
        new Thread(task).start();
        try {
            task.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            return "works";
        } catch (ExecutionException e) {
            return "fails-later " + rootCause(e);
        } catch (TimeoutException e) {
            return "fails-later hangs";
        }
    }

    private static Callable<?> producer(Properties settings, String topic) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "an ordinary record of a few words");
        return () -> {
            if (!settings.containsKey("transactional.id")) {
                return producer.send(record).get();
            }
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record).get();
            producer.commitTransaction();
            return null;
        };
    }

    private static Callable<?> consumer(Properties settings, String topic) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        return () -> {
            consumer.subscribe(List.of(topic));
            while (poll(consumer).isEmpty()) {
                // The caller's time limit ends this loop.
            }
            consumer.commitSync();
            return null;
        };
    }

    private static ConsumerRecords<?, ?> poll(KafkaConsumer<String, String> consumer) throws ReflectiveOperationException {
        try {
            return consumer.poll(Duration.ofMillis(200));
        } catch (NoSuchMethodError before2) {
            return (ConsumerRecords<?, ?>) KafkaConsumer.class.getMethod("poll", long.class).invoke(consumer, 200L);
        }
    }

    private static String rootCause(Throwable error) {
        error.printStackTrace();
        Throwable root = error;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getClass().getSimpleName();
    }
}
