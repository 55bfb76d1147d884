import java.util.Map;
import java.util.UUID;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

/** Prints the offset that is committed while a listener never finishes. Arguments: BROKERS plain|async|stage */
@EnableKafka
@EnableAsync
public class Unfinished {
  static final CountDownLatch started = new CountDownLatch(1);
  static final String NAME = UUID.randomUUID().toString();
  static String brokers;

  public static class Plain {
    @KafkaListener(topics = "#{systemProperties.topic}")
    public void on(String value) throws Exception {
      started.countDown();
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  public static class InBackground {
    @Async
    @KafkaListener(topics = "#{systemProperties.topic}")
    public void on(String value) throws Exception {
      new Plain().on(value);
    }
  }

  public static class WithResult {
    @KafkaListener(topics = "#{systemProperties.topic}")
    public CompletionStage<Void> on(String value) {
      started.countDown();
      return new CompletableFuture<>();
    }
  }

  @Bean
  ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
    var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();
    Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "group.id", NAME, "auto.offset.reset", "earliest");
    containers.setConsumerFactory(new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer()));
    return containers;
  }

  public static void main(String[] args) throws Exception {
    brokers = args[0];
    System.setProperty("topic", NAME);
    Map<String, Object> address = Map.of("bootstrap.servers", brokers);
    try (var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(NAME, "r1")).get();
    }
    new AnnotationConfigApplicationContext(Unfinished.class,
        Map.of("plain", Plain.class, "async", InBackground.class, "stage", WithResult.class).get(args[1]));
    if (!started.await(90, TimeUnit.SECONDS)) Runtime.getRuntime().halt(1);
    Thread.sleep(7_000);
    var offsets = Admin.create(address).listConsumerGroupOffsets(NAME).partitionsToOffsetAndMetadata().get();
    System.out.println(offsets.values().stream().mapToLong(committed -> committed.offset()).sum());
    Runtime.getRuntime().halt(0);
  }
}
