package dev.postage.report.cli;

import dev.postage.report.console.ClosedPipe;
import dev.postage.report.console.Console;
import dev.postage.report.console.Progress;
import dev.postage.report.console.SummaryLine;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.sample.Printed;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** A console whose streams are kept. */
public final class TestConsole {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Console console;

    public TestConsole(Path directory, Map<String, String> environment) {
        this(directory, environment, false);
    }

    public TestConsole(Path directory, Map<String, String> environment, boolean terminal) {
        console = new Console(
                new Console.Streams(stream(out), stream(err), terminal, terminal, new ClosedPipe()),
                environment,
                directory,
                new SummaryLine(),
                new Progress());
    }

    private static PrintStream stream(ByteArrayOutputStream octets) {
        return new PrintStream(octets, true, StandardCharsets.UTF_8);
    }

    public Console console() {
        return console;
    }

    public int execute(String... arguments) {
        return Postage.execute(console, new Cleanup(), arguments);
    }

    /** Standard output, {@linkplain Printed#unwrapped unwrapped}. */
    public String out() {
        return Printed.unwrapped(rawOut());
    }

    /** Standard output with its line breaks. */
    public String rawOut() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Standard error, {@linkplain Printed#unwrapped unwrapped}. */
    public String err() {
        return Printed.unwrapped(rawErr());
    }

    /** Standard error with its line breaks. */
    public String rawErr() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
