package org.apache.kafka.clients.producer;

import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;

/** Takes the place of the real class: it copies the properties in the same way, but opens no connection. */
public final class KafkaProducer<K, V> {
    public static final Set<Map<String, Object>> RECEIVED = new HashSet<>();

    public KafkaProducer(Properties properties, Serializer<K> keys, Serializer<V> values) {
        RECEIVED.add(Map.copyOf(Utils.propsToMap(properties)));
    }
}
