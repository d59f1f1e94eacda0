package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.classes.MethodCode;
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

/**
 * What a comparison of two commits knows about the earlier one, beyond what a saved baseline holds.
 *
 * @param rows by the name and descriptor of a row: given a number of runs, the {@linkplain MethodCost#basis cost} that
 *     each method and library had in them, under today's {@linkplain #keyOf keys}
 * @param edits the edited methods of the main code, by their keys
 * @param sameSource the test classes that are not edited, even if they are compiled differently
 * @param inlined the changed inline functions that the later suite has copies of
 * @param editedResources the names of the main resources that differ between the commits, in any module
 */
public record BaseCommit(
        String name,
        Map<String, LongFunction<Map<MethodKey, Counts>>> rows,
        UnreliableRows unreliable,
        Map<MethodKey, EditedMethod> edits,
        Set<String> sameSource,
        InlinedChanges inlined,
        List<String> editedResources)
        implements Base {
    /** The label of a method's instructions without its callees, in {@link #rows}. */
    public static final String OWN_INSTRUCTIONS = "own";

    @Override
    public List<GrowthRule> rules() {
        return GrowthRule.BETWEEN_COMMITS;
    }

    /** The result can be too high, because a method and its callee both show one saving. */
    @Override
    public long mainSaving(JudgedTest row) {
        TestCost cost = row.cost();
        Map<MethodKey, MethodCost> now = cost.costsOf(_ -> true);
        Optional<Map<MethodKey, Counts>> before = costsIn(cost);
        if (before.isEmpty() || now.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long saved = 0;
        for (Map.Entry<MethodKey, Counts> method : before.get().entrySet()) {
            if (!method.getKey().name().equals(MethodCode.LIBRARY)) {
                Counts later =
                        now.getOrDefault(method.getKey(), MethodCost.NONE).total();
                saved += Math.max(0, method.getValue().instructions() - later.instructions());
            }
        }
        return saved / row.runsNow();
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
