package dev.postage.report.document.section.suite;

import dev.postage.report.cost.MetricId;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.PlatformNotes;
import dev.postage.report.document.text.UncountedMetrics;
import dev.postage.report.result.Checked;
import dev.postage.report.result.NotCompared;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.TestSuite.Test;
import dev.postage.report.runs.UncountedRuns;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Lack;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.platform.PlatformEffect;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The caveats of a suite's result, as sentences. */
public final class SuiteWarnings {
    private static final int MAX_NAMED = 3;

    private final TestSuite suite;
    private final boolean upgrade;
    private final List<String> notes = new ArrayList<>();

    /** @param upgrade whether the suite is compared with another commit, and so has no baseline to save */
    private SuiteWarnings(TestSuite suite, boolean upgrade) {
        this.suite = suite;
        this.upgrade = upgrade;
    }

    /** The warnings of these suites, in their order. Each appears once, after the labels of the suites that have it. */
    public static List<String> ofAll(Result report, List<TestSuite> suites) {
        boolean upgrade = report.differences().isPresent();
        Map<String, List<String>> labels = new LinkedHashMap<>();
        for (TestSuite suite : suites) {
            for (String note : new SuiteWarnings(suite, upgrade).warnings()) {
                labels.computeIfAbsent(note, _ -> new ArrayList<>())
                        .addAll(
                                report.suites().size() > 1
                                        ? suite.label().stream().toList()
                                        : List.of());
            }
        }
        List<String> notes = new ArrayList<>();
        labels.forEach((note, names) ->
                notes.add(names.isEmpty() ? note : PlainText.abridged(names, "; ", MAX_NAMED, "suite") + ": " + note));
        return notes;
    }

    /** Sentences about whatever was left out, not checked, or waived. */
    private List<String> warnings() {
        addGrowth(true);
        addLimitWarnings();
        suite.notCompared().ifPresent(this::addGaps);
        suite.baseline().ifPresent(this::addBaselineWarnings);
        addServiceWarnings();
        addCountingWarnings();
        if (!upgrade) {
            // between commits, the last line counts these tests, and there is no baseline to save
            addGrowth(false);
            addList("test", "Not checked, because their code, data or outcome has changed: %s.", editedWithoutGrowth());
            addList(
                    "test",
                    "In the baseline, but did not run: %s.",
                    suite.checked().compared().absent());
        }
        return notes;
    }

    /** The notes on waived growth. Those about a test that was not checked must survive on a full screen. */
    private void addGrowth(boolean unchecked) {
        Set<String> names = suite.checked().compared().notChecked().stream()
                .filter(row -> !upgrade || row.reason() == Unchecked.WAIVED)
                .map(Checked.Row::name)
                .collect(Collectors.toSet());
        List<String> reported = new ArrayList<>(checked(check -> check.outcome() == LimitCheck.Outcome.BROKEN));
        suite.checked().compared().notChecked().stream()
                .filter(row -> upgrade && row.growth().isPresent())
                .forEach(row -> reported.add(row.name()));
        waivedByReason(suite).forEach((waiver, waived) -> {
            // a test may fail by another metric, or have a notice
            List<TestSuite.Check> checks = waived.stream()
                    .filter(check -> !reported.contains(check.name()))
                    .toList();
            if (checks.stream().anyMatch(check -> names.contains(check.name())) == unchecked
                    && waiver.reason() != Waiver.ACCEPTED) {
                addList(
                        "test",
                        "Grew without failing, because " + waiver.sentence() + ": %s.",
                        withLargestGrowth(checks));
            }
        });
    }

    private List<String> editedWithoutGrowth() {
        Set<String> grown = Set.copyOf(checked(check -> check.waiver().isPresent()));
        return suite.checked().compared().notChecked().stream()
                .filter(row -> EnumSet.of(Unchecked.EDITED, Unchecked.OTHER_DATA, Unchecked.REPAIRED)
                        .contains(row.reason()))
                .map(Checked.Row::name)
                .filter(name -> !grown.contains(name))
                .toList();
    }

    /** Names each test once, with the first of its checks. */
    private static List<String> withLargestGrowth(List<TestSuite.Check> checks) {
        Map<String, String> tests = new LinkedHashMap<>();
        for (TestSuite.Check check : checks) {
            String change =
                    MetricWords.change(check).map(text -> " (" + text + ")").orElse("");
            tests.putIfAbsent(check.name(), check.name() + change);
        }
        return List.copyOf(tests.values());
    }

    /** Without the tests that have a notice. */
    static Map<Waiver.Granted, List<TestSuite.Check>> waivedByReason(TestSuite suite) {
        Set<TestSuite.TestName> noticed = suite.notices().stream()
                .flatMap(notice -> notice.tests().stream())
                .collect(Collectors.toSet());
        return suite.limits().stream()
                .filter(check -> check.waiver().isPresent() && !noticed.contains(check.test()))
                .sorted(SuiteTables.LARGEST_CHANGE_FIRST)
                .collect(Collectors.groupingBy(
                        check -> check.waiver().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
    }

    private void addGaps(NotCompared gaps) {
        // between commits, the table of changed methods says so
        List<String> changes = gaps.changes().stream()
                .filter(_ -> !upgrade)
                .map(change -> CauseFormatter.name(change.code()) + " on thread '" + change.thread() + "'")
                .toList();
        addList(
                "change",
                "Changed code ran outside every test and request, so it was NOT CHECKED on its own: %s."
                        + " To give it a row, add the agent option delivery=package.Class#method.",
                changes);
        addList("request", "Requests that used to succeed now fail, so they were not compared: %s.", gaps.failing());
        addList("request", "In the baseline, but got no request this time: %s.", gaps.vanished());
        addList("test", "Compared without the work handed to other threads: %s.", gaps.handedOver());
    }

    private void addLimitWarnings() {
        addList(
                "test",
                "Small steps have added up over several saves, so 'before' is the cost before the first step: %s.",
                checked(check ->
                        check.outcome() == Outcome.BROKEN && check.lastSaved().isPresent()));
        Set<String> handing = Set.copyOf(names(test -> test.handsOver().isPresent()));
        addList(
                "test",
                "Fixed limits do not cover the work that these tests hand to other threads: %s.",
                checked(check -> handing.contains(check.name())
                        && check.limit().filter(limit -> !limit.needsBaseline()).isPresent()));
    }

    private List<String> checked(Predicate<TestSuite.Check> chosen) {
        return suite.limits().stream()
                .filter(chosen)
                .map(TestSuite.Check::name)
                .distinct()
                .toList();
    }

    private void addServiceWarnings() {
        notes.addAll(suite.libraryWarnings());
        addList(
                "file",
                "Snapshot of a JVM that was still running, so later work is not included: %s.",
                suite.snapshots());
        addList(
                "file",
                "Incomplete: %s. A test JVM that was killed or is still running has left only a snapshot.",
                suite.unfinishedFiles().stream()
                        .filter(suite.snapshots()::contains)
                        .toList());
        if (suite.tests().stream().anyMatch(test -> test.continued().isPresent())) {
            notes.add("The difference of two snapshots has no maximum, so fixed limits apply to the mean.");
        }
    }

    private void addCountingWarnings() {
        Map<String, List<String>> leftOut = new TreeMap<>();
        for (TestSuite.LeftOut test : suite.leftOut()) {
            leftOut.computeIfAbsent(test.reason(), _ -> new ArrayList<>()).add(test.name());
        }
        leftOut.forEach((reason, names) -> addList("test", "Left out, because " + reason + ": %s.", names));
        addList(
                "test",
                "Ended with an exception, so the counts may be incomplete: %s.",
                names(test -> test.endedByException() > 0
                        && !upgrade
                        && test.expectsException().isEmpty()
                        && test.request().filter(TestSuite.Request::failed).isEmpty()));
        addList(
                "test",
                "Ran in several JVMs, whose counts are added up: %s. Files from an earlier build are included too, so"
                        + " delete them first.",
                names(test -> !upgrade
                        && test.first().runs() > 1
                        && !test.method().className().isEmpty()));
        addList(
                "file",
                "Missing: %s. A JVM that was killed or is still running has written no counts, so its tests are not listed.",
                suite.unfinishedFiles().stream()
                        .filter(file -> !suite.snapshots().contains(file))
                        .toList());
        addList(
                "class",
                "The numbers are lower bounds, because some code could not be counted: %s.",
                suite.failedClasses().stream()
                        .filter(failed -> !UncountedRuns.isForeignInitialiser(failed)
                                || suite.outcome() == ExitCode.NOT_COMPARABLE)
                        .map(failed -> failed.className() + ", " + failed.reason())
                        .toList());
        suite.metricProblems()
                .forEach((metric, problem) -> notes.add("Some JVMs could not count " + metric + ": " + problem));
        notes.addAll(UncountedMetrics.notes(suite.uncountedMetrics(), suite.unmeasuredLimits()));
    }

    private void addBaselineWarnings(TestSuite.Comparison baseline) {
        if (!baseline.obstacles().isEmpty()) {
            List<String> differences = new ArrayList<>();
            baseline.obstacles()
                    .forEach((name, value) ->
                            differences.add(name + " was '" + value.before() + "' and is '" + value.now() + "'"));
            notes.add("Not compared with baseline " + baseline.name()
                    + ", which was recorded under different conditions: " + String.join(", ", differences)
                    + (upgrade ? "." : ". Save it again."));
            return;
        }
        if (!baseline.lacks().isEmpty()) {
            List<String> lacks =
                    baseline.lacks().stream().map(SuiteWarnings::words).toList();
            notes.add("Baseline " + baseline.name() + " lacks " + PlainText.enumerated(lacks)
                    + ", which could hide growth. Save it again on unchanged code, with --save-baseline "
                    + baseline.name() + ".");
        }
        baseline.otherPlatform()
                .ifPresent(effect -> notes.addAll(PlatformNotes.notes(effect, "Baseline " + baseline.name())));
        addList(
                "metric",
                "The baseline does not have %s, so its growth was not checked. Save the baseline again.",
                baseline.missingMetrics().stream().map(MetricId::displayName).toList());
        if (!upgrade) {
            List<String> unclear =
                    baseline.otherPlatform().map(PlatformEffect::unclear).orElse(List.of());
            List<String> added = checked(check -> check.outcome() == Outcome.UNCHECKED
                    && !baseline.missingMetrics().contains(check.measure().id())
                    && !unclear.contains(check.name()));
            addList("test", "Not in the baseline, so growth was not checked: %s. To add them, save it again.", added);
        }
    }

    private static String words(Lack lack) {
        return switch (lack) {
            case ONE_TIME_WORK -> "the cost of class loading";
            case SCAFFOLDING -> "the share of mocks and test code";
            case OTHER_THREADS -> "work on other threads";
            case SET_UP -> "set-up methods";
            case METRICS -> "some metrics";
            case METHOD_COSTS -> "the costs of methods";
            case TEST_DATA -> "some test data";
            case RESOURCES -> "the list of resources";
            case OUTSIDE_WORK -> "work outside the tests";
        };
    }

    private List<String> names(Predicate<Test> chosen) {
        return suite.tests().stream().filter(chosen).map(Test::name).toList();
    }

    /** Adds the note with the first few items in place of {@code %s}, unless there are none. */
    private void addList(String noun, String note, List<String> items) {
        notes.addAll(PlainText.noteOn(items, noun, note));
    }
}
