package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.ProjectFiles;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the tests that passed in one module of a build with the rows that were counted. A build may report a test
 * under a display name, so a test only counts as missing if no row can be its own.
 */
final class Reconciliation {

    /** What may follow the method in the name of a reported test or of a row. */
    private static final List<String> SUFFIXES = List.of("(", "[", "{", " -- ");

    private final String module;
    private final SuiteCost suite;
    private final TestOutcomes outcomes;
    private final Map<Key, List<TestCost>> rows;
    private final Map<Key, List<ReportedTest>> reported;

    /** The builds don't agree on the class of a nested test, so this has the outermost one. */
    private record Key(String className, String method) {

        static Key of(String className, String name) {
            String method = name;
            for (String suffix : SUFFIXES) {
                method = before(suffix, method);
            }
            return new Key(before("$", className), method.strip());
        }

        private static String before(String end, String text) {
            int index = text.indexOf(end);
            return index < 0 ? text : text.substring(0, index);
        }

        static Key of(MethodKey row) {
            return of(row.className(), row.name());
        }

        static Key of(ReportedTest test) {
            return of(test.className(), test.name());
        }
    }

    Reconciliation(String module, SuiteCost suite, TestOutcomes outcomes) {
        this.module = module;
        this.suite = suite;
        this.outcomes = outcomes;
        this.rows = suite.tests().stream()
                .filter(row -> row.row().kind() == RowKind.TEST)
                .collect(Collectors.groupingBy(row -> Key.of(row.method())));
        this.reported = outcomes.ran()
                .filter(test -> test.module().equals(module))
                .collect(Collectors.groupingBy(Key::of, LinkedHashMap::new, Collectors.toList()));
    }

    /** The tests without a row. If no counted JVM has loaded their class, the whole class stands for them. */
    List<ReportedTest> missing() {
        ProjectFiles files = suite.code().files();
        Set<String> neverLoaded =
                files.built().stream().map(CompiledClass::name).collect(Collectors.toSet());
        files.loaded().forEach(type -> neverLoaded.remove(type.name()));
        suite.tests().forEach(row -> neverLoaded.remove(row.method().className()));
        Predicate<Key> lacksRow = lacksRow();
        List<ReportedTest> missing = new ArrayList<>();
        passed().forEach(test -> {
            if (neverLoaded.contains(test.className())) {
                missing.add(test.wholeClass());
            } else if (lacksRow.test(Key.of(test))) {
                missing.add(test);
            }
        });
        return missing.isEmpty() ? missing : withoutArchUnit(missing);
    }

    /** The missing tests whose JVM may have left no counts, so that another run can help. */
    List<ReportedTest> lost() {
        return missing().stream()
                .filter(test ->
                        test.isWholeClass() || !suite.source().unfinishedFiles().isEmpty())
                .toList();
    }

    private Predicate<Key> lacksRow() {
        Set<Key> leftOut =
                suite.problems().leftOut().keySet().stream().map(Key::of).collect(Collectors.toSet());
        Set<String> classes = rows.keySet().stream().map(Key::className).collect(Collectors.toSet());
        Set<String> methods = suite.code().methods().stream()
                .filter(MethodCode::ofTests)
                .map(method -> method.key().name())
                .collect(Collectors.toSet());
        Set<String> unclaimed = rows.keySet().stream()
                .filter(row -> !reported.containsKey(row))
                .map(Key::method)
                .collect(Collectors.toSet());
        return test -> !rows.containsKey(test)
                && (leftOut.contains(test)
                        || (methods.contains(test.method())
                                ? !unclaimed.contains(test.method())
                                : unclaimed.isEmpty() && !classes.contains(test.className())));
    }

    /**
     * Leaves out ArchUnit's rules, which read the project's classes, and run none. Builds may report them under the
     * class's simple name.
     */
    private List<ReportedTest> withoutArchUnit(List<ReportedTest> tests) {
        Set<String> ruleClasses = suite.code().files().classesNaming("AnalyzeClasses");
        return tests.stream()
                .filter(test -> ruleClasses.stream().noneMatch(name -> ("." + name).endsWith("." + test.className())))
                .distinct()
                .toList();
    }

    /**
     * The tests whose rows include a failed attempt. A test framework or a rule may retry a test without telling the
     * build.
     */
    List<ReportedTest> withFailedAttempts() {
        return passed().filter(this::hasFailedAttempt).toList();
    }

    private boolean hasFailedAttempt(ReportedTest test) {
        List<TestCost> own = rows.getOrDefault(Key.of(test), List.of());
        if (!outcomes.retried().contains(test)
                && (own.size() != 1 || !own.getFirst().isFailing())) {
            return false;
        }
        long expected = reported.get(Key.of(test)).size();
        long runs = own.stream().mapToLong(row -> row.allRuns().runs()).sum();
        return outcomes.retried().contains(test)
                ? runs > expected
                : runs - own.getFirst().runs().thrown() == expected;
    }

    private Stream<ReportedTest> passed() {
        return outcomes.passed().stream().filter(test -> test.module().equals(module));
    }
}
