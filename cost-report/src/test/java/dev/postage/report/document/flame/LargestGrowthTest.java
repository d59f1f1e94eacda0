package dev.postage.report.document.flame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LargestGrowthTest {
    private final LargestGrowth grown = new LargestGrowth(Metric.INSTRUCTIONS, Owners.standard());

    @Test
    void attributesGrowthInALibraryToTheCallIntoIt() {
        assertThat(grown.between(tree(50, 0), tree(80, 20), 10))
                .hasValue(
                        "Grew most, by +4.0 instructions per message: com.acme.Tariff.fee() calls java.lang.String.matches()");
    }

    @Test
    void namesOnlyTheMethodIfItsOwnCostGrew() {
        assertThat(grown.between(tree(50, 0), tree(100, 20), 10))
                .hasValue("Grew most, by +5.0 instructions per message: com.acme.Tariff.fee()");
    }

    @Test
    void reportsNothingIfTheCostFell() {
        assertThat(grown.between(tree(80, 20), tree(50, 20), 10)).isEmpty();
    }

    private static CallTree tree(long own, long eachOfLibrary) {
        return new CallTree(List.of(
                call(-1, "com.acme.Gate", "main", 7),
                call(0, "java.util.ArrayList", "forEach", 9),
                call(1, "com.acme.Tariff", "fee", own),
                call(2, "java.lang.String", "matches", eachOfLibrary),
                call(3, "java.util.regex.Pattern", "compile", eachOfLibrary)));
    }

    private static CallTree.Call call(int caller, String type, String method, long instructions) {
        return new CallTree.Call(caller, new MethodKey(type, method, "()V"), new Counts(instructions, 0, 0));
    }
}
