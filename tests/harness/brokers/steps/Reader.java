package ackward.brokers;

import java.util.Properties;
import java.util.function.Consumer;

/** A running application that consumes one topic. Closing it is an orderly shutdown. */
interface Reader extends AutoCloseable {
    /** Whether it will receive a record that is written now. */
    boolean isReady();

    interface Code {
        Reader start(Properties settings, String topic, Consumer<String> process);
    }
}
