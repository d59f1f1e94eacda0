package dev.postage.report.compare.sides;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Finding;
import dev.postage.report.result.MeasuredPlaces;
import dev.postage.report.result.Note;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a comparison has found so far. It needs no files to make a report, because a signal may have them deleted at any
 * moment. Not thread-safe.
 */
public final class Findings {
    private static final String STOPPED = "not finished, because the command was stopped";

    private final Verdicts verdicts;
    private final Map<String, Draft> reports = new LinkedHashMap<>();
    private final Map<String, List<ScenarioResult>> unexplained = new HashMap<>();
    private final List<Note> notes = new ArrayList<>();
    private final List<String> overBudget = new ArrayList<>();
    private final List<String> unfinished = new ArrayList<>();
    private TestFindings tests = TestFindings.NONE;
    private int announced;
    private Differences differences = Differences.NONE;
    private Function<Draft, Result> settlement = Draft::finish;

    /** Is told verdicts ahead of the final report. */
    public interface Verdicts {
        /** A part, such as the tests, has been checked, and the report has all parts up to it. */
        void checked(String part, Result soFar);

        /** Some cases have been counted on both sides. Their source lines are not known yet. */
        void counted(Result cases);
    }

    /** @param parts what is expected to be measured, such as {@code tests} */
    public Findings(Verdicts verdicts, List<String> parts) {
        this.verdicts = verdicts;
        unfinished.addAll(parts);
    }

    /**
     * Whether an exception means that the command is being stopped. That ends its programs and deletes their files, which
     * can cause any error. Clears the thread's interrupt, which would keep the report from being written.
     */
    public static boolean isStop(Exception e) {
        return Thread.interrupted() || e instanceof InterruptedException;
    }

    /** The complete report, unless the command has been stopped in the meantime, which may have spoilt its last results. */
    public Result unlessStopped(Result complete) {
        return Thread.interrupted() ? stopped() : complete;
    }

    /** The report on what was found so far, with a failure that names the rest. */
    public Result stopped() {
        String missing = unfinished.isEmpty() ? "report" : PlainText.enumerated(unfinished);
        reports.put(unusedLabel(missing, "stopped"), of(List.of(new Failed(missing, STOPPED))));
        return report();
    }

    /** Replaces the list of the parts that are still to be measured. */
    public void expect(List<String> parts) {
        unfinished.clear();
        unfinished.addAll(parts);
    }

    /** Sets what the ordinary tests have shown, in place of any earlier comparison of them. They are the first part. */
    public void setTests(TestFindings found) {
        reports.clear();
        reports.putAll(found.reports());
        tests = found;
    }

    public TestFindings tests() {
        return tests;
    }

    /** Sets the last step of every report, which applies the accepted costs and settles the exit code. */
    public void settleWith(Function<Draft, Result> step) {
        settlement = step;
    }

    public void add(Note note) {
        notes.add(note);
    }

    /** Adds a note that the reader should act on. */
    public void warn(String text) {
        add(Note.warning(text));
    }

    /** Adds a note that asks nothing of the reader. */
    public void explain(String text) {
        add(Note.background(text));
    }

    /** The texts of the warnings so far. */
    public List<String> warnings() {
        return Stream.concat(tests.notes().stream(), notes.stream())
                .filter(note -> !note.inBackground())
                .map(Note::text)
                .toList();
    }

    /** Adds the names of benchmarks that the budget did not pay for. */
    public void addOverBudget(List<String> benchmarks) {
        overBudget.addAll(benchmarks);
    }

    public boolean hasReports() {
        return !reports.isEmpty();
    }

    /** The names of the scenarios in all reports. */
    public List<String> scenarios() {
        return reports.values().stream()
                .flatMap(report -> report.scenarios().stream())
                .map(Result.Entry::name)
                .toList();
    }

    /** Qualifies a label if a report has it already, as that of a module called "benchmarks" does. */
    public String unusedLabel(String label, String qualifier) {
        return reports.containsKey(label) ? label + " (" + qualifier + ")" : label;
    }

    /** Adds verdicts that rest on counts alone to a report, until {@link #put} replaces it. */
    public void add(String label, List<Judged> counted) {
        if (!counted.isEmpty()) {
            List<ScenarioResult> all = unexplained.computeIfAbsent(label, _ -> new ArrayList<>());
            all.addAll(counted);
            reports.put(label, of(all));
            verdicts.counted(of(List.copyOf(counted)).finish());
        }
    }

    /** Adds or replaces a report. */
    public void put(String label, Draft report) {
        reports.put(label, report);
    }

    /**
     * Ends a part, and announces the verdict so far if the part has added to it and further parts follow.
     *
     * @param known how the sides differ, with the costs of the changed methods up to now
     */
    public void finish(String part, Differences known) {
        differences = known;
        // a stop ends the part's programs, which can look like a failed run that the part can do without
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        unfinished.remove(part);
        if (!unfinished.isEmpty() && reports.size() > announced) {
            announced = reports.size();
            verdicts.checked(part, report());
        }
    }

    /** The report on everything so far. */
    public Result report() {
        List<Note> all = new ArrayList<>(differences.notes());
        all.addAll(tests.notes());
        all.addAll(notes);
        all.sort(Comparator.comparing(Note::inBackground));
        List<Finding> found = new ArrayList<>(differences.findings());
        found.addAll(tests.inCode());
        Differences sides =
                new Differences(differences.jars(), Note.distinct(all), found, overBudget, Optional.empty());
        Draft draft = Draft.merging(reports)
                .with(sides)
                .mapGaps(missing -> missing.withModules(tests.modules().unchecked()))
                .mapGaps(missing -> missing.withRunawayTests(tests.runawayTests()));
        return settlement.apply(MeasuredPlaces.applyTo(draft));
    }

    private static Draft of(List<ScenarioResult> results) {
        return Draft.of(new Report(results, false));
    }
}
