import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs applications side by side until it is killed. Each argument is INSTANCE,CLASS,FAULT,FIRST_RECORD. Each line of the
 * input is `start ARGUMENT`, `continue INSTANCE` or `shut-down INSTANCE`.
 */
public final class Host {
    private static final Map<String, Script> SCRIPTS = new HashMap<>();

    private Host() {}

    public static void main(String[] arguments) {
        // The trials provoke errors, and the clients log each of them.
        Logger.getLogger("").setLevel(Level.OFF);

        for (String argument : arguments) {
            start(argument);
        }

        // The input ends if the harness dies first.
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(Host::obey);
        Runtime.getRuntime().halt(1);
    }

    private static void obey(String line) {
        String[] words = line.split(" ");
        switch (words[0]) {
            case "start" -> start(words[1]);
            case "continue" -> SCRIPTS.get(words[1]).mayContinue.complete(null);
            case "shut-down" -> SCRIPTS.get(words[1]).mustShutDown.complete(null);
            default -> throw new IllegalArgumentException(line);
        }
    }

    private static void start(String argument) {
        String[] fields = argument.split(",");
        Script script = new Script(fields[0], fields[2], Integer.parseInt(fields[3]));
        SCRIPTS.put(script.instance, script);
        new Thread(() -> run(fields[1], script)).start();
    }

    private static void run(String className, Script script) {
        try {
            var application = (Application) Class.forName(className).getDeclaredConstructor().newInstance();
            application.run(script);
        } catch (Exception thrown) {
            Throwable cause = thrown;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (Boolean.getBoolean("ackward.debug")) {
                System.err.println("loops " + script.instance + " threw " + cause);
            }
            script.report("stopped", cause.getClass().getSimpleName());
        }
    }
}
