package outside;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs the random programs, and is the code that ackward cannot see. */
public final class Outside {
    public static final StringSerializer SERIALIZER = new StringSerializer();
    private static final List<Runnable> DEFERRED = new ArrayList<>();
    private static List<String> keys;

    /** Takes the number of programs and the keys. Prints each distinct outcome of each program over all inputs. */
    public static void main(String[] args) throws Exception {
        keys = List.of(args).subList(1, args.length);
        for (int program = 0; program < Integer.parseInt(args[0]); program++) {
            var start = Class.forName("p" + program + ".Main")
                .getMethod("start", boolean.class, boolean.class, String.class, int.class, boolean.class);
            KafkaProducer.RECEIVED.clear();
            for (int input = 0; input < 72; input++) {
                DEFERRED.clear();
                String mode = List.of("x", "y", "z").get(input / 8 % 3);
                start.invoke(null, (input & 1) > 0, (input & 2) > 0, mode, input / 24, (input & 4) > 0);
            }
            for (String outcome : new TreeSet<>(KafkaProducer.RECEIVED.stream().map(Outside::outcome).toList())) {
                System.out.println("p" + program + "\t" + outcome);
            }
        }
    }

    /** The value of each key as Kafka parses it, one key at a time so that a rejected value hides no other. */
    private static String outcome(Map<String, Object> received) {
        List<String> values = new ArrayList<>();
        for (String key : keys) {
            Properties single = new Properties();
            single.put("key.serializer", StringSerializer.class);
            single.put("value.serializer", StringSerializer.class);
            if (received.containsKey(key)) single.put(key, received.get(key));
            try {
                values.add(String.valueOf(ProducerConfig.configDef().parse(single).get(key)));
            } catch (ConfigException rejected) {
                values.add("rejected");
            }
        }
        return String.join("\t", values);
    }

    public static int number() { return 77; }
    public static String key() { return "batch.size"; }
    public static Map<String, Object> map() { return Map.of("buffer.memory", 78, "ssl.protocol", "outside"); }
    public static void change(Properties map) { keys.forEach(key -> map.put(key, "79")); }
    public static void keep(Object map) { defer(() -> change((Properties) map)); }
    public static void defer(Runnable action) { DEFERRED.add(action); }
    public static void resume() { DEFERRED.forEach(Runnable::run); }
    public static void failIf(boolean fails) { if (fails) throw new IllegalStateException(); }
}
