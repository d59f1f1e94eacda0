package dev.postage.report.console;

import dev.postage.report.document.format.GitHubAnnotations;
import dev.postage.report.document.text.LineBreaks;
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
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a long command is doing. A terminal gets one line that updates itself. A log gets a line for each step, and
 * more at regular intervals. Thread-safe.
 */
public final class Progress implements Steps {
    /** How each line begins. The build plugins recognise the lines by it. */
    private static final String PREFIX = "postage: [";

    private static final String VARIABLE = "POSTAGE_PROGRESS";
    private static final Duration TICK = Duration.ofSeconds(1);

    /** A quick command that has no steps leaves nothing in a log. */
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(10);

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** One long stack trace uses this up. */
    private static final int QUOTED_LINES = 20;

    private final List<Activity> open = new ArrayList<>();
    private final Set<String> loggedSteps = new HashSet<>();
    private final RunCounter runs = new RunCounter();
    private Optional<Display> display = Optional.empty();
    private String step = "";
    private String detail = "";
    private Duration due = FIRST_INTERVAL;
    private int quoted;
    private volatile Optional<PrintStream> err = Optional.empty();

    /** The width of the updating line that is on the terminal, or 0. */
    private int drawn;

    /** Whether other output has left a line unfinished, which the updating line would overwrite. */
    private boolean inLine;

    /**
     * Where progress is shown.
     *
     * @param live whether it is a terminal
     * @param elapsed the time since the command began
     */
    record Display(PrintStream stream, boolean live, int columns, Supplier<Duration> elapsed) {}

    /** A part of a step that may take long. Activities nest, and a line names all that are open. */
    public final class Activity implements AutoCloseable {
        private volatile String description;

        private Activity(String description) {
            this.description = description;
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

    /** Whether to quote this many lines of a failed program. Many failures must not bury the report. */
    synchronized boolean hasRoomFor(int lines) {
        boolean room = quoted < QUOTED_LINES;
        quoted += lines;
        return room;
    }

    /** A log only gets a line the first time, since steps recur. Each run of the tests differs by its number. */
    @Override
    public synchronized void step(String description) {
        if (description.isEmpty()) {
            erase();
            display.filter(Display::live).ifPresent(this::log);
        }
        step = description;
        detail = "";
        if (loggedSteps.add(description)) {
            display.filter(shown -> !shown.live()).ifPresent(this::log);
        }
    }

    @Override
    public synchronized void detail(String text) {
        detail = text;
    }

    /** Sets the stream for quotes, which are shown even if progress is off. */
    void quoteOn(PrintStream stream) {
        err = Optional.of(stream);
    }

    /** Not synchronized, because the stream takes its own lock before this one. */
    @Override
    public void quote(String heading, String text) {
        err.ifPresent(stream -> {
            stream.println(GitHubAnnotations.withoutCommands(PlainText.printable(heading)));
            Console.quote(stream, List.of(GitHubAnnotations.withoutCommands(PlainText.printable(text))));
        });
    }

    /**
     * Begins an activity, which must be closed before a result is printed.
     *
     * @param description such as "reading the counts files"
     */
    public synchronized Activity begin(String description) {
        Activity activity = new Activity(description);
        open.add(activity);
        return activity;
    }

    /** The runs of the whole command. */
    public RunCounter runs() {
        return runs;
    }

    /** Ends the step and all activities, because the result is about to be printed. */
    public synchronized void endAll() {
        step = "";
        detail = "";
        open.clear();
        erase();
    }

    /** Reports to the standard error of this process on a daemon thread, unless {@code POSTAGE_PROGRESS} is {@code off}. */
    public void start(Console console) {
        if ("off".equals(console.environment().get(VARIABLE))) {
            return;
        }
        // the console's own streams take their lock and then this one, so using them here could deadlock
        PrintStream stream = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        boolean live = console.showsProgress();
        // some terminals wrap as soon as the last column is filled
        int columns = live ? Math.min(console.width() - 1, LineBreaks.COLUMNS) : LineBreaks.COLUMNS;
        long startNs = System.nanoTime();
        showOn(new Display(stream, live, columns, () -> Duration.ofNanos(System.nanoTime() - startNs)));
        Thread printer = new Thread(this::tickForever, "progress");
        printer.setDaemon(true);
        printer.start();
    }

    synchronized void showOn(Display target) {
        display = Optional.of(target);
    }

    private void tickForever() {
        try {
            while (true) {
                Thread.sleep(TICK.toMillis());
                tick();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Holds the lock while it prints, so that no line follows {@link #endAll}. */
    synchronized void tick() {
        Display shown = display.orElseThrow();
        if (shown.live()) {
            draw(shown);
        } else if (shown.elapsed().get().compareTo(due) >= 0) {
            log(shown);
        }
    }

    private void log(Display log) {
        line(log).ifPresent(line -> {
            log.stream().println(GitHubAnnotations.withoutCommands(line));
            due = log.elapsed().get().plus(INTERVAL);
        });
    }

    private void draw(Display terminal) {
        erase();
        line(terminal).filter(_ -> !inLine).ifPresent(line -> {
            terminal.stream().print(line);
            drawn = PlainText.width(line);
        });
    }

    /** Wraps a stream so that writing to it first removes the updating line. */
    OutputStream yieldingTo(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                synchronized (Progress.this) {
                    erase();
                    out.write(bytes, offset, length);
                    inLine = length == 0 ? inLine : bytes[offset + length - 1] != '\n';
                }
            }
        };
    }

    private synchronized void erase() {
        if (drawn > 0) {
            display.orElseThrow().stream().print("\r" + " ".repeat(drawn) + "\r");
            drawn = 0;
        }
    }

    /** The end is cut off if there is no room, because the step and the count come first. */
    private Optional<String> line(Display shown) {
        String text = Stream.concat(Stream.of(step, detail), open.stream().map(activity -> activity.description))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        Duration elapsed = shown.elapsed().get();
        String time = String.format(Locale.ROOT, "%d:%02d", elapsed.toMinutes(), elapsed.toSecondsPart());
        return Optional.of(PlainText.truncated(PREFIX + time + "] " + PlainText.printable(text), shown.columns()))
                .filter(_ -> !text.isEmpty());
    }
}
