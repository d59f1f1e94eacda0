package dev.postage.report.verdict.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.SampleSuite;
import dev.postage.report.verdict.JudgedTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BaseCommitTest {
    private static final MethodKey SELL = new MethodKey("Shop", "sell", "()V");

    @Test
    void onlyKnowsTheSavingInARowThatItHas(@TempDir Path folder) throws IOException {
        TestCost cost = new SampleSuite()
                .source("Shop", "class Shop { void sell() {} }")
                .source("ShopTest", "class ShopTest { void sells() {} }")
                .row("ShopTest.sells", 1, 1_000, "Shop.sell")
                .read(folder)
                .tests()
                .get(0);
        JudgedTest row = JudgedTest.unchecked(cost, Optional.empty());
        BaseCommit withRow = base(Map.of(BaseCommit.nameOf(cost), runs -> Map.of(SELL, new Counts(5_000, 0, 0))));

        assertThat(withRow.mainSaving(row)).isEqualTo(4_000);
        assertThat(base(Map.of()).mainSaving(row)).isEqualTo(Long.MAX_VALUE);
    }

    private static BaseCommit base(Map<String, LongFunction<Map<MethodKey, Counts>>> rows) {
        return new BaseCommit("base", rows, UnreliableRows.NONE, Map.of(), Set.of(), InlinedChanges.NONE, List.of());
    }
}
