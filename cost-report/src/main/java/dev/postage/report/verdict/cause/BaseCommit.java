package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.changes.EditedMethod;
import dev.postage.report.cost.code.classes.MethodCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * What a comparison of two commits knows about the earlier one, beyond what a saved baseline holds.
 *
 * @param rows by the name and descriptor of a row: given a number of runs, the {@linkplain MethodCost#basis cost} that
 *     each method and library had in them, under today's {@linkplain #keyOf keys}
 * @param unfinishedThen whether a row was counted only up to a failure at that commit
 * @param unfinished whether the counts of a row are incomplete at either commit
 * @param unequalData whether a row cannot be given the same random data at both commits
 * @param edits the edited methods of the main code, by their keys
 * @param sameSource the test classes that are not edited, even if they are compiled differently
 * @param inlined the changed inline functions that the later suite has copies of
 */
public record BaseCommit(
        String name,
        Map<String, LongFunction<Map<MethodKey, Counts>>> rows,
        Predicate<MethodKey> unfinishedThen,
        Predicate<MethodKey> unfinished,
        Predicate<MethodKey> unequalData,
        Map<MethodKey, EditedMethod> edits,
        Set<String> sameSource,
        InlinedChanges inlined)
        implements Base {
    /** The label of a method's instructions without its callees, in {@link #rows}. */
    public static final String OWN_INSTRUCTIONS = "own";

    @Override
    public List<GrowthRule> rules() {
        return GrowthRule.BETWEEN_COMMITS;
    }

    /** It can be too high, because a method and its callee both show one saving. */
    @Override
    public long mainSaving(JudgedTest row) {
        TestCost cost = row.cost();
        Map<MethodKey, MethodCost> now = cost.costsOf(any -> true);
        return costsIn(cost)
                .filter(any -> !now.isEmpty())
                .map(before -> before.keySet().stream()
                                .filter(method -> !method.name().equals(MethodCode.LIBRARY))
                                .mapToLong(method -> Math.max(
                                        0,
                                        before.get(method).instructions()
                                                - now.getOrDefault(method, MethodCost.NONE)
                                                        .total()
                                                        .instructions()))
                                .sum()
                        / cost.allRuns().runs())
                .orElse(Long.MAX_VALUE);
    }

    /** The name of a row in {@link #rows}. */
    public static String nameOf(TestCost row) {
        return TestCost.nameOf(row.method()) + row.method().descriptor();
    }

    /** The key of a library, which is the same for all its versions. */
    public static MethodKey keyOf(MethodKey library) {
        return new MethodKey(library.className(), library.name(), "");
    }

    /** The methods and libraries that a row ran at that commit. */
    public Set<MethodKey> methodsIn(TestCost row) {
        return costsIn(row).map(Map::keySet).orElse(Set.of());
    }

    /** The instructions of a method in all runs of a row at that commit. */
    public long instructionsOf(MethodKey method, TestCost row) {
        return costsIn(row).map(costs -> costs.get(method)).orElse(Counts.ZERO).instructions();
    }

    Optional<Map<MethodKey, Counts>> costsIn(TestCost row) {
        return Optional.ofNullable(rows.get(nameOf(row)))
                .map(costs -> costs.apply(row.allRuns().runs()));
    }
}
