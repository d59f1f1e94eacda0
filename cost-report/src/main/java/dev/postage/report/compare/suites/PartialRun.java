package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.selection.TestChoice;
import dev.postage.report.compare.selection.TestReach;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Note;
import dev.postage.report.verdict.cause.BaseCommit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A first run of only the test classes that a change can reach, beside the counts of all tests at the base.
 *
 * <p>A test may cost more without the others, if it has to fill a cache in their place. Counting it again at both
 * commits settles that, as it does any growth. If it costs less without them, it could hide growth.
 */
public record PartialRun(TestChoice choice, SavedSuites base, CountedSuites now) {
    /** A row has moved if it differs by this share, and by more instructions than any limit cares about. */
    private static final double MOVED_SHARE = 0.2;

    private static final long MOVED_INSTRUCTIONS = 2_000;

    /** Whether the chosen tests did what they do among all others, so that the rest need not be counted. */
    public boolean stands() {
        Predicate<String> unedited = row -> isIn(choice.reached(), row) && !isIn(choice.edited(), row);
        return now.suites().keySet().equals(base.baselines().keySet())
                && now.troubles().isEmpty()
                && base.tests().unfinished().containsAll(now.tests().unfinished())
                && base.tests().missing().containsAll(now.tests().missing())
                && hasAllRows(unedited)
                && !anyHasMoved(unedited, (before, after) -> exceeds(before, after));
    }

    /** Whether the choice has known all tests of the base, and each of these has run again. */
    private boolean hasAllRows(Predicate<String> rows) {
        Set<String> known =
                choice.base().classes().stream().map(TestReach.TestClass::name).collect(Collectors.toSet());
        for (Map.Entry<String, SavedSuite> module : base.baselines().entrySet()) {
            SavedSuite saved = module.getValue();
            if (!saved.testNames().values().stream().allMatch(row -> isIn(known, row))
                    || saved.absentTests(now.suites().get(module.getKey())).stream()
                            .anyMatch(rows)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the rows that the change has reached may stand for the same tests in a later comparison. */
    public boolean mayBecomeBase() {
        return !anyHasMoved(row -> isIn(choice.reached(), row), (before, after) -> exceeds(after, before));
    }

    private static boolean exceeds(long more, long less) {
        return more - less > Math.max(MOVED_INSTRUCTIONS, MOVED_SHARE * less);
    }

    /** @param moved is given the instructions of a row at both commits, unless it is new */
    private boolean anyHasMoved(Predicate<String> rows, BiPredicate<Long, Long> moved) {
        for (Map.Entry<String, SavedSuite> module : base.baselines().entrySet()) {
            for (TestCost row : now.suites().get(module.getKey()).tests()) {
                List<SavedSuite.Entry> entries = Stream.of(Phase.COLD, Phase.STEADY)
                        .flatMap(phase -> module.getValue().findAsWritten(row, phase).stream())
                        .toList();
                long before = entries.stream()
                        .mapToLong(entry -> entry.own().instructions())
                        .sum();
                if (!entries.isEmpty()
                        && rows.test(BaseCommit.nameOf(row))
                        && moved.test(before, row.ownInAllRuns().instructions())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The base as if it had run the same classes. */
    public SavedSuites comparableBase() {
        Set<String> skipped = skippedClasses();
        Predicate<String> ran = row -> !isIn(skipped, row);
        Map<String, SavedSuite> baselines = new TreeMap<>(base.baselines());
        baselines.replaceAll((_, suite) -> suite.withOnly(ran));
        return new SavedSuites(
                baselines,
                base.troubles(),
                base.tests()
                        .map(tests -> tests.stream()
                                .filter(test -> ran.test(test.className() + "."))
                                .toList()),
                base.classes(),
                base.methodCosts().withOnly(ran),
                base.notes());
    }

    /** A build may run more than it was asked for, as it does with a suite file. */
    private Set<String> skippedClasses() {
        Set<String> skipped =
                choice.skipped().stream().map(TestReach.TestClass::name).collect(Collectors.toCollection(HashSet::new));
        now.suites().values().stream()
                .flatMap(suite -> suite.tests().stream())
                .forEach(row ->
                        skipped.remove(CompiledClass.topLevel(row.method().className())));
        return skipped;
    }

    /** The counts of all tests of the working tree. A class that the change has not reached keeps those of the base. */
    public SavedSuites carriedForward(DataMappings mappings) {
        Map<String, SuiteCost> renewed = new TreeMap<>(now.suites());
        renewed.replaceAll((_, suite) -> suite.withTests(suite.tests().stream()
                .filter(row -> isIn(choice.reached(), BaseCommit.nameOf(row)))
                .toList()));
        Predicate<String> unreached = row -> !isIn(choice.reached(), row);
        Map<String, SavedSuite> baselines = new TreeMap<>(base.baselines());
        baselines.replaceAll((module, suite) -> SuiteBaseline.updated(suite, unreached, renewed.get(module)));
        SavedSuites.Classes classes = SavedSuites.Classes.of(now, mappings);
        Set<String> skipped = skippedClasses();
        return new SavedSuites(
                baselines,
                base.troubles(),
                base.tests()
                        .map(tests -> tests.stream()
                                .filter(test -> isIn(skipped, test.className() + "."))
                                .toList())
                        .plus(SavedOutcomes.of(now.tests())),
                new SavedSuites.Classes(
                        classes.main(), classes.tests().with(base.classes().tests()), classes.itemReads()),
                base.methodCosts().withOnly(unreached).updatedBy(renewed),
                base.notes());
    }

    /** The instructions of the tests that did not run. */
    public long skippedInstructions() {
        return choice.skipped().stream()
                .mapToLong(TestReach.TestClass::instructions)
                .sum();
    }

    public Note note() {
        return Note.background("The change cannot reach "
                + PlainText.counted(skippedClasses().size(), "test class") + ", whose tests were not counted.");
    }

    /** Whether the name of a row begins with one of these top-level classes. */
    private static boolean isIn(Set<String> classes, String row) {
        for (int end = 0; end < row.length(); end++) {
            if ((row.charAt(end) == '.' || row.charAt(end) == '$') && classes.contains(row.substring(0, end))) {
                return true;
            }
        }
        return false;
    }
}
