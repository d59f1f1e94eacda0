package dev.postage.report.watch;

import dev.postage.report.console.Console;
import dev.postage.report.document.text.PlainText;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes over the terminal until it is closed. Without {@code stty}, as on Windows, it reads no keys and assumes 24 lines. */
public final class FullScreen implements AutoCloseable {
    /** Switches to the alternate screen and hides the cursor. */
    private static final String ENTER = "\033[?1049h\033[?25l";

    private static final String LEAVE = "\033[?25h\033[?1049l";
    private static final String HOME = "\033[H";
    private static final String CLEAR_LINE = "\033[K";
    private static final File TERMINAL = new File("/dev/tty");
    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,3}) ([1-9]\\d{1,3})");
    private static final int USUAL_HEIGHT = 24;
    private static final long POLL_MS = 50;

    private final Console console;
    private final String settings = stty("-g");
    private final InputStream keys;

    /** What the screen shows. */
    @FunctionalInterface
    public interface Content {
        /** Printable lines for a screen of this size. Whatever does not fit is cut. */
        List<String> lines(int width, int height);
    }

    /** @throws IOException if the keyboard cannot be read */
    public FullScreen(Console console) throws IOException {
        this.console = console;
        this.keys = settings.isEmpty() ? InputStream.nullInputStream() : new FileInputStream(TERMINAL);
        // Ctrl-Z would leave the shell on this screen, without a cursor
        stty("-icanon", "-echo", "susp", "undef");
        console.out().print(ENTER);
    }

    /** Whether standard output is a terminal that someone watches and that can be redrawn. */
    public static boolean isAvailable(Console console) {
        return console.streams().outIsTerminal()
                && !"dumb".equals(console.environment().get("TERM"))
                && !console.isOnBuildServer();
    }

    /** Redraws the screen at its current size. */
    public void show(Content content) {
        Matcher size = SIZE.matcher(stty("size"));
        int height = size.matches() ? Integer.parseInt(size.group(1)) : USUAL_HEIGHT;
        int width = size.matches() ? Integer.parseInt(size.group(2)) : console.width();
        String frame = Stream.concat(content.lines(width, height).stream(), Stream.generate(() -> ""))
                .limit(height)
                .map(line -> CLEAR_LINE + PlainText.shortened(line, width))
                .collect(Collectors.joining("\r\n", HOME, ""));
        console.out().print(frame);
    }

    /** Waits for this long, and returns true at once if the user presses q or the terminal is gone. */
    public boolean awaitQuit(Duration time) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        do {
            Thread.sleep(POLL_MS);
            while (keys.available() > 0) {
                if (Character.toLowerCase(keys.read()) == 'q') {
                    return true;
                }
            }
        } while (System.nanoTime() - startNs < time.toNanos() && !console.out().checkError());
        return console.out().checkError();
    }

    @Override
    public void close() throws IOException {
        console.out().print(LEAVE);
        if (!settings.isEmpty()) {
            stty(settings);
        }
        keys.close();
    }

    /** Runs {@code stty} and returns its output; empty if it fails. */
    private static String stty(String... arguments) {
        ProcessBuilder stty =
                new ProcessBuilder("stty").redirectInput(TERMINAL).redirectError(ProcessBuilder.Redirect.DISCARD);
        stty.command().addAll(List.of(arguments));
        try (InputStream answer = stty.start().getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.US_ASCII).strip();
        } catch (IOException _) {
            return "";
        }
    }
}
