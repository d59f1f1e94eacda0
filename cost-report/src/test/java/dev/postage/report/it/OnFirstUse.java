package dev.postage.report.it;

import java.util.Optional;
import java.util.concurrent.Callable;

/** A result that several tests share, and that is only computed if one of the selected tests needs it. */
final class OnFirstUse<T> {
    private final Callable<T> computation;
    private Optional<T> result = Optional.empty();

    OnFirstUse(Callable<T> computation) {
        this.computation = computation;
    }

    synchronized T get() throws Exception {
        if (result.isEmpty()) {
            result = Optional.of(computation.call());
        }
        return result.orElseThrow();
    }
}
