package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.verdict.Waiver;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What the rules conclude about a row that has grown beyond a limit.
 *
 * @param waiver why the growth does not count; empty if it does
 * @param suspects the changes that may have caused growth that counts
 */
record Finding(Optional<Waiver> waiver, List<CodeChange> suspects) {
    /** The growth counts, although no change can be named. */
    static final Finding CAUSE_UNKNOWN = new Finding(Optional.empty(), List.of());

    static Finding waived(Waiver waiver) {
        return new Finding(Optional.of(waiver), List.of());
    }

    static Optional<Finding> waiveIf(boolean condition, Waiver waiver) {
        return condition ? Optional.of(waived(waiver)) : Optional.empty();
    }

    /** Counts the growth if the condition holds and there is a suspect outside the test code. */
    static Optional<Finding> blameIf(boolean condition, Supplier<Collection<CodeChange>> suspects) {
        List<CodeChange> changes =
                condition ? suspects.get().stream().filter(it -> !it.ofTests()).toList() : List.of();
        return changes.isEmpty() ? Optional.empty() : Optional.of(new Finding(Optional.empty(), changes));
    }

    /** The suspects if there are several, without those that were only edited to call another. */
    List<CodeChange> rivals() {
        if (suspects.size() < 2) {
            return List.of();
        }
        Map<String, List<CodeChange>> edited = suspects.stream()
                .filter(change -> change.kind() == CodeChange.Kind.CHANGED)
                .collect(Collectors.groupingBy(CodeChange::token));
        return suspects.stream()
                .filter(change -> change.redirect().map(edited::get).orElse(List.of()).stream()
                        .noneMatch(change::redirectsTo))
                .toList();
    }
}
