package dev.postage.codec.amqp.cli;

import dev.postage.codec.input.TextInput;
import dev.postage.codec.json.JsonException;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Runs the real command line. */
final class CommandLine {
    private CommandLine() {}

    /** How it ended and what it printed. */
    record Outcome(int code, String out, String err) {
        List<JsonObject> objects() throws JsonException {
            List<JsonObject> objects = new ArrayList<>();
            for (String line : out.lines().toList()) {
                objects.add((JsonObject) JsonReader.read(line));
            }
            return objects;
        }
    }

    /** Runs a command in this JVM. */
    static Outcome run(byte[] input, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Main.run(
                words,
                TextInput::utf8,
                new ByteArrayInputStream(input),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Outcome(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    static Outcome runLines(List<String> lines, String... words) {
        return run((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8), words);
    }

    /**
     * Runs a command in a JVM of its own.
     *
     * @param folder for what it reads and prints
     */
    static Outcome runAsProcess(Path folder, byte[] input, String... words) throws IOException, InterruptedException {
        Path in = Files.write(folder.resolve("in"), input);
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                Path.of("target", "classes").toString(),
                "dev.postage.codec.amqp.cli.Main"));
        Collections.addAll(command, words);
        int code = new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start()
                .waitFor();
        return new Outcome(code, Files.readString(out), Files.readString(err));
    }
}
