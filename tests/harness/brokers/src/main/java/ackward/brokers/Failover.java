package ackward.brokers;

import ackward.brokers.api.Sender;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.IsolationLevel;

/** Kills the leader of a three-node cluster while every producer waits for its response. */
final class Failover {
    static final String QUESTION = "three brokers; a record is replicated and the leader is killed before its response is delivered: "
        + "copies that a read_committed consumer sees, and whether the producer reported an error";
    private static final String TOPIC = "failover";

    private Failover() {}

    static void run(String release, Rows rows) throws Exception {
        List<Broker> nodes = Broker.startCluster(release);
        Broker leader = nodes.get(0);
        Broker survivor = nodes.get(1);
        Map<Trial, Sender> senders = new LinkedHashMap<>();
        try (Observer observer = new Observer(survivor)) {
            Trial.require(Transactions.until(120_000, () -> Observer.await(observer.admin.describeCluster().nodes()).size() == 3), "three brokers");
            Observer.await(observer.admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3))))).all());
            for (String client : Faults.clients(release)) {
                for (Map<String, String> config : Faults.configs(client)) {
                    Trial trial = new Trial(client, config);
                    senders.put(trial, trial.begin(survivor.throughProxy, trial.transactional ? Map.of("transaction.timeout.ms", "900000") : Map.of()));
                    Trial.await(Trial.send(senders.get(trial), TOPIC, 0, "warm-up"));
                }
            }
            leader.proxy.mute(true);
            Map<Trial, Future<Long>> futures = new HashMap<>();
            senders.forEach((trial, sender) -> futures.put(trial, Trial.send(sender, TOPIC, 0, trial.id)));
            List<String> ids = senders.keySet().stream().map(trial -> trial.id).toList();
            // Consumers read up to the high watermark, so a record that can be read has been replicated.
            Trial.require(Transactions.until(25_000, () -> observer.read(TOPIC, 0, 0).values().containsAll(ids)), "every record to be replicated");
            leader.close();
            Map<Trial, String> failures = new HashMap<>();
            senders.forEach((trial, sender) -> failures.put(trial, Trial.failure(() -> {
                Trial.await(futures.get(trial));
                trial.commit(sender);
            })));
            failures.forEach((trial, failure) -> {
                if (failure != null && trial.transactional) {
                    trial.begin(survivor.address, Map.of());
                }
            });
            Trial.require(Transactions.until(60_000, () -> observer.lastOffsets(TOPIC, 1, IsolationLevel.READ_COMMITTED)
                .equals(observer.lastOffsets(TOPIC, 1, IsolationLevel.READ_UNCOMMITTED))), "no open transaction");
            var visible = observer.read(TOPIC, 0, 0, "read_committed").values();
            senders.keySet().forEach(trial -> rows.add("broker", release, "client", trial.client, "config", Line.sorted(trial.config),
                "copies", Collections.frequency(visible, trial.id), "error", failures.get(trial)));
        } finally {
            senders.keySet().forEach(Trial::close);
            nodes.forEach(Broker::close);
        }
    }
}
