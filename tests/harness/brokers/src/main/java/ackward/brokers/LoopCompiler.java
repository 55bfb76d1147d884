package ackward.brokers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles the text of each loop, and the classes in loops/, against one release of the client. */
final class LoopCompiler {
    private LoopCompiler() {}

    /** Returns the class path that runs them. */
    static String compile(List<LoopCase> cases, String client, Path directory) throws IOException {
        String template = Files.readString(LoopCase.SOURCES.resolve("loop-class.txt"));
        Files.createDirectories(directory);
        for (LoopCase one : cases) {
            if (one.code() != null) {
                String source = template.replace("$NAME", one.className()).replace("$LOOP", one.code());
                Files.writeString(directory.resolve(one.className() + ".java"), source);
            }
        }

        String jars = jars(client);
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-proc:none", "-cp", jars, "-d", directory.toString()));
        arguments.addAll(sources(directory));
        arguments.addAll(sources(LoopCase.SOURCES));
        if (client.equals(LoopCase.NEWEST)) {
            arguments.addAll(sources(LoopCase.SOURCES.resolve("spring")));
        }

        int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        Trial.require(status == 0, "the loops to compile with " + client);
        return directory + File.pathSeparator + jars;
    }

    /** The jars of `pauses`, which include Spring's, with this release of the client. */
    private static String jars(String client) throws IOException {
        String all = Files.readString(Path.of(System.getProperty("ackward.target"), "pauses.classpath")).strip();
        Path own = Path.of(System.getProperty("ackward.jars"), "kafka-clients-" + client + ".jar");
        return Stream.of(all.split(File.pathSeparator))
            .map(jar -> jar.contains("/kafka-clients-") ? own.toString() : jar)
            .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> sources(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::toString).filter(name -> name.endsWith(".java")).toList();
        }
    }
}
