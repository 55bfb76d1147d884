package ackward.brokers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A process that runs loops/Host.java, and what its applications have reported. Closing it sends SIGKILL. */
final class LoopHost implements AutoCloseable {
    private final Process process;
    private final Map<Event, String> details = new ConcurrentHashMap<>();

    private record Event(String id, String name) {}

    LoopHost(List<String> options, List<String> applications, Path directory) throws IOException {
        List<String> command = new ArrayList<>(List.of("java", "-Xmx384m", "-Xss512k", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Djava.net.preferIPv4Stack=true", "-Dackward.debug=" + Boolean.getBoolean("ackward.debug")));
        command.addAll(options);
        command.add("Host");
        command.addAll(applications);

        process = new ProcessBuilder(command).directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        new Thread(() -> process.inputReader().lines().forEach(this::note)).start();
    }

    private void note(String line) {
        String[] fields = line.split(" ");
        details.put(new Event(fields[0], fields[1]), fields[2]);
    }

    /** The detail of an application's latest event of this name, or null. */
    String detail(String id, String event) {
        return details.get(new Event(id, event));
    }

    boolean hasReported(String id, String event) {
        return detail(id, event) != null;
    }

    boolean hasClosedClients(String id) {
        return hasReported(id, "closed-consumer") && hasReported(id, "closed-producer");
    }

    void await(String id, String event) {
        Trial.require(Transactions.until(180_000, () -> hasReported(id, event)), id + " to report " + event);
    }

    /** Sends one of the commands that Host.java lists. */
    void tell(String command, String argument) throws IOException {
        process.outputWriter().append(command + " " + argument + "\n").flush();
    }

    void signal(String name) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
        Trial.require(kill.waitFor() == 0, "SIG" + name + " to be sent");
    }

    /** Waits until each application is idle after this many records, is held for the kill, or has stopped. */
    void awaitRest(List<String> ids, int position) {
        for (String id : ids) {
            boolean rests = Transactions.until(180_000, () ->
                String.valueOf(position).equals(detail(id, "idle")) || hasReported(id, "held") || hasReported(id, "stopped"));
            Trial.require(rests, id + " to reach record " + position);
        }
    }

    @Override
    public void close() throws InterruptedException {
        // The process's own method would close the stream that is still being read.
        process.toHandle().destroyForcibly();
        process.waitFor();
    }
}
