package ackward.brokers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the cases of `steps` side by side. Arguments: `record` or `check`, and the recording. */
public final class Steps {
    private Steps() {}

    public static void main(String[] arguments) {
        // The trials provoke errors, and the clients log each of them.
        Logger.getLogger("").setLevel(Level.OFF);

        int status = 1;
        try {
            status = run(arguments[0].equals("record"), Path.of(arguments[1]));
        } catch (Exception e) {
            e.printStackTrace();
        } finally {
            // After a failure, the threads of a client may still run.
            System.exit(status);
        }
    }

    private static int run(boolean records, Path recording) throws Exception {
        try (Cluster shared = Cluster.withAcls(); Cluster small = Cluster.withDefaultTransactionLog()) {
            List<StepCase> cases = List.of(ReaderCases.autoCommit(shared), ReaderCases.ackMode(shared), TransactionalIdCase.on(shared),
                ExactlyOnceCase.on(shared, small), ReaderCases.groupId(shared), ApplicationIdCase.on(shared), StreamsTablesCase.on(shared));
            List<String> lines = linesOfPassed(cases);
            if (!records) {
                return compare(lines, cases.size(), Files.readAllLines(recording));
            }
            if (lines.size() < cases.size()) {
                return 1;
            }

            Files.writeString(recording, String.join("\n", lines) + "\n");
            return 0;
        }
    }

    private static List<String> linesOfPassed(List<StepCase> cases) throws InterruptedException {
        ExecutorService pool = Executors.newCachedThreadPool();
        List<Future<String>> results = cases.stream().map(one -> pool.submit(one::run)).toList();

        List<String> lines = new ArrayList<>();
        for (Future<String> result : results) {
            try {
                lines.add(result.get());
            } catch (ExecutionException e) {
                e.getCause().printStackTrace();
            }
        }
        return lines;
    }

    private static int compare(List<String> lines, int caseCount, List<String> recorded) {
        List<String> differences = lines.stream().filter(line -> !recorded.contains(line)).toList();
        differences.forEach(line -> System.out.println("not as recorded: " + line));

        int passed = lines.size() - differences.size();
        // A recorded case that no longer runs is a failure too.
        int failed = Math.max(caseCount, recorded.size()) - passed;
        System.out.println(passed + " passed, " + failed + " failed");
        return failed == 0 ? 0 : 1;
    }
}
