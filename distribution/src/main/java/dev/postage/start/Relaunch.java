package dev.postage.start;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.lang.management.ManagementFactory;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Continues the command in a second JVM, if this one is too old for Postage. The second JVM learns this one's home, and
 * measures programs on it.
 */
@SuppressWarnings("JdkObsolete") // Java 8 takes the charset of a URL only by name
final class Relaunch {
    /** The command line reads this system property as the user's JDK. */
    private static final String USER_JDK = "postage.user.java.home";

    private static final List<String> OPTION_VARIABLES =
            Arrays.asList("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The options in those variables are meant for the user's JDK, and a newer one would refuse to start with some. */
    private static final List<String> TOLERANCE =
            Arrays.asList("-XX:+IgnoreUnrecognizedVMOptions", "-Djava.security.manager=disallow");

    /**
     * A file such as {@code /dev/fd/63}, which a shell passes for {@code <(command)}, alone or as an option's value.
     */
    private static final Pattern DESCRIPTOR = Pattern.compile("(--?[\\w-]+=)?/(?:dev|proc/self)/fd/([3-9]|[1-9]\\d+)");

    private Relaunch() {}

    /** Runs the command on the JDK in this folder, with this process's streams, and returns its exit code. */
    static int run(File home, File jar, String[] arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(new File(home, "bin/java").getPath());
        command.addAll(TOLERANCE);
        command.addAll(ownOptions(jvmOptions(), System.getenv()));
        command.add("-D" + USER_JDK + "=" + System.getProperty("java.home"));
        command.add("-jar");
        command.add(jar.getPath());
        for (String argument : arguments) {
            command.add(encoded(withOwnDescriptor(argument)));
        }
        Process process = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process)));
        return process.waitFor();
    }

    private static List<String> jvmOptions() {
        try {
            return ManagementFactory.getRuntimeMXBean().getInputArguments();
        } catch (ExceptionInInitializerError e) {
            // JDK 17 and 21 fail here if the locale cannot represent the working directory's name. The command explains
            // that.
            return Collections.emptyList();
        }
    }

    /** Leaves out the options from variables. The second JVM reads those itself, and they may contain secrets. */
    static List<String> ownOptions(List<String> options, Map<String, String> environment) {
        StringBuilder inherited = new StringBuilder();
        for (String name : OPTION_VARIABLES) {
            inherited.append(environment.getOrDefault(name, "")).append(' ');
        }
        String words = " " + plain(inherited.toString());
        List<String> own = new ArrayList<>();
        for (String option : options) {
            if (!words.contains(" " + plain(option) + " ")) {
                own.add(option);
            }
        }
        return own;
    }

    /** The JVM splits a variable at any white space, and drops its quotes. */
    private static String plain(String options) {
        return options.replaceAll("[\"']", "").replaceAll("\\s", " ");
    }

    /**
     * Only the standard streams are inherited, so in the second JVM any other descriptor would be a different file.
     * Linux lets it open those of this process.
     *
     * @throws FileNotFoundException on a system that does not
     */
    private static String withOwnDescriptor(String argument) throws IOException {
        Matcher descriptor = DESCRIPTOR.matcher(argument);
        if (!descriptor.matches()) {
            return argument;
        }
        File own = new File("/proc/self/fd");
        if (!own.isDirectory()) {
            throw new FileNotFoundException(argument + " cannot be passed on to the JDK " + PostageJdk.RELEASE
                    + " that Postage runs on. Give a file name instead");
        }
        return descriptor.replaceFirst("$1" + own.getCanonicalPath() + "/$2");
    }

    /** Without this, the locale could replace letters, and Windows would drop quotes and expand wildcards. */
    static String encoded(String argument) throws UnsupportedEncodingException {
        return URLEncoder.encode(argument, "UTF-8").replace("*", "%2A");
    }

    /** The arguments as the user gave them, whether this is the first JVM or the second. */
    static String[] originalArguments(String[] arguments) throws UnsupportedEncodingException {
        String[] original = arguments.clone();
        if (System.getProperty(USER_JDK) != null) {
            for (int i = 0; i < original.length; i++) {
                original[i] = URLDecoder.decode(original[i], "UTF-8");
            }
        }
        return original;
    }

    /** Passes a signal on, and waits while the command cleans up and writes its results. */
    private static void stop(Process process) {
        // Windows sends Ctrl-C to both processes, and could only kill the second
        if (File.separatorChar == '/') {
            process.destroy();
        }
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
