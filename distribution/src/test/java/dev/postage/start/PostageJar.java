package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * {@code postage.jar} in a folder with nothing else of Postage.
 *
 * @param folder where it lies, and where programs run
 */
record PostageJar(Path folder) {
    static final Path BUILT = Path.of("target", "postage.jar");

    /** Puts a copy into a new folder with this name. */
    static PostageJar in(Path parent, String name) throws IOException {
        Path folder = Files.createDirectory(parent.resolve(name));
        Files.copy(BUILT, folder.resolve("postage.jar"));
        return new PostageJar(folder);
    }

    /** Runs {@code java} with these words here, in the JVM of this test; returns what it printed on both streams. */
    String java(int expectedExit, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // these JVMs are too short-lived for the optimising compiler and the concurrent collector to pay off
        Collections.addAll(command, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
        Collections.addAll(command, words);
        return run(expectedExit, Map.of(), command);
    }

    /** Runs a command here, with these variables besides those of this test; returns what it printed on both streams. */
    String run(int expectedExit, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        Path printed = folder.resolve("printed");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile());
        builder.environment().put("POSTAGE_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        int exit = builder.start().waitFor();
        String text = unwrapped(Files.readString(printed, StandardCharsets.UTF_8));
        assertThat(exit).as(text).isEqualTo(expectedExit);
        return text;
    }

    /** Joins the lines of each sentence that was wrapped, so that a test need not know where it breaks. */
    private static String unwrapped(String text) {
        String joined = text.replaceAll("(?m)^(( *)\\S(?:(?!  ).){79,})\\R\\2 {4}(?=\\S)(?!.*  )", "$1 ");
        return joined.equals(text) ? text : unwrapped(joined);
    }
}
