import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.kafka.KafkaCDIEvents;
import io.smallrye.reactive.messaging.kafka.KafkaConnectorOutgoingConfiguration;
import io.smallrye.reactive.messaging.kafka.impl.KafkaSink;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Sends r1 to r4 through SmallRye's sink and prints the stored order. Arguments: BROKERS [ATTRIBUTE=VALUE]... */
public class Resend {
  /** Fails the first send with the exception that an expired max.block.ms causes. */
  public static class FailsOnce implements Partitioner {
    static final AtomicBoolean failed = new AtomicBoolean();

    public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] bytes, Cluster cluster) {
      if (!failed.getAndSet(true)) throw new org.apache.kafka.common.errors.TimeoutException("injected");
      return 0;
    }

    public void configure(Map<String, ?> settings) {}

    public void close() {}
  }

  @SuppressWarnings("unchecked")
  static <T> Instance<T> noBeans() {
    return (Instance<T>) Proxy.newProxyInstance(Resend.class.getClassLoader(), new Class<?>[] {Instance.class},
        (self, method, arguments) -> switch (method.getName()) {
          case "select" -> self;
          case "stream" -> Stream.empty();
          case "iterator" -> Collections.emptyIterator();
          default -> method.getName().equals("isUnsatisfied");
        });
  }

  @SuppressWarnings("unchecked")
  public static void main(String[] args) throws Exception {
    String topic = UUID.randomUUID().toString();
    Map<String, String> attributes = new HashMap<>(Map.of("bootstrap.servers", args[0], "channel-name", topic,
        "value.serializer", StringSerializer.class.getName(), "partitioner.class", FailsOnce.class.getName(),
        "tracing-enabled", "false", "health-enabled", "false"));
    Arrays.stream(args).skip(1).map(pair -> pair.split("=")).forEach(pair -> attributes.put(pair[0], pair[1]));
    var source = new io.smallrye.config.PropertiesConfigSource(attributes, "attributes", 100);
    var events = new KafkaCDIEvents() {
      @Override
      public Event<Producer<?, ?>> producer() {
        return (Event<Producer<?, ?>>) Proxy.newProxyInstance(Resend.class.getClassLoader(), new Class<?>[] {Event.class}, (self, method, arguments) -> null);
      }
    };
    var sink = new KafkaSink(new KafkaConnectorOutgoingConfiguration(new SmallRyeConfigBuilder().withSources(source).build()),
        events, noBeans(), noBeans(), noBeans(), noBeans());
    var done = new CountDownLatch(4);
    Multi.createFrom().items("r1", "r2", "r3", "r4")
        .map(value -> Message.of(value, () -> CompletableFuture.runAsync(done::countDown), failure -> CompletableFuture.runAsync(done::countDown)))
        .subscribe((Flow.Subscriber<Message<String>>) sink.getSink());
    if (!done.await(60, TimeUnit.SECONDS)) throw new IllegalStateException("a record was never settled");
    List<String> stored = new ArrayList<>();
    var text = new StringDeserializer();
    try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", args[0], "auto.offset.reset", "earliest"), text, text)) {
      var partition = new TopicPartition(topic, 0);
      consumer.assign(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (stored.size() < end) consumer.poll(Duration.ofSeconds(1)).forEach(record -> stored.add(record.value()));
    }
    System.out.println(String.join(" ", stored));
    Runtime.getRuntime().halt(0);
  }
}
