package dev.postage.report.result;

import dev.postage.report.runs.CompiledCode.Refusal;
import dev.postage.report.runs.CompiledCode.Survivor;
import dev.postage.report.verdict.CompiledChange;
import dev.postage.report.verdict.Judged;
import java.util.List;
import java.util.Optional;

/**
 * What is known about the compiled code besides its bytes.
 *
 * @param escapes whether it has grown by more than the counted bytes explain
 * @param newRefusals the calls that the baseline's JVM inlined, or did not have
 * @param newSurvivors the first few allocations that have grown since the baseline
 * @param survivors what each own line still allocates; empty if that is unknown
 */
public record CompiledDetails(
        boolean escapes, List<Refusal> newRefusals, List<Survivor> newSurvivors, Optional<List<Survivor>> survivors) {
    private static final int MAX_NEW_SURVIVORS = 5;

    static Optional<CompiledDetails> of(Judged judged) {
        Optional<CompiledChange> change = CompiledChange.of(judged);
        return judged.cost()
                .compiled()
                .map(code -> new CompiledDetails(
                        change.filter(CompiledChange::escapes).isPresent(),
                        change.map(CompiledChange::newRefusals).orElse(List.of()),
                        change.stream()
                                .flatMap(each -> each.newSurvivors().stream())
                                .limit(MAX_NEW_SURVIVORS)
                                .toList(),
                        code.survivors()));
    }
}
