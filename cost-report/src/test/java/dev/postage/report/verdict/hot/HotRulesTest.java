package dev.postage.report.verdict.hot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.directives.HotPath;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The decisions on a hot method that no script can show. The table {@code hot-verdicts.txt} has the others. */
final class HotRulesTest {
    private static final MethodKey HANDLE = new MethodKey("Shop", "handle", "()V");

    @Test
    void aFasterCallIsATradeOnlyIfItPasses() {
        HotSample faster = sample(oneCall(9_000, 1), oneCall(1_000, 2));
        List<LimitCheck> broken = HotSample.LIMITS.stream()
                .map(faster::check)
                .filter(LimitCheck::fails)
                .toList();

        assertThat(judged(faster, List.of(), HotRules.FASTER_CALL).isTrade()).isTrue();
        assertThat(judged(faster, broken, HotRules.HOT_METHOD).isTrade()).isFalse();
    }

    @Test
    void aSlowerCallIsATradeOnlyIfOtherTestsPayForIt() {
        HotSample slower = sample(oneCall(100, 0), oneCall(140, 0));

        assertThat(judged(slower, List.of(), HotRules.FASTER_OVERALL).isTrade()).isTrue();
        assertThat(judged(slower, List.of(), HotRules.SMALL_GROWTH).isTrade()).isFalse();
    }

    @Test
    void bytesKeepTheirDefaultLimitOfTenPerCent() {
        Amount mean = new Amount(100_000, 1);

        assertThat(HotRules.allows(Metric.BYTES, mean, 10_000)).isTrue();
        assertThat(HotRules.allows(Metric.BYTES, mean, 11_000)).isFalse();
    }

    private static JudgedSample judged(HotSample sample, List<LimitCheck> broken, Rule<?> rule) {
        return new JudgedSample(sample, broken, Optional.of(rule.name()), Optional.empty());
    }

    private static HotSample sample(Counts before, Counts after) {
        HotPath path =
                new HotPath(HANDLE, Set.of(HANDLE), Set.of(HANDLE), /* usesLibraries= */ false, /* byName= */ false);
        return new HotSample(path, Optional.empty(), Map.of(HANDLE, before), Map.of(HANDLE, new MethodCost(after)));
    }

    private static Counts oneCall(long instructions, long objects) {
        return new Counts(instructions, objects, 0).plus(MethodCost.event(MethodCost.ENTRIES, 1));
    }
}
