package dev.postage.report.result;

import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.SuiteGaps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the comparison of a suite with its baseline could not cover. None of it changes the exit code.
 *
 * @param changes the changed methods that ran, but in no test or request
 * @param vanished the endpoints and listeners of the baseline that got no request
 * @param failing the endpoints with fewer successful requests than in the baseline, and more failed ones
 * @param handedOver the tests and listeners that were compared without the work that they hand over, because the baseline lacks it
 */
public record NotCompared(
        @OmittedIfEmpty List<Change> changes,
        @OmittedIfEmpty List<String> vanished,
        @OmittedIfEmpty List<String> failing,
        @OmittedIfEmpty List<String> handedOver) {
    /** A changed method, with the name of a thread that ran it. */
    public record Change(ChangedCode code, String thread) {}

    /** Empty if there is nothing to report. */
    static Optional<NotCompared> of(JudgedSuite judged) {
        SuiteGaps gaps = judged.comparability().gaps();
        List<Change> changes = gaps.uncounted().entrySet().stream()
                .map(change -> new Change(ChangedCode.of(change.getKey()), change.getValue()))
                .toList();
        List<String> handedOver = judged.tests().stream()
                .filter(row -> row.cost().lacksHandedOver()
                        || (row.entryLacksHandedOver() && !row.compared().equals(row.cost())))
                .map(row -> row.cost().names().getFirst())
                .toList();
        return Stream.of(changes, gaps.vanished(), gaps.failing(), handedOver).allMatch(List::isEmpty)
                ? Optional.empty()
                : Optional.of(new NotCompared(changes, gaps.vanished(), gaps.failing(), handedOver));
    }
}
