package dev.postage.report.document.section;

import dev.postage.report.cost.MetricId;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.TestSuite.Test;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.UncountedMetrics;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The sections for a suite of tests and listeners. A suite may have thousands, so each gets table rows and no section. */
final class SuiteSections {
    private static final int MAX_NAMED = 3;

    private final TestSuite suite;
    private final boolean upgrade;
    private final SuiteTables tables;

    /** @param upgrade whether the suite is compared with another commit, and so has no baseline to save */
    SuiteSections(TestSuite suite, boolean upgrade) {
        this.suite = suite;
        this.upgrade = upgrade;
        this.tables = new SuiteTables(suite);
    }

    /**
     * @param costs the prominence of the cost table
     * @param withRest whether the tests that it has no room for get a section, which takes long for thousands
     */
    List<Section> sections(Prominence costs, Verbosity verbosity, boolean withRest) {
        int maxTests = verbosity.allTests() ? Integer.MAX_VALUE : ReportSections.MAX_TESTS;
        Content top = new Content();
        Optional<Content> rest = Optional.of(new Content()).filter(any -> withRest);
        addCosts(MetricId.standard(), maxTests, top, rest);
        MetricFormatter.primary(suite.extraMetrics()).forEach(metric -> addCosts(List.of(metric), maxTests, top, rest));
        boolean complete = verbosity.allTests() || verbosity.verbose();
        SuiteStatements statements = new SuiteStatements(suite, tables, complete);

        Prominence details = verbosity.allTests() ? Prominence.LEAD : Prominence.DETAIL;
        return List.of(
                top.toSection(suite.withLabel("Tests and listeners"), Tone.STRONG, costs)
                        .withRemark("per run, measured in " + PlainText.counted(suite.jvms(), "JVM") + " (unit: "
                                + suite.unit().label() + ")"),
                new SuiteMetrics(suite, tables)
                        .table(complete)
                        .add(statements.mostFrequent())
                        .toUntitledSection(suite.withLabel("Other metrics"), details),
                waived().toSection(suite.withLabel("Growth that does not fail"), Tone.WARNING, details),
                new Content()
                        .items(Tone.FAINT, explanations())
                        .toUntitledSection(suite.withLabel("How tests are counted"), Prominence.DETAIL),
                rest.orElseGet(Content::new)
                        .toSection(suite.withLabel("Cheaper tests"), Tone.STRONG, Prominence.REFERENCE));
    }

    /** What was left out, not checked, or waived. */
    List<String> warnings() {
        List<String> notes =
                new ArrayList<>(suite.baseline().map(this::baselineWarnings).orElse(List.of()));
        notes.addAll(countingWarnings());
        waivedByReason()
                .forEach((reason, checks) -> addList(
                        notes,
                        "Grew without failing, because " + reason + ": %s.",
                        checks.stream().map(TestSuite.Check::name).distinct().toList()));
        return notes.stream()
                .map(note -> suite.label().map(label -> label + ": ").orElse("") + note)
                .toList();
    }

    /** The tests whose default limits are waived, by reason. */
    private Content waived() {
        Content content = new Content();
        waivedByReason()
                .forEach((reason, checks) -> content.labelled(
                        "Because " + reason + ":",
                        SuiteTables.checks(checks.stream()
                                .map(check -> tables.row(check, ""))
                                .toList())));
        return content.isEmpty()
                ? content
                : content.paragraph(
                        "Postage does not compare resources, settings or test data. To fail on growth whatever its"
                                + " cause, set a limit such as '*:instructions<=+50%'.");
    }

    private Map<String, List<TestSuite.Check>> waivedByReason() {
        return suite.limits().stream()
                .filter(check -> check.waiver().isPresent())
                .sorted(SuiteTables.LARGEST_CHANGE_FIRST)
                .collect(Collectors.groupingBy(
                        check -> check.waiver().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
    }

    private void addCosts(List<MetricId> metrics, int maxTests, Content top, Optional<Content> rest) {
        List<Test> tests = tables.ranked(metrics.get(0));
        if (tests.isEmpty()) {
            top.gap().paragraph(metrics.get(0).displayName() + " is 0 in every test and listener.");
            return;
        }
        top.gap().add(tables.costs(tests.subList(0, Math.min(maxTests, tests.size())), metrics));
        if (tests.size() > maxTests) {
            top.paragraph(Content.andMore(tests.size() - maxTests) + " that cost less"
                    + (upgrade ? "" : "; 'postage read --all' lists them here"));
            rest.ifPresent(content -> content.add(tables.costs(tests.subList(maxTests, tests.size()), metrics)));
        }
    }

    private List<String> explanations() {
        String oneTime = tables.hasOneTime()
                ? "'one-time' is the share of the instructions for class loading, static initialisers and linking. Comparisons with a baseline leave it out."
                : "A first run includes one-time work such as class loading.";
        List<String> notes =
                new ArrayList<>(List.of(oneTime + " Work that a test hands to other threads is not counted."));
        if (suite.unit() == Unit.OUTSIDE_INTRINSICS) {
            notes.add(
                    "Methods that the JIT may replace with intrinsics are not counted, nor is anything that they call.");
        }
        new Fingerprint(new TreeMap<>(suite.conditions()))
                .otherAgents()
                .ifPresent(agents -> notes.add("The counts include code that other agents add: " + agents + "."));
        return notes;
    }

    private List<String> countingWarnings() {
        List<String> notes = new ArrayList<>();
        suite.leftOut().stream()
                .collect(Collectors.groupingBy(
                        TestSuite.LeftOut::reason,
                        TreeMap::new,
                        Collectors.mapping(TestSuite.LeftOut::name, Collectors.toList())))
                .forEach((reason, names) -> addList(notes, "Left out, because " + reason + ": %s.", names));
        addList(
                notes,
                "Ended with an exception, so the counts may be incomplete: %s.",
                names(test ->
                        test.endedByException() > 0 && test.expectsException().isEmpty()));
        addList(
                notes,
                "Ran in several JVMs, whose counts are added up: %s. Files from an earlier build are included too, so"
                        + " delete them first.",
                names(test -> test.first().runs() > 1));
        addList(
                notes,
                "Missing: %s. A JVM that was killed or is still running has written no counts, so its tests are not listed.",
                suite.unfinishedFiles());
        addList(
                notes,
                "The numbers are lower bounds, because some code could not be counted: %s.",
                suite.failedClasses().stream()
                        .map(failed -> failed.className() + ", " + failed.reason())
                        .toList());
        suite.metricProblems()
                .forEach((metric, problem) -> notes.add("Some JVMs could not count " + metric + ": " + problem));
        notes.addAll(UncountedMetrics.notes(suite.uncountedMetrics(), suite.unmeasuredLimits()));
        return notes;
    }

    private List<String> baselineWarnings(TestSuite.Comparison baseline) {
        if (!baseline.obstacles().isEmpty()) {
            return List.of("Not compared with baseline " + baseline.name()
                    + ", which was recorded under different conditions: "
                    + baseline.obstacles().entrySet().stream()
                            .map(each ->
                                    each.getKey() + " was '" + each.getValue().before() + "' and is '"
                                            + each.getValue().now() + "'")
                            .collect(Collectors.joining(", "))
                    + (upgrade ? "." : ". Save it again."));
        }
        List<String> notes = new ArrayList<>();
        addList(
                notes,
                "The baseline does not have %s, so its growth was not checked. Save the baseline again.",
                baseline.missingMetrics().stream().map(MetricId::displayName).toList());
        addList(
                notes,
                "Not in the baseline, so growth was not checked: %s.",
                suite.limits(Outcome.UNCHECKED).stream()
                        .filter(check -> !baseline.missingMetrics()
                                .contains(check.measure().id()))
                        .map(TestSuite.Check::name)
                        .distinct()
                        .toList());
        return notes;
    }

    private List<String> names(Predicate<Test> chosen) {
        return suite.tests().stream().filter(chosen).map(Test::name).toList();
    }

    /** Adds the note with the first few items in place of {@code %s}, unless there are none. */
    private static void addList(List<String> notes, String note, List<String> items) {
        if (!items.isEmpty()) {
            notes.add(note.replace("%s", PlainText.abridged(items, "; ", MAX_NAMED)));
        }
    }
}
