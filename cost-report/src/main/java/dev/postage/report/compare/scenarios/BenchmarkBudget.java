package dev.postage.report.compare.scenarios;

import dev.postage.report.compare.sides.Rounds;
import dev.postage.report.measure.RunBudget;
import dev.postage.report.runs.FailureKind;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Admits the benchmarks of a module, in their order, until they have used up an allowance. Amounts are efforts as
 * {@link RunBudget} weighs them, so every machine admits the same benchmarks. Not thread-safe.
 */
final class BenchmarkBudget implements Rounds {
    /** A case's cost is only known afterwards, so a larger round could overspend by much more. */
    private static final int LARGEST_ROUND = 4;

    /** Keeps many processors busy, and still gives verdicts early. */
    private static final int LARGEST_REQUIRED_ROUND = 16;

    private final long allowance;
    private final Set<String> required;
    private final Consumer<List<Judged>> verdicts;
    private long spent;
    private int cases;
    private List<String> refused = List.of();

    /**
     * @param allowance if it is positive, at least one case is admitted
     * @param required the names of the cases that are admitted first, whatever they cost
     * @param verdicts gets those of each round
     */
    BenchmarkBudget(long allowance, Set<String> required, Consumer<List<Judged>> verdicts) {
        this.allowance = allowance;
        this.required = required;
        this.verdicts = verdicts;
    }

    @Override
    public List<String> next(List<String> waiting) {
        List<String> first = waiting.stream()
                .filter(required::contains)
                .limit(LARGEST_REQUIRED_ROUND)
                .toList();
        List<String> round =
                first.isEmpty() ? waiting.stream().limit(affordable()).toList() : first;
        refused = round.isEmpty() ? List.copyOf(waiting) : List.of();
        return round;
    }

    /** Expects further cases to cost what the others did, and trusts that estimate more the more cases it rests on. */
    private long affordable() {
        if (spent >= allowance) {
            return 0;
        }
        long fitting = cases == 0 ? 1 : (allowance - spent) * cases / spent;
        return Math.min(fitting, Math.min(Math.max(1, cases), LARGEST_ROUND));
    }

    @Override
    public void counted(List<ScenarioResult> before, List<ScenarioResult> after) {
        Stream.concat(before.stream(), after.stream()).forEach(result -> spent += effort(result));
        cases += after.size();
        verdicts.accept(Rounds.judged(after));
    }

    /**
     * One side's effort, including the short run that chooses the number of operations. A run that was ended at its time
     * limit has left no counts, but has cost more than any that finished.
     */
    private long effort(ScenarioResult result) {
        if (result instanceof Judged judged) {
            RunSet runs = judged.cost().runs();
            long counting = runs.oneJvm()
                    ? RunBudget.effort(runs.upper())
                    : runs.made().stream().mapToLong(RunBudget::effort).sum();
            return RunBudget.effortToStart(runs.upper()) + counting;
        }
        return 2 * RunBudget.JVM_START + (Failed.is(result, FailureKind.TIME_LIMIT) ? allowance : 0);
    }

    long spent() {
        return spent;
    }

    /** The names of the cases that were not admitted. */
    List<String> refused() {
        return refused;
    }
}
