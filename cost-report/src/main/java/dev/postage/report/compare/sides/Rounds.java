package dev.postage.report.compare.sides;

import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import java.util.List;
import java.util.function.Consumer;

/** Divides the cases of a comparison into rounds, each of which is counted on both sides before the next begins. */
public interface Rounds {
    /**
     * Chooses the next round.
     *
     * @param waiting the names of the cases that have not been counted, at least one
     * @return some of them, or none to leave them all unmeasured
     */
    List<String> next(List<String> waiting);

    /** Gets the results of a round, or of its finished cases if the command is stopped. They have no source lines yet. */
    void counted(List<ScenarioResult> before, List<ScenarioResult> after);

    /** A single round of all cases, whose verdicts go to a listener. */
    static Rounds single(Consumer<List<Judged>> verdicts) {
        return new Rounds() {
            @Override
            public List<String> next(List<String> waiting) {
                return waiting;
            }

            @Override
            public void counted(List<ScenarioResult> before, List<ScenarioResult> after) {
                verdicts.accept(judged(after));
            }
        };
    }

    /** The results that have a cost. */
    static List<Judged> judged(List<ScenarioResult> results) {
        return results.stream()
                .filter(Judged.class::isInstance)
                .map(Judged.class::cast)
                .toList();
    }
}
