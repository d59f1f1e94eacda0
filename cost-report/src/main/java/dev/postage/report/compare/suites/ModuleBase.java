package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.Renames;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.tests.RewrittenTests;
import dev.postage.report.code.tests.TestCodeUse;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.verdict.cause.BaseCommit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one module's tests cost at the base, under the names that they have in a later suite. Rows go by their name and
 * descriptor, as in {@link BaseCommit#nameOf}.
 *
 * @param module its name at the base
 * @param baseline empty if it had no counts
 * @param newName translates the name of a row
 * @param methodCosts the module's {@link SavedMethodCosts#rows}
 */
record ModuleBase(
        String module, Optional<SavedSuite> baseline, UnaryOperator<String> newName, Map<String, String> methodCosts) {
    static ModuleBase none(String module) {
        return new ModuleBase(module, Optional.empty(), UnaryOperator.identity(), Map.of());
    }

    /** @param name what the report calls the base */
    static ModuleBase of(String module, String name, SavedSuite saved, SavedSuites all, SuiteCost suite) {
        SavedSuite renamed = saved.renamedFor(suite);
        UnaryOperator<String> rename =
                renamed.rows().details().keySet().equals(saved.rows().details().keySet())
                        ? UnaryOperator.identity()
                        : new Renames(saved.code(), suite.code())::ofRow;
        Map<String, String> moves =
                moves(renamed.testNames().keySet(), suite, all.classes().tests());
        UnaryOperator<String> move = row -> moves.getOrDefault(row, row);
        UnaryOperator<String> newName = row -> move.apply(rename.apply(row));
        Map<String, String> costs = new HashMap<>();
        all.methodCosts()
                .rows()
                .getOrDefault(module, Map.of())
                .forEach((row, text) -> costs.put(newName.apply(row), text));
        return new ModuleBase(module, Optional.of(renamed.named(name, move)), newName, costs);
    }

    /**
     * Follows a test whose method is gone to its only namesake, in a nested class or with other parameters, or else to
     * the test that it was {@linkplain RewrittenTests moved or rewritten} into.
     */
    private static Map<String, String> moves(Set<String> before, SuiteCost suite, TestCodeUse testCode) {
        Set<String> present =
                suite.tests().stream().map(BaseCommit::nameOf).collect(Collectors.toCollection(HashSet::new));
        Set<String> added = new TreeSet<>(present);
        added.removeAll(before);
        // a disabled class is not even loaded
        Stream.concat(
                        suite.code().methods().stream(),
                        suite.code().files().built().stream().flatMap(type -> type.methods().stream()))
                .filter(MethodCode::ofTests)
                .forEach(method ->
                        present.add(TestCost.nameOf(method.key()) + method.key().descriptor()));
        Set<String> gone = new TreeSet<>(before);
        gone.removeAll(present);
        Map<String, List<String>> namesakes = byPlace(added.stream());
        Map<String, String> moves = new HashMap<>();
        byPlace(gone.stream()).forEach((place, rows) -> {
            if (rows.size() == 1 && namesakes.getOrDefault(place, List.of()).size() == 1) {
                moves.put(rows.getFirst(), namesakes.get(place).getFirst());
            }
        });
        gone.removeAll(moves.keySet());
        moves.values().forEach(added::remove);
        moves.putAll(RewrittenTests.match(testCode, gone, suite.code(), added));
        return moves;
    }

    private static Map<String, List<String>> byPlace(Stream<String> rows) {
        return rows.collect(Collectors.groupingBy(row -> row.replaceAll("\\$[\\w$]*(?=\\.)|\\([^(]*$", "")));
    }
}
