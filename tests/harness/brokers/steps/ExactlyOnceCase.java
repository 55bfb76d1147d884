package ackward.brokers;

import ackward.brokers.StepCase.Variant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.streams.StreamsBuilder;

/** A Streams job that copies a topic gets exactly-once: does it still run? */
final class ExactlyOnceCase {
    private static final String APPLICATION = "ledger";
    private static final String COMMON = Job.COMMON + "application.id=" + APPLICATION + "\n";
    private static final String BEFORE = COMMON + "processing.guarante=exactly_once_v2\n";
    private static final String AFTER = COMMON + "processing.guarantee=exactly_once_v2\n";

    private ExactlyOnceCase() {}

    /** The order of the trials matters: an ACL and a broker stay once they are added. */
    static StepCase on(Cluster withAcls, Cluster small) {
        return new StepCase("exactly-once", "streams.properties", BEFORE, AFTER, List.of(
            new Variant("before", Outcome.PROCESSES, id -> copyAsUser(withAcls, id, BEFORE)),
            new Variant("edit-alone", Outcome.DIES, id -> copyAsUser(withAcls, id, AFTER)),
            new Variant("edit-and-step", Outcome.PROCESSES, id -> {
                withAcls.allow(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, APPLICATION);
                return copyAsUser(withAcls, id, AFTER);
            }),
            new Variant("before-on-one-broker", Outcome.PROCESSES, id -> copy(small, id, small.loadWithState(BEFORE, id))),
            new Variant("edit-on-one-broker", Outcome.STALLS, id -> copy(small, id, small.loadWithState(AFTER, id))),
            new Variant("edit-on-three-brokers", Outcome.PROCESSES, id -> {
                small.growToThreeBrokers();
                return copy(small, id, small.loadWithState(AFTER, id));
            })));
    }

    private static Outcome copyAsUser(Cluster cluster, String id, String file) throws Exception {
        cluster.allow(AclOperation.ALL, ResourceType.TOPIC, id);
        cluster.allow(AclOperation.ALL, ResourceType.GROUP, APPLICATION);

        Properties settings = cluster.loadWithState(file, id);
        cluster.logIn(settings);
        return copy(cluster, id, settings);
    }

    private static Outcome copy(Cluster cluster, String id, Properties settings) throws Exception {
        String input = cluster.createTopic(id + ".in");
        String output = cluster.createTopic(id + ".out");
        cluster.write(input, "entry");

        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(input).to(output);

        try (Job job = new Job(cluster, builder, settings)) {
            Wait.until("the job writes, dies or times out", () -> cluster.hasRecords(output) || job.hasDied() || job.isRetryingInit());
            if (job.hasDiedOf(TransactionalIdAuthorizationException.class)) {
                return Outcome.of(cluster.read(output), Map.of(List.of(), Outcome.DIES));
            }
            if (job.isRetryingInit() && !cluster.hasTransactionLog()) {
                List<String> written = cluster.read(output);
                // The job cannot stop inside initTransactions(), which would take another minute to time out.
                cluster.growToThreeBrokers();
                return Outcome.of(written, Map.of(List.of(), Outcome.STALLS));
            }

            job.await("the job has written", () -> cluster.hasRecords(output));
            return Outcome.of(cluster.read(output), Map.of(List.of("entry"), Outcome.PROCESSES));
        }
    }
}
