package dev.postage.junit;

import java.io.File;
import java.io.IOException;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;

/**
 * An agent on the test JVM's command line. Java agents are recognised by their main class, because builds rename their jars.
 *
 * @param word the whole option, with the agent's arguments
 */
record AgentOption(String word) {
    private static final String JAVA = "-javaagent:";

    /** Coverage agents, debuggers, profilers, helpers of IDEs and build tools, and Postage itself. */
    private static final Pattern OBSERVING_CLASSES = Pattern.compile("(org\\.jacoco|com\\.intellij|kotlinx\\.kover"
            + "|com\\.sun\\.tdk\\.jcov|org\\.pitest|org\\.eclipse\\.jdt|org\\.netbeans|kotlinx\\.coroutines\\.debug"
            + "|(org|com)\\.gradle|com\\.zeroturnaround|org\\.hotswap|io\\.pyroscope|io\\.prometheus\\.jmx|org\\.jolokia"
            + "|com\\.jprofiler|dev\\.postage\\.agent)\\..*");

    private static final Pattern OBSERVING_LIBRARIES =
            Pattern.compile("(?i).*(jdwp|prof|yjpagent|jrebel|memory_agent|native-image-agent).*");

    private static final Pattern MOCKING = Pattern.compile("(org\\.mockito|net\\.bytebuddy\\.agent)\\..*");

    /** The agents that would report each message of the measured JVM to their service as a test of its own. */
    private static final Pattern REPORTING = Pattern.compile("datadog\\..*");

    static boolean is(String option) {
        return option.startsWith(JAVA) || option.startsWith("-agentlib:") || option.startsWith("-agentpath:");
    }

    /** Whether the agent watches the program without changing what it does. */
    boolean onlyObserves() {
        return isJava()
                ? OBSERVING_CLASSES.matcher(mainClass()).matches()
                : OBSERVING_LIBRARIES.matcher(fileName()).matches();
    }

    /** Whether all it does is give a mocking library access to instrumentation. */
    boolean servesMocks() {
        return isJava() && MOCKING.matcher(mainClass()).matches();
    }

    /** Whether it is safe to load in the measured JVM too. Nothing is known about native agents. */
    boolean canRunTwice() {
        return isJava() && !REPORTING.matcher(mainClass()).matches();
    }

    /** The option without folders and arguments, which may hold credentials. */
    String name() {
        return word.substring(0, word.indexOf(':') + 1) + fileName();
    }

    private boolean isJava() {
        return word.startsWith(JAVA);
    }

    private String fileName() {
        return new File(path()).getName();
    }

    private String path() {
        return word.substring(word.indexOf(':') + 1).split("=", 2)[0];
    }

    private String mainClass() {
        try (JarFile jar = new JarFile(path())) {
            Manifest manifest = jar.getManifest();
            String name = manifest == null ? null : manifest.getMainAttributes().getValue("Premain-Class");
            return name == null ? "" : name;
        } catch (IOException e) {
            // the measured JVM cannot load it either, and says why
            return "";
        }
    }
}
