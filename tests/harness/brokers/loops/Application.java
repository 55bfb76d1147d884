import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** Copies the input to the topic that is named after its trial. */
interface Application {
    String BROKER = System.getProperty("broker");
    String INPUT = System.getProperty("input");

    void run(Script script) throws Exception;

    /** Loads a file of the trial, and replaces only its address and ids. */
    static Properties load(Script script, String file) throws IOException {
        Properties settings = new Properties();
        try (var reader = Files.newBufferedReader(Path.of(script.id, file))) {
            settings.load(reader);
        }

        List.of("bootstrap.servers", "spring.kafka.bootstrap-servers").forEach(key -> settings.replace(key, BROKER));
        List.of("group.id", "spring.kafka.consumer.group-id").forEach(key -> settings.replace(key, script.id));
        settings.replace("transactional.id", script.instance);
        return settings;
    }
}
