import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads one project a line, writes its files into the working directory, and prints what a probe observes. */
final class Projects {
    static final Gson JSON = new Gson();

    static final class Project {
        Map<String, String> files;
        List<String> profiles;
        Map<String, Object> variables = Map.of();
    }

    interface Probe {
        /** Starts the project and returns the configuration of each client by name. */
        Map<String, Map<?, ?>> clients(Project project) throws Exception;
    }

    static void answer(Probe probe) throws Exception {
        PrintStream answers = System.out;
        System.setOut(System.err);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) {
            Project project = JSON.fromJson(line, Project.class);
            for (var file : project.files.entrySet()) {
                Path path = Path.of(file.getKey()).toAbsolutePath();
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
            }
            answers.println(JSON.toJson(observe(probe, project)));
            for (String path : project.files.keySet()) Files.delete(Path.of(path));
        }
    }

    private static Map<String, Object> observe(Probe probe, Project project) {
        try {
            Map<String, Map<String, String>> clients = new TreeMap<>();
            probe.clients(project).forEach((name, config) -> {
                Map<String, String> settings = new TreeMap<>();
                config.forEach((key, value) -> settings.put(key.toString(), text(value)));
                clients.put(name, settings);
            });
            return Map.of("clients", clients);
        } catch (Exception failure) {
            Throwable cause = failure;
            while (cause.getCause() != null) cause = cause.getCause();
            String message = cause.getClass().getSimpleName() + ": " + cause.getMessage();
            return Map.of("fails", message.substring(0, Math.min(120, message.length())));
        }
    }

    private static String text(Object value) {
        if (value instanceof Class<?> type) return type.getName();
        if (value instanceof Collection<?> items) return items.stream().map(Projects::text).collect(Collectors.joining(","));
        return String.valueOf(value);
    }
}
