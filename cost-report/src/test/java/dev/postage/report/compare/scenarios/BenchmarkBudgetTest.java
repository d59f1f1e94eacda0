package dev.postage.report.compare.scenarios;

import static dev.postage.report.measure.RunBudget.JVM_START;
import static dev.postage.report.runs.FailureKind.OTHER;
import static dev.postage.report.runs.FailureKind.TIME_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.FailureKind;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A case that fails at once costs exactly the starts of its four JVMs. */
class BenchmarkBudgetTest {
    private static final long CASE = 4 * JVM_START;

    @Test
    void admitsLargerRoundsUntilTheAllowanceIsSpent() {
        BenchmarkBudget budget = new BenchmarkBudget(13 * CASE, Set.of(), verdicts -> {});

        assertThat(rounds(budget, "abcdefghijklmno", OTHER)).containsExactly("a", "b", "cd", "efgh", "ijkl", "m");
        assertThat(budget.refused()).containsExactly("n", "o");
        assertThat(budget.spent()).isEqualTo(13 * CASE);
    }

    @Test
    void admitsOneCaseUnlessNothingIsLeft() {
        assertThat(rounds(new BenchmarkBudget(1, Set.of(), verdicts -> {}), "abc", OTHER))
                .containsExactly("a");
        assertThat(rounds(new BenchmarkBudget(0, Set.of(), verdicts -> {}), "abc", OTHER))
                .isEmpty();
    }

    @Test
    void admitsRequiredCasesFirstAndBeyondTheAllowance() {
        BenchmarkBudget budget = new BenchmarkBudget(CASE, Set.of("b", "d"), verdicts -> {});

        assertThat(rounds(budget, "abcd", OTHER)).containsExactly("bd");
        assertThat(budget.refused()).containsExactly("a", "c");
    }

    @Test
    void aRunThatReachesItsTimeLimitSpendsTheAllowance() {
        BenchmarkBudget budget = new BenchmarkBudget(100 * CASE, Set.of(), verdicts -> {});

        assertThat(rounds(budget, "abc", TIME_LIMIT)).containsExactly("a");
    }

    /** @param names one letter for each case */
    private static List<String> rounds(BenchmarkBudget budget, String names, FailureKind kind) {
        List<String> waiting = new ArrayList<>(List.of(names.split("")));
        List<String> rounds = new ArrayList<>();
        for (List<String> round = budget.next(waiting); !round.isEmpty(); round = budget.next(waiting)) {
            List<ScenarioResult> results = round.stream()
                    .<ScenarioResult>map(name -> new Failed(name, "it failed", kind))
                    .toList();
            budget.counted(results, results);
            rounds.add(String.join("", round));
            waiting.removeAll(round);
        }
        return rounds;
    }
}
