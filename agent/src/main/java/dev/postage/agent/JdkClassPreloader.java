package dev.postage.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A program that loads the commonly used JDK classes without initialising them. Postage runs it with the agent before a
 * measurement, to fill the cache of instrumented JDK classes.
 */
public final class JdkClassPreloader {
    /** The JDK's own list for class data sharing: one name per line, mixed with comments and call sites. */
    private static final Path LIST = Path.of(System.getProperty("java.home"), "lib", "classlist");

    /** Common classes that the JDK's list lacks, because it is generated from a few small programs. */
    private static final String MORE = "jdk-classes.txt";

    private JdkClassPreloader() {}

    /**
     * Loads the listed classes. Small runtime images lack the JDK's list, which only leaves more to instrument later.
     */
    public static void main(String[] arguments) throws IOException {
        if (Files.isReadable(LIST)) {
            load(Files.readAllLines(LIST));
        }
        try (InputStream more = JdkClassPreloader.class.getResourceAsStream(MORE)) {
            if (more == null) {
                throw new IOException(MORE + " is missing from the agent's jar");
            }
            load(new String(more.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList());
        }
    }

    private static void load(List<String> lines) {
        for (String line : lines) {
            if (!line.isEmpty() && Character.isJavaIdentifierStart(line.charAt(0))) {
                loadClass(line.split(" ", 2)[0].replace('/', '.'));
            }
        }
    }

    private static void loadClass(String name) {
        try {
            Class.forName(name, false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            // not in this JDK, or a hidden class; a program that needs it gets it instrumented on demand
            return;
        }
    }
}
