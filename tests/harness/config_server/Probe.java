import com.google.gson.Gson;
import io.micrometer.observation.ObservationRegistry;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.jgit.api.Git;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.cloud.config.client.ConfigClientProperties;
import org.springframework.cloud.config.client.ConfigServicePropertySourceLocator;
import org.springframework.cloud.config.server.EnableConfigServer;
import org.springframework.cloud.config.server.environment.EnvironmentRepository;
import org.springframework.cloud.config.server.environment.JGitEnvironmentProperties;
import org.springframework.cloud.config.server.environment.JGitEnvironmentRepository;
import org.springframework.cloud.config.server.environment.NativeEnvironmentProperties;
import org.springframework.cloud.config.server.environment.NativeEnvironmentRepository;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Reads one project a line, serves its repository, and prints the Kafka settings that the config client ends up with for
 * each request. One server serves all projects: only its git or native backend is replaced. No Kafka client is created.
 */
public final class Probe {
    private static volatile EnvironmentRepository backend;

    record Request(String application, List<String> profiles) {}

    record Project(Map<String, String> files, String backend, List<String> search, String module,
            Map<String, Object> variables, List<Request> requests) {}

    record Answer(Map<String, String> producer, Map<String, String> consumer, List<String> sources) {}

    @EnableConfigServer
    @EnableAutoConfiguration
    static class Server {
        @Bean
        EnvironmentRepository currentBackend() {
            return (application, profile, label) -> backend.findOne(application, profile, label);
        }
    }

    static class Application {}

    public static void main(String[] arguments) throws Exception {
        PrintStream answers = System.out;
        System.setOut(System.err);
        Gson json = new Gson();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        try (var server = builder(Server.class).lazyInitialization(true).run("--server.address=127.0.0.1", "--server.port=0")) {
            String uri = "http://127.0.0.1:" + server.getEnvironment().getProperty("local.server.port");
            for (String line; (line = input.readLine()) != null; ) {
                Project project = json.fromJson(line, Project.class);
                Path root = write(project);
                backend = project.backend.equals("git")
                        ? gitBackend(root.resolve("config"), project.search, server.getEnvironment())
                        : nativeBackend(root.resolve("server"), project.search, server.getEnvironment());
                List<Answer> results = new ArrayList<>();
                for (Request request : project.requests) results.add(ask(uri, root, project, request));
                answers.println(json.toJson(results));
            }
        }
    }

    private static SpringApplicationBuilder builder(Class<?> source) {
        return new SpringApplicationBuilder(source).bannerMode(Banner.Mode.OFF).logStartupInfo(false);
    }

    private static Path write(Project project) throws Exception {
        Path root = Files.createTempDirectory("project");
        for (var file : project.files.entrySet()) {
            Path path = root.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return root;
    }

    private static EnvironmentRepository gitBackend(Path directory, List<String> paths, ConfigurableEnvironment server) throws Exception {
        try (Git git = Git.init().setDirectory(directory.toFile()).setInitialBranch("main").call()) {
            git.add().addFilepattern(".").call();
            git.commit().setMessage("Add the files").call();
        }
        var properties = new JGitEnvironmentProperties();
        properties.setUri(directory.toUri().toString());
        if (!paths.isEmpty()) properties.setSearchPaths(paths.toArray(String[]::new));
        return new JGitEnvironmentRepository(server, properties, ObservationRegistry.NOOP);
    }

    private static EnvironmentRepository nativeBackend(Path module, List<String> locations, ConfigurableEnvironment server) throws Exception {
        var properties = new NativeEnvironmentProperties();
        properties.setSearchLocations(locations.toArray(String[]::new));
        var repository = new NativeEnvironmentRepository(server, properties, ObservationRegistry.NOOP);
        ClassLoader resources = resources(module);
        return (application, profile, label) -> withLoader(resources, () -> repository.findOne(application, profile, label));
    }

    private static Answer ask(String uri, Path root, Project project, Request request) throws Exception {
        ConfigurableEnvironment environment = clientEnvironment(uri, project, request);
        // Without a module, the result is the server's answer to one request, in the server's order.
        if (project.module == null) {
            var client = new ConfigClientProperties(environment);
            client.setUri(new String[] {uri});
            client.setFailFast(true);
            new ConfigServicePropertySourceLocator(client).locateCollection(environment).forEach(environment.getPropertySources()::addLast);
            ConfigurationPropertySources.attach(environment);
            return observe(environment);
        }
        return withLoader(resources(root.resolve("module")), () -> {
            try (var context = builder(Application.class).web(WebApplicationType.NONE).environment(environment).run()) {
                return observe(context.getEnvironment());
            }
        });
    }

    private static ConfigurableEnvironment clientEnvironment(String uri, Project project, Request request) throws Exception {
        Map<String, Object> arguments = new HashMap<>(Map.of(
                "spring.cloud.config.uri", uri,
                // The server's jar, which shares the class path, disables the client by default.
                "spring.cloud.config.enabled", true,
                "spring.cloud.config.fail-fast", true,
                "spring.cloud.bootstrap.enabled", "bootstrap".equals(project.module)));
        if (!request.profiles.isEmpty()) arguments.put("spring.profiles.active", String.join(",", request.profiles));
        if (project.module == null) arguments.put("spring.application.name", request.application);
        var constructor = Class.forName("org.springframework.boot.ApplicationEnvironment").getDeclaredConstructor();
        constructor.setAccessible(true);
        var environment = (ConfigurableEnvironment) constructor.newInstance();
        var sources = environment.getPropertySources();
        sources.replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", project.variables));
        sources.addFirst(new MapPropertySource("arguments", arguments));
        if (project.module == null) environment.setActiveProfiles(request.profiles.toArray(String[]::new));
        return environment;
    }

    private static Answer observe(ConfigurableEnvironment environment) {
        var kafka = Binder.get(environment).bindOrCreate("spring.kafka", KafkaProperties.class);
        var sources = environment.getPropertySources().stream().map(PropertySource::getName).toList();
        return new Answer(texts(kafka.buildProducerProperties(null)), texts(kafka.buildConsumerProperties(null)), sources);
    }

    private static Map<String, String> texts(Map<String, Object> settings) {
        Map<String, String> texts = new HashMap<>();
        settings.forEach((key, value) -> texts.put(key, value.toString()));
        return texts;
    }

    private static ClassLoader resources(Path module) throws Exception {
        return new URLClassLoader(new URL[] {module.resolve("src/main/resources").toUri().toURL()}, Probe.class.getClassLoader());
    }

    private static <T> T withLoader(ClassLoader loader, Supplier<T> action) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return action.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
