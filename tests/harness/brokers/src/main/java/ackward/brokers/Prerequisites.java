package ackward.brokers;

import ackward.brokers.api.Sender;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Broker settings under which idempotence or transactions fail although plain sends work. */
final class Prerequisites {
    static final String QUESTION = "a 3.9.2 producer on one broker with these settings: a plain send, an idempotent send, initTransactions(), "
        + "and a commit after a second producer took the same id; with an authorizer, the client may write but lacks IdempotentWrite";
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final Map<String, String> ACLS =
        Map.of(AUTHORIZER, "kafka.security.authorizer.AclAuthorizer", "allow.everyone.if.no.acl.found", "true");
    private static final Map<String, String> THREE_REPLICAS = Map.of("transaction.state.log.replication.factor", "3");
    private static final Map<String, String> MIN_ISR_AND_OLD_FORMAT =
        Map.of("transaction.state.log.min.isr", "2", "log.message.format.version", "0.10.2");

    private Prerequisites() {}

    static void run(Rows rows) throws Exception {
        for (String release : List.of("2.7.2", "2.8.2")) {
            observe(release, ACLS, rows);
        }
        for (String release : List.of("2.8.2", "3.6.2", "3.7.0", "4.4.0")) {
            observe(release, MIN_ISR_AND_OLD_FORMAT, rows);
        }
        for (String release : List.of("2.8.2", "4.4.0")) {
            observe(release, THREE_REPLICAS, rows);
        }
    }

    private static void observe(String release, Map<String, String> settings, Rows rows) throws Exception {
        try (Broker broker = Broker.start(release, settings)) {
            if (settings.containsKey(AUTHORIZER)) {
                withholdIdempotentWrite(broker);
            }
            Sender plain = producer(broker, "enable.idempotence", "false");
            Sender idempotent = producer(broker, "enable.idempotence", "true");
            Sender first = producer(broker, "transactional.id", "shared");
            Sender second = producer(broker, "transactional.id", "shared");
            String plainSend = Observer.outcome(() -> send(plain));
            String idempotentSend = Observer.outcome(() -> send(idempotent));
            String init = Observer.outcome(first::initTransactions);
            String sharedId = null;
            if (init.equals("ok")) {
                first.begin();
                send(first);
                second.initTransactions();
                sharedId = Observer.outcome(first::commit);
            }
            rows.add("broker", release, "settings", new TreeMap<>(settings), "plain", plainSend, "idempotent", idempotentSend,
                "init", init, "shared_id", sharedId);
            List.of(plain, idempotent, first, second).forEach(Clients::close);
        }
    }

    private static Sender producer(Broker broker, String key, String value) {
        return Clients.sender("3.9.2", broker.address, Map.of(key, value, "max.block.ms", "30000"));
    }

    private static void send(Sender sender) throws Exception {
        try {
            sender.send(Broker.READY, 0, new byte[1]).get(60, TimeUnit.SECONDS);
        } catch (RuntimeException e) {
            // A producer that has already failed wraps the broker's answer.
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Once the cluster has any ACL, every other operation on it is denied. */
    private static void withholdIdempotentWrite(Broker broker) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", broker.address))) {
            admin.createAcls(List.of(allow(ResourceType.TOPIC, Broker.READY, AclOperation.WRITE),
                allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.CLUSTER_ACTION))).all().get();
        }
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
            new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }
}
