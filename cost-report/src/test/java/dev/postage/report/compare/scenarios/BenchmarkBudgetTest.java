package dev.postage.report.compare.scenarios;

import static dev.postage.report.measure.RunBudget.JVM_START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A case that fails at once costs exactly the starts of its four JVMs. */
class BenchmarkBudgetTest {
    private static final long CASE = 4 * JVM_START;
    private static final String FAILS = "it threw an exception";

    @Test
    void admitsLargerRoundsUntilTheAllowanceIsSpent() {
        BenchmarkBudget budget = new BenchmarkBudget(13 * CASE, Set.of(), verdicts -> {});

        assertThat(rounds(budget, "abcdefghijklmno", FAILS)).containsExactly("a", "b", "cd", "efgh", "ijkl", "m");
        assertThat(budget.refused()).containsExactly("n", "o");
        assertThat(budget.spent()).isEqualTo(13 * CASE);
    }

    @Test
    void admitsOneCaseUnlessNothingIsLeft() {
        assertThat(rounds(new BenchmarkBudget(1, Set.of(), verdicts -> {}), "abc", FAILS))
                .containsExactly("a");
        assertThat(rounds(new BenchmarkBudget(0, Set.of(), verdicts -> {}), "abc", FAILS))
                .isEmpty();
    }

    @Test
    void admitsRequiredCasesFirstAndBeyondTheAllowance() {
        BenchmarkBudget budget = new BenchmarkBudget(CASE, Set.of("b", "d"), verdicts -> {});

        assertThat(rounds(budget, "abcd", FAILS)).containsExactly("bd");
        assertThat(budget.refused()).containsExactly("a", "c");
    }

    @Test
    void aRunThatReachesItsTimeLimitSpendsTheAllowance() {
        BenchmarkBudget budget = new BenchmarkBudget(100 * CASE, Set.of(), verdicts -> {});

        assertThat(rounds(budget, "abc", "the run with 2 deliveries did not finish within 60 s"))
                .containsExactly("a");
    }

    /** @param names one letter for each case */
    private static List<String> rounds(BenchmarkBudget budget, String names, String failure) {
        List<String> waiting = new ArrayList<>(List.of(names.split("")));
        List<String> rounds = new ArrayList<>();
        for (List<String> round = budget.next(waiting); !round.isEmpty(); round = budget.next(waiting)) {
            List<ScenarioResult> results = round.stream()
                    .<ScenarioResult>map(name -> new Failed(name, failure))
                    .toList();
            budget.counted(results, results);
            rounds.add(String.join("", round));
            waiting.removeAll(round);
        }
        return rounds;
    }
}
