package ackward.brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the scenario in steps/ in a JVM of its own, because its applications need newer clients than this one has. */
final class StepsProcess {
    private StepsProcess() {}

    /** The mode is `record` or `check`. Returns the exit status. */
    static int run(String mode, Path fixtures) throws IOException, InterruptedException {
        Path target = Path.of(System.getProperty("ackward.target"));
        String classes = Files.readString(target.resolve("steps.classpath")).strip();

        List<String> command = new ArrayList<>(List.of("java", "-Xmx384m", "-Xss512k", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Djava.net.preferIPv4Stack=true"));
        System.getProperties().stringPropertyNames().stream().filter(name -> name.startsWith("ackward."))
            .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-cp", classes, "ackward.brokers.Steps", mode, fixtures.resolve("steps.jsonl").toString()));

        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
