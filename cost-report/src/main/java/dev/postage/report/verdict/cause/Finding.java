package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.verdict.Waiver;
import java.util.List;
import java.util.Optional;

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
}
