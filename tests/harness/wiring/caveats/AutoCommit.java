import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

/** Starts a listener container and prints the enable.auto.commit that its consumer gets. Argument: BROKERS */
public class AutoCommit {
  public static class Probe extends StringDeserializer {
    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
      System.out.println(settings.containsKey("enable.auto.commit") ? settings.get("enable.auto.commit") : "unset");
      Runtime.getRuntime().halt(0);
    }
  }

  public static void main(String[] args) throws Exception {
    var factory = new DefaultKafkaConsumerFactory<String, String>(new HashMap<>(
        Map.of("bootstrap.servers", args[0], "group.id", "probe", "key.deserializer", Probe.class, "value.deserializer", Probe.class)));
    var properties = new ContainerProperties("orders");
    properties.setMissingTopicsFatal(false);
    properties.setMessageListener((MessageListener<String, String>) record -> {});
    new KafkaMessageListenerContainer<>(factory, properties).start();
    Thread.sleep(60_000);
    Runtime.getRuntime().halt(1);
  }
}
