package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the rows that are about to fail once more, at both commits. It tries the cheapest run that can settle them
 * first.
 *
 * @param first the working tree's first run
 * @param notes receives a sentence if some rows could not be counted again
 */
public record Recount(SuiteCounter base, SuiteCounter now, CountedSuites first, MovedTests moved, List<String> notes) {
    /** A test that both build tools can select by its name. */
    private static final Pattern SELECTABLE = Pattern.compile("([\\w.$]+)\\.([\\w ]+)");

    private static final int MAX_NAMED = 3;

    /** Which tests run again. */
    private enum Scope {
        /**
         * Those of the suspects' classes. That can confirm growth but not clear it, since other tests may prepare it.
         */
        CLASSES,
        /** Those that both commits have, so that adding, editing or deleting a test moves no work to another. */
        SHARED_TESTS,
        ALL_TESTS
    }

    /** The second run of each module that has suspects. */
    Map<String, Rerun> suspectsOf(Map<String, JudgedSuite> verdicts) throws InterruptedException {
        Map<String, JudgedSuite> open = new LinkedHashMap<>(verdicts);
        open.values().removeIf(verdict -> verdict.suspects().isEmpty());
        Map<String, Rerun> reruns = new HashMap<>();
        open.keySet().forEach(module -> reruns.put(module, new Rerun.OfBothCommits(Map.of())));
        String reason = "";
        for (Scope scope : Scope.values()) {
            Map<String, JudgedSuite> due = new LinkedHashMap<>(open);
            due.values().removeIf(verdict -> !suits(scope, verdict));
            try {
                count(scope, due).forEach((module, rerun) -> {
                    List<JudgedTest> suspects = due.get(module).suspects();
                    if (scope != Scope.CLASSES || suspects.stream().allMatch(rerun::confirms)) {
                        reruns.put(module, rerun);
                        if (suspects.stream().allMatch(rerun::covers)) {
                            open.remove(module);
                        }
                    }
                });
            } catch (LaunchException | IOException e) {
                reason = " The reason: " + e.getMessage().replace('\n', ' ');
            }
        }
        addNote(open, reruns, reason);
        return reruns;
    }

    /** Growth outside the changed code is more often chance, and two ways to confirm it would double its odds. */
    private static boolean suits(Scope scope, JudgedSuite verdict) {
        return switch (scope) {
            case CLASSES ->
                verdict.suspects().stream().allMatch(row -> row.cost().row().kind() == RowKind.TEST)
                        && verdict.causes().stream()
                                .allMatch(cause -> cause.unmeasured().isEmpty());
            case SHARED_TESTS -> unshared(verdict).findAny().isPresent();
            case ALL_TESTS -> true;
        };
    }

    /** The tests that are new, edited or gone, as {@code package.Class#method}. */
    private static Stream<String> unshared(JudgedSuite verdict) {
        Set<String> suspects = verdict.suspects().stream().map(Recount::nameOf).collect(Collectors.toSet());
        Stream<String> different = verdict.tests().stream()
                .filter(row -> row.cost().row().kind() == RowKind.TEST && (row.runsBefore() == 0 || row.edited()))
                .map(Recount::nameOf);
        return Stream.concat(different, verdict.account().absent().stream())
                .filter(name -> !suspects.contains(name))
                .map(SELECTABLE::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1) + "#" + name.group(2));
    }

    private Map<String, Rerun> count(Scope scope, Map<String, JudgedSuite> verdicts)
            throws LaunchException, IOException, InterruptedException {
        Map<String, Rerun> reruns = new HashMap<>();
        if (verdicts.isEmpty()) {
            return reruns;
        }
        Set<String> classes = scope == Scope.CLASSES ? classesOf(verdicts.values()) : Set.of();
        List<String> excluded = scope == Scope.ALL_TESTS
                ? List.of()
                : verdicts.values().stream().flatMap(Recount::unshared).toList();
        boolean slow = !first.recounted().isEmpty();
        Map<String, SuiteCost> later = now.recount(verdicts.keySet(), classes, excluded, slow);
        Map<String, SuiteCost> earlier =
                base.recount(verdicts.keySet().stream().map(moved::origin).toList(), classes, excluded, slow);
        for (String module : verdicts.keySet()) {
            if (later.containsKey(module)
                    && earlier.containsKey(moved.origin(module))
                    && isPartOfFirst(module, later.get(module))) {
                reruns.put(module, rerun(verdicts.get(module), earlier.get(moved.origin(module)), later.get(module)));
            }
        }
        return reruns;
    }

    /** A run with other tests, or with other runs of them, says nothing about the first. */
    private boolean isPartOfFirst(String module, SuiteCost again) {
        SuiteCost suite = first.suites().get(module);
        Map<String, Long> runs = runsOfTests(suite);
        suite.leftOut().keySet().forEach(row -> runs.put(methodOf(row), Long.MAX_VALUE));
        return runsOfTests(again).entrySet().stream()
                .allMatch(test -> test.getValue() <= runs.getOrDefault(test.getKey(), 0L)
                        || first.missing().stream().anyMatch(lost -> lost.includes(module, test.getKey())));
    }

    private static Map<String, Long> runsOfTests(SuiteCost suite) {
        return suite.tests().stream()
                .filter(row -> row.row().kind() == RowKind.TEST)
                .collect(Collectors.toMap(
                        row -> methodOf(row.method()), row -> row.allRuns().runs(), Long::sum, HashMap::new));
    }

    /** A dynamic test may have another name in each run, so its factory stands for it. */
    private static String methodOf(MethodKey row) {
        return TestCost.nameOf(row).replaceFirst("(?s) -- .*", "");
    }

    private static Set<String> classesOf(Collection<JudgedSuite> verdicts) {
        return ReportedTest.classesOf(verdicts.stream()
                .flatMap(verdict -> verdict.suspects().stream())
                .map(row -> new ReportedTest("", row.cost().method().className(), ""))
                .toList());
    }

    /** It has only the suspects, so that no other row's verdict depends on whether they ran again. */
    private static Rerun rerun(JudgedSuite verdict, SuiteCost earlier, SuiteCost later) {
        boolean usable = earlier.isComplete()
                && later.metrics().containsAll(verdict.cost().metrics());
        return Rerun.OfBothCommits.of(
                usable ? verdict.suspects() : List.of(),
                later,
                SuiteBaseline.of(earlier).renamedFor(verdict.cost()));
    }

    private void addNote(Map<String, JudgedSuite> open, Map<String, Rerun> reruns, String reason) {
        List<String> names = open.keySet().stream()
                .flatMap(module -> open.get(module).suspects().stream()
                        .filter(row -> !reruns.get(module).covers(row)))
                .map(Recount::nameOf)
                .toList();
        if (!names.isEmpty()) {
            notes.add("Could not be counted again at both commits, so chance was not ruled out: "
                    + PlainText.abridged(names, "; ", MAX_NAMED, "test") + "." + reason);
        }
    }

    private static String nameOf(JudgedTest row) {
        return TestCost.nameOf(row.cost().method());
    }
}
