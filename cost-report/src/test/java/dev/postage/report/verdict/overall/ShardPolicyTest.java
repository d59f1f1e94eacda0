package dev.postage.report.verdict.overall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.overall.ShardedModule.State;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShardPolicyTest {
    @ParameterizedTest
    @CsvSource({
        // the first shard, the second, whether the module is unchecked, whether another module can make up for that
        "COUNTED COUNTED_AT_BASE, COUNTED ONLY_NEW, false, true",
        "COUNTED ONLY_NEW, COUNTED ONLY_NEW, false, true",
        "COUNTED_AT_BASE, COUNTED ONLY_NEW, false, false",
        "COUNTED COUNTED_AT_BASE, FAILING FAILING_AT_BASE, false, true",
        "COUNTED_AT_BASE, COUNTED_AT_BASE, false, true",
        "COUNTED INCOMPLETE, FAILING, true, true",
        "COUNTED INCOMPLETE, COUNTED, true, false",
        "FAILING, COUNTED_AT_BASE, true, true",
        "UNCOUNTABLE, UNCOUNTABLE, true, true",
        "FAILING_AT_BASE, COUNTED, true, true",
        "COUNTED INCOMPLETE, COUNTED INCOMPLETE, true, true",
        "LOST INCOMPLETE COUNTED_AT_BASE, LOST INCOMPLETE COUNTED_AT_BASE, true, true",
        "COUNTED INCOMPLETE, COUNTED COUNTED_AT_BASE, true, false",
        "COUNTED INCOMPLETE, COUNTED_AT_BASE, true, false",
        "COUNTED INCOMPLETE, LOST INCOMPLETE, true, false"
    })
    void judgesAModuleByAllShards(String first, String second, boolean unchecked, boolean passesBesideOthers) {
        ShardPolicy policy = new ShardPolicy(List.of(new ShardedModule("app", List.of(states(first), states(second)))));

        assertThat(policy.uncheckedModules().contains("app")).isEqualTo(unchecked);
        assertThat(policy.applying(/* othersConclusive= */ true).isEmpty()).isEqualTo(passesBesideOthers);
        assertThat(policy.applying(/* othersConclusive= */ false).isEmpty())
                .isEqualTo(passesBesideOthers && !unchecked);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_COMPARABLE, true, WITHIN_LIMITS",
        "NOT_COMPARABLE, false, NOT_COMPARABLE",
        "LIMIT_BREACHED, true, LIMIT_BREACHED"
    })
    void aShardWithOnlyNewTestsLeavesTheComparisonToTheOthers(ExitCode alone, boolean onlyNew, ExitCode expected) {
        assertThat(ShardPolicy.ofSuite(alone, onlyNew)).isEqualTo(expected);
    }

    private static Set<State> states(String names) {
        return Stream.of(names.split(" ", 0)).map(State::valueOf).collect(Collectors.toSet());
    }
}
