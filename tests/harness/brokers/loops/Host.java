import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs applications side by side until it is killed. Each argument is ID,CLASS,FAULT,FIRST_RECORD. */
public final class Host {
    private Host() {}

    public static void main(String[] arguments) throws IOException {
        // The trials provoke errors, and the clients log each of them.
        Logger.getLogger("").setLevel(Level.OFF);

        for (String argument : arguments) {
            String[] fields = argument.split(",");
            Script script = new Script(fields[0], fields[2], Integer.parseInt(fields[3]));
            new Thread(() -> run(fields[1], script)).start();
        }

        // The input ends if the harness dies first.
        System.in.read();
        Runtime.getRuntime().halt(1);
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
                System.err.println("loops " + script.id + " threw " + cause);
            }
            script.report("stopped", cause.getClass().getSimpleName());
        }
    }
}
