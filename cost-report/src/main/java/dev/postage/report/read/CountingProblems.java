package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.code.changes.ProjectFiles;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.UncountedRuns;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides whether something that the agent could not count affects some tests, the whole suite, or only needs a warning. */
final class CountingProblems {
    /**
     * The placeholders for classes without a name. Any other name in parentheses means that the agent's own bookkeeping
     * failed.
     */
    private static final Set<String> NAMELESS = Set.of("(hidden classes)", "(a class defined without a name)");

    private final Set<Coverage.Uncounted> failed = new TreeSet<>(
            Comparator.comparing(Coverage.Uncounted::className).thenComparing(Coverage.Uncounted::reason));
    private final Map<MethodKey, RowProblem> leftOut = new HashMap<>();

    /** Whether the rows that ran uncounted code can be left out. */
    private boolean separable = true;

    /** @param rows the rows of the file's tests */
    void add(RawCounts counts, List<TestCost> rows) {
        separable &= rows.isEmpty() || counts.code().isPresent();
        failed.addAll(CountsDecoder.uncounted(counts.coverage().failed().stream()
                // the agent has named the tests that such a problem affects
                .filter(problem -> !separable || !problem.isTransient())
                .toList()));
        List<CodeCounts.Point> tests = counts.code().map(CodeCounts::points).orElse(List.of());
        for (int i = 0; i < tests.size(); i++) {
            MethodKey row = rows.get(i).method();
            RowProblem.of(tests.get(i)).ifPresent(problem -> leftOut.put(row, problem));
        }
    }

    /**
     * Chooses the rows to leave out, and returns the reason for each. If no test or no row of a service would remain,
     * the rows that ran uncounted code are kept, because lower bounds are more useful than nothing.
     */
    SortedMap<MethodKey, String> leaveOut(Collection<TestCost> rows) {
        boolean service = rows.stream().allMatch(row -> row.row().isRequest());
        if (rows.stream().allMatch(row -> (!service && row.row().isRequest()) || leftOut.containsKey(row.method()))) {
            separable &= !leftOut.values().removeIf(problem -> problem.kind() == RowProblem.Kind.UNCOUNTED_CODE);
        }
        SortedMap<MethodKey, String> reasons = new TreeMap<>();
        leftOut.forEach((row, problem) -> reasons.put(row, problem.reason()));
        return reasons;
    }

    List<Coverage.Uncounted> failed() {
        return List.copyOf(failed);
    }

    /** A sentence for each problem that may affect any row that {@link #leaveOut} has kept. */
    List<String> ofWholeSuite(ProjectFiles project) {
        return failed.stream()
                .filter(code -> !code.className().endsWith("#<clinit>()V"))
                .filter(code -> !separable || !(UncountedRuns.isTraced(code) || isForeign(code, project)))
                .map(code -> code.className() + " could not be counted: " + code.reason() + ".")
                .toList();
    }

    /** Whether uncounted code is known to be generated, or part of the JDK or a library. */
    private static boolean isForeign(Coverage.Uncounted code, ProjectFiles project) {
        String name = code.className().replaceFirst("#.*", "");
        if (name.startsWith("(")) {
            return NAMELESS.contains(name);
        }
        return project.isComplete()
                && Stream.concat(project.loaded().stream(), project.built().stream())
                        .noneMatch(type -> type.name().equals(name));
    }
}
