package dev.postage.report.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a command runs.
 *
 * @param out gets the result and nothing else
 * @param err gets progress, failures and what measured programs print
 * @param outIsTerminal whether a person looks at {@code out}
 * @param errIsTerminal whether a person looks at {@code err}
 * @param environment the process's environment
 * @param directory what file names are relative to
 * @param summary the last line of the result
 */
record Console(
        PrintStream out,
        PrintStream err,
        boolean outIsTerminal,
        boolean errIsTerminal,
        Map<String, String> environment,
        Path directory,
        SummaryLine summary) {
    private static final int USUAL_WIDTH = 80;
    private static final Pattern COLUMNS = Pattern.compile("(?<![0-9])[1-9][0-9]{0,3}$");

    Console {
        environment = Map.copyOf(environment);
    }

    Console(
            PrintStream out,
            PrintStream err,
            boolean outIsTerminal,
            boolean errIsTerminal,
            Map<String, String> environment,
            Path directory) {
        this(out, err, outIsTerminal, errIsTerminal, environment, directory, new SummaryLine());
    }

    /** This process's own, in UTF-8 whatever the system's language is. */
    static Console ofProcess() {
        return new Console(
                stream(FileDescriptor.out),
                stream(FileDescriptor.err),
                StandardStream.OUT.isTerminal(),
                StandardStream.ERR.isTerminal(),
                UserLocale.environment(),
                Path.of("").toAbsolutePath());
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
    }

    /** Whether progress is shown: to a person, never in a log. */
    boolean showsProgress() {
        return errIsTerminal && BuildServer.variable(environment).isEmpty();
    }

    /** Whether text for this stream may be coloured. */
    boolean coloured(PrintStream stream) {
        boolean terminal = stream.equals(out) ? outIsTerminal : errIsTerminal;
        return terminal && !isSet("NO_COLOR") && !"dumb".equals(environment.get("TERM"));
    }

    /** Columns of the terminal behind {@code err}. */
    int width() {
        // shells keep the variable to themselves, and others set it for what they start
        return columns(environment.getOrDefault("COLUMNS", ""))
                .or(() -> errIsTerminal ? columns(StandardStream.ERR.size()) : Optional.empty())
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
