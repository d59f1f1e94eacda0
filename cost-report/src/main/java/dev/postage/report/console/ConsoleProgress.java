package dev.postage.report.console;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.FailureReason;
import dev.postage.report.measure.Listener;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Shows on {@code err} how a measurement proceeds, and the last lines of a program that failed. */
public final class ConsoleProgress implements Listener, AutoCloseable {
    private final Console console;
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();
    private final Progress.Activity activity;
    private volatile Optional<Consumer<Report>> preview = Optional.empty();
    private volatile String purpose = "";
    private volatile boolean severalScenarios;
    private volatile Predicate<String> quoted = _ -> true;

    ConsoleProgress(Console console) {
        this.console = console;
        this.activity = console.progress().begin("preparing the runs");
    }

    /** Has the results printed while their source lines are still being measured. */
    ConsoleProgress showing(Optional<Consumer<Report>> table) {
        preview = table;
        return this;
    }

    @Override
    public void counted(List<ScenarioResult> results) {
        if (preview.isPresent() && results.stream().allMatch(Judged.class::isInstance)) {
            preview.get().accept(new Report(results, false));
            purpose = "finding the expensive lines, ";
        } else if (results.stream().anyMatch(ConsoleProgress::breaksLimit)) {
            purpose = "a limit is broken, ";
        }
    }

    /** Shows the output of a failed program only for the scenarios with these names. */
    public void quoteOnly(Predicate<String> scenarios) {
        quoted = scenarios;
    }

    @Override
    public void warning(String sentence) {
        console.note(sentence);
    }

    private static boolean breaksLimit(ScenarioResult result) {
        return result instanceof Judged judged && judged.verdict() instanceof Verdict.Breach;
    }

    @Override
    public void begins(int runs) {
        console.progress().runs().expect(runs);
    }

    @Override
    public void scenarioBegins(String scenario, int number, int all) {
        severalScenarios = all > 1;
    }

    @Override
    public void scenarioRepeats(String scenario) {
        if (!console.showsProgress()) {
            console.say("measuring " + scenario
                    + " on its own, because it uses files or ports, failed, or was not exact beside other scenarios");
        }
    }

    /** Synchronized so that parallel runs show their numbers in order. */
    @Override
    public synchronized void runBegins(String scenario, long deliveries) {
        activity.describe(
                purpose + console.progress().runs().next() + " (" + scenario + " with n = " + deliveries + ")");
    }

    @Override
    public synchronized void failed(String scenario, List<String> lastLines) {
        if (!quoted.test(scenario)) {
            return;
        }
        if (severalScenarios && !lastLines.isEmpty()) {
            console.err().println("Last output of " + PlainText.printable(scenario) + ":");
        }
        boolean whole = console.isVerbose() || console.progress().hasRoomFor(lastLines.size());
        Console.quote(
                console.err(),
                whole ? lastLines : FailureReason.line(lastLines).stream().toList());
    }

    @Override
    public void note(String sentence) {
        notes.add(sentence);
    }

    /** The caveats that the engine has reported for its result. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    @Override
    public void close() {
        activity.close();
    }
}
