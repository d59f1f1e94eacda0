package dev.postage.report.verdict.cause;

import dev.postage.report.verdict.Waiver;
import java.util.Optional;

/** Why a row's growth is waived, or else its cause, if that is known. */
record Decision(Optional<Waiver> waiver, Optional<Attribution> cause) {
    static Optional<Decision> waiveIf(boolean condition, Waiver waiver) {
        return condition ? Optional.of(new Decision(Optional.of(waiver), Optional.empty())) : Optional.empty();
    }

    static Optional<Decision> fail(Optional<Attribution> cause) {
        return Optional.of(new Decision(Optional.empty(), cause));
    }
}
