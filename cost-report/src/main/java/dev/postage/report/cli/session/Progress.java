package dev.postage.report.cli.session;

import dev.postage.report.document.text.PlainText;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says what a long command is doing: in one updating line in a terminal, and in a few lines in a log. It is silent for the first ten
 * seconds, while no {@link Activity} is open, and while a progress bar is drawn. Thread-safe.
 */
public final class Progress {
    /** How each line begins. The build plugins recognise the lines by it. */
    public static final String PREFIX = "postage: still running after ";

    private static final String VARIABLE = "POSTAGE_PROGRESS";
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** Build servers end a job that prints nothing for ten minutes. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(5);

    private final List<Activity> open = new ArrayList<>();

    /** Removes the updating line, if one is on the terminal. */
    private Runnable eraser = () -> {};

    /** Something that may take long. Activities nest, and a line names all that are open. */
    public final class Activity implements AutoCloseable {
        private final boolean hasBar;
        private volatile String description;

        private Activity(String description, boolean hasBar) {
            this.description = description;
            this.hasBar = hasBar;
        }

        /** Replaces the description. */
        public void describe(String current) {
            description = current;
        }

        @Override
        public void close() {
            synchronized (Progress.this) {
                open.remove(this);
                erase();
            }
        }
    }

    /**
     * Begins an activity, which must be closed before a result is printed.
     *
     * @param description such as "building the project"
     */
    public Activity begin(String description) {
        return begin(description, false);
    }

    /** Begins an activity that may draw a progress bar, which a line would tear. */
    public synchronized Activity begin(String description, boolean hasBar) {
        Activity activity = new Activity(description, hasBar);
        open.add(activity);
        return activity;
    }

    /** Closes all activities, because the result is about to be printed. */
    public synchronized void endAll() {
        open.clear();
        erase();
    }

    /** Reports to the standard error of this process on a daemon thread, unless {@code POSTAGE_PROGRESS} is {@code off}. */
    public void start(Console console) {
        if (!"off".equals(console.environment().get(VARIABLE))) {
            Thread printer = new Thread(() -> printRegularly(console), "progress");
            printer.setDaemon(true);
            printer.start();
        }
    }

    private void printRegularly(Console console) {
        // the console's own streams take their lock and then this one, so using them here could deadlock
        PrintStream stream = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        long startNs = System.nanoTime();
        try {
            Thread.sleep(SILENCE.toMillis());
            int width = console.width();
            while (true) {
                Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);
                if (console.showsProgress()) {
                    draw(stream, elapsed, width);
                } else {
                    print(stream, elapsed);
                }
                Thread.sleep(console.showsProgress() ? 1_000 : interval(elapsed).toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lines become ever rarer, so that they do not fill the log of a long command. */
    static Duration interval(Duration elapsed) {
        return Collections.min(List.of(elapsed.multipliedBy(3), LONGEST_INTERVAL));
    }

    /** Holds the lock while it prints, so that no line follows the end of the last activity. */
    synchronized void print(PrintStream stream, Duration elapsed) {
        line(elapsed).ifPresent(stream::println);
    }

    /** Replaces the updating line on a terminal of so many columns. */
    synchronized void draw(PrintStream stream, Duration elapsed, int columns) {
        erase();
        line(elapsed).map(line -> PlainText.shortened(line, columns - 1)).ifPresent(line -> {
            stream.print(line);
            eraser = () -> stream.print("\r" + " ".repeat(PlainText.width(line)) + "\r");
        });
    }

    /** Wraps a stream so that writing to it first removes the updating line. */
    OutputStream yieldingTo(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                erase();
                out.write(bytes, offset, length);
            }
        };
    }

    private synchronized void erase() {
        eraser.run();
        eraser = () -> {};
    }

    private Optional<String> line(Duration elapsed) {
        if (open.isEmpty() || open.stream().anyMatch(activity -> activity.hasBar)) {
            return Optional.empty();
        }
        String minutes = elapsed.toMinutes() == 0 ? "" : elapsed.toMinutes() + " min ";
        return Optional.of(PREFIX + minutes + elapsed.toSecondsPart() + " s: "
                + open.stream()
                        .map(activity -> PlainText.printable(activity.description))
                        .collect(Collectors.joining(", ")));
    }
}
