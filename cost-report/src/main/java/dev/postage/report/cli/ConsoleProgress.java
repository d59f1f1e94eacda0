package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.measure.Listener;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import me.tongfei.progressbar.ProgressBar;

/**
 * Tells on {@code err} what is going on: to a person each run, to a log each of several scenarios, and to everybody what a
 * program that failed has printed.
 */
class ConsoleProgress implements Listener, AutoCloseable {
    final Console console;
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();

    private ConsoleProgress(Console console) {
        this.console = console;
    }

    /** A bar that moves with each run; a line for each scenario where nobody looks. */
    static ConsoleProgress bar(Console console) {
        return console.showsProgress() ? new Bar(console) : new ConsoleProgress(console);
    }

    /** A line for each run, for programs that print there too; or for each scenario where nobody looks. */
    static ConsoleProgress lines(Console console) {
        return console.showsProgress() ? new Lines(console) : new ConsoleProgress(console);
    }

    @Override
    public void warning(String sentence) {
        console.err().println("postage: " + sentence);
    }

    @Override
    public void scenarioBegins(String scenario, int number, int all) {
        if (all > 1 && !console.showsProgress()) {
            console.err().println("scenario " + number + " of " + all + ": " + scenario);
        }
    }

    @Override
    public void scenarioRepeats(String scenario) {
        if (!console.showsProgress()) {
            console.err().println("once more, alone: " + scenario + " had no exact result beside other scenarios");
        }
    }

    @Override
    public void failed(String scenario, List<String> lastLines) {
        Console.quote(console.err(), lastLines);
    }

    @Override
    public void note(String sentence) {
        notes.add(sentence);
    }

    /** What a reader of the result has to know. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    @Override
    public void close() {}

    /** Says one line a run. */
    private static final class Lines extends ConsoleProgress {
        private final AtomicInteger begun = new AtomicInteger();
        private volatile int runs;

        private Lines(Console console) {
            super(console);
        }

        @Override
        public void begins(int all) {
            runs = all;
        }

        @Override
        public void runBegins(String scenario, long deliveries) {
            console.err()
                    .println("run " + begun.incrementAndGet() + " of " + runs + ": " + scenario + " with n = "
                            + deliveries);
        }
    }

    /** Draws. */
    private static final class Bar extends ConsoleProgress {
        private volatile Optional<ProgressBar> bar = Optional.empty();

        private Bar(Console console) {
            super(console);
        }

        @Override
        public void begins(int runs) {
            close();
            bar = Optional.of(console.progressBar(runs));
        }

        @Override
        public void runBegins(String scenario, long deliveries) {
            bar.ifPresent(drawn -> drawn.setExtraMessage(" " + scenario + ", " + deliveries));
        }

        @Override
        public void runEnds(String scenario, long deliveries) {
            bar.ifPresent(ProgressBar::step);
        }

        @Override
        public void close() {
            bar.ifPresent(ProgressBar::close);
        }
    }
}
