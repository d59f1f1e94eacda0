package dev.postage.report.console;

import dev.postage.plugin.BuildServer;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.files.OutputFile;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The streams, environment and working directory of a command.
 *
 * @param environment the environment variables
 * @param directory what relative file names are resolved against
 * @param summary holds back the last line of the result
 * @param progress says what a long command is doing, once it has been started
 */
public record Console(
        Streams streams, Map<String, String> environment, Path directory, SummaryLine summary, Progress progress) {
    private static final int USUAL_WIDTH = 80;
    private static final Pattern COLUMNS = Pattern.compile("(?<![0-9])[1-9][0-9]{0,3}$");

    public Console {
        environment = Map.copyOf(environment);
        progress.quoteOn(streams.err);
    }

    /**
     * The standard streams, and whether each is a terminal.
     *
     * @param out receives the result and nothing else
     * @param err receives progress, failures and the output of measured programs
     * @param closedPipe watches {@code out}
     */
    public record Streams(
            PrintStream out, PrintStream err, boolean outIsTerminal, boolean errIsTerminal, ClosedPipe closedPipe) {}

    /** The console of this process. It writes UTF-8 in every locale. */
    public static Console ofProcess() {
        Progress progress = new Progress();
        ClosedPipe closedPipe = new ClosedPipe();
        return new Console(
                new Console.Streams(
                        stream(closedPipe.watching(new FileOutputStream(FileDescriptor.out)), progress),
                        stream(new FileOutputStream(FileDescriptor.err), progress),
                        StandardStream.OUT.isTerminal(),
                        StandardStream.ERR.isTerminal(),
                        closedPipe),
                LocaleCheck.environment(),
                Path.of("").toAbsolutePath(),
                new SummaryLine(),
                progress);
    }

    private static PrintStream stream(OutputStream target, Progress progress) {
        return new PrintStream(progress.yieldingTo(target), true, StandardCharsets.UTF_8);
    }

    public PrintStream out() {
        return streams.out;
    }

    public PrintStream err() {
        return streams.err;
    }

    /** Whether a part of the result could not be written, although somebody was waiting for it. */
    public boolean hasLostOutput() {
        // a PrintStream swallows its errors
        return out().checkError() && !streams.closedPipe.wasSeen();
    }

    /** Whether progress is a line that updates itself: on a terminal, but not on a build server. */
    public boolean showsProgress() {
        return streams.errIsTerminal && !isOnBuildServer();
    }

    public boolean isOnBuildServer() {
        return BuildServer.variable(environment).isPresent();
    }

    /** Whether the environment asks for the details of every report. */
    public boolean isVerbose() {
        return Boolean.parseBoolean(environment.get(Verbosity.VARIABLE));
    }

    /** Whether text for this stream may be coloured. */
    public boolean coloured(PrintStream stream) {
        boolean terminal = stream.equals(out()) ? streams.outIsTerminal : streams.errIsTerminal;
        return terminal && !isSet("NO_COLOR") && !"dumb".equals(environment.get("TERM"));
    }

    /** Prints a warning or an error on {@code err}, after the program's name. */
    public void note(String sentence) {
        say("postage: " + sentence);
    }

    /** Prints a message on {@code err}, wrapped to the width of a report. */
    public void say(String message) {
        // in one piece, because other threads may print too
        err().println(String.join(System.lineSeparator(), LineBreaks.of(message)));
    }

    /** Prints the end of a program's output, set off from Postage's own. */
    public static void quote(PrintStream stream, List<String> lines) {
        lines.forEach(line -> stream.println("  | " + line));
    }

    /**
     * Checks, before any work is done, that the files which the user named can be written.
     *
     * @throws IOException if one of them cannot
     */
    public void requireWritable(List<Optional<Path>> files) throws IOException {
        for (Path file : files.stream().flatMap(Optional::stream).toList()) {
            OutputFile.require(directory.resolve(file));
        }
    }

    /**
     * Writes a file if the user asked for it.
     *
     * @throws IOException if it cannot be written
     */
    public void write(Optional<Path> file, Supplier<String> text) throws IOException {
        if (file.isPresent()) {
            OutputFile.write(directory.resolve(file.get()), text.get());
        }
    }

    /** The number of columns of the terminal that {@code err} goes to. */
    public int width() {
        // shells do not export COLUMNS, but other tools set it for their children
        return columns(environment.getOrDefault("COLUMNS", ""))
                .or(() -> streams.errIsTerminal ? columns(StandardStream.ERR.size()) : Optional.empty())
                .orElse(USUAL_WIDTH);
    }

    private static Optional<Integer> columns(String text) {
        Matcher number = COLUMNS.matcher(text);
        return number.find() ? Optional.of(Integer.valueOf(number.group())) : Optional.empty();
    }

    private boolean isSet(String variable) {
        return !environment.getOrDefault(variable, "").isEmpty();
    }
}
