package ackward.brokers;

import ackward.brokers.api.Sender;
import java.util.List;
import java.util.Map;

/** Sends one record with librdkafka, which accepts values of `acks` that a broker does not. */
final class Acks {
    static final String QUESTION = "the error of one send with each value of acks, null if there is none, and the copies in the log";

    private Acks() {}

    static void run(Broker broker, Rows rows) {
        try (Observer observer = new Observer(broker)) {
            for (String client : List.of("librdkafka-2.0.2", "librdkafka-2.12.1")) {
                for (String acks : List.of("all", "2")) {
                    try (Trial trial = new Trial(client, Map.of("acks", acks))) {
                        observer.topic(trial.id, 1);
                        Sender sender = trial.producer(broker.address, Map.of());

                        String error = Trial.failure(() -> Trial.await(Trial.send(sender, trial.id, 0, "A")));
                        int copies = observer.read(trial.id, 0, 0).size();
                        rows.add("broker", broker.release, "client", client, "acks", acks, "error", error, "copies", copies);
                    }
                }
            }
        }
    }
}
