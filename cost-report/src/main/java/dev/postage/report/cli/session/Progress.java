package dev.postage.report.cli.session;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Says now and then what a long command is doing, in plain lines that suit a log. It is silent for the first ten seconds, while
 * no {@link Activity} is open, and while a progress bar is drawn. Thread-safe.
 */
public final class Progress {
    /** How each line begins. The build plugins recognise the lines by it. */
    public static final String PREFIX = "postage: still running after ";

    private static final String VARIABLE = "POSTAGE_PROGRESS";
    private static final Duration EARLY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LATE_INTERVAL = Duration.ofSeconds(30);

    private final List<Activity> open = new ArrayList<>();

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
    }

    /** Prints lines on a daemon thread until the process ends, unless {@code POSTAGE_PROGRESS} is {@code off}. */
    public void start(PrintStream stream, Map<String, String> environment) {
        if (!"off".equals(environment.get(VARIABLE))) {
            Thread printer = new Thread(() -> printRegularly(stream), "progress");
            printer.setDaemon(true);
            printer.start();
        }
    }

    private void printRegularly(PrintStream stream) {
        long startNs = System.nanoTime();
        Duration elapsed = Duration.ZERO;
        try {
            while (true) {
                Thread.sleep(interval(elapsed).toMillis());
                elapsed = Duration.ofNanos(System.nanoTime() - startNs);
                print(stream, elapsed);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lines become rarer after a minute, so that they do not fill the log of a long command. */
    static Duration interval(Duration elapsed) {
        return elapsed.toMinutes() == 0 ? EARLY_INTERVAL : LATE_INTERVAL;
    }

    /** Holds the lock while it prints, so that no line follows the end of the last activity. */
    synchronized void print(PrintStream stream, Duration elapsed) {
        if (!open.isEmpty() && open.stream().noneMatch(activity -> activity.hasBar)) {
            String minutes = elapsed.toMinutes() == 0 ? "" : elapsed.toMinutes() + " min ";
            stream.println(PREFIX + minutes + elapsed.toSecondsPart() + " s: "
                    + open.stream().map(activity -> activity.description).collect(Collectors.joining(", ")));
        }
    }
}
