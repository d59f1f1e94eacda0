package dev.postage.report.cost;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * How far a {@link Cost} stays the same between JVMs, measurements and parts of a run.
 *
 * @param exactness the result of comparing the JVMs
 * @param linearity whether later messages cost the same as earlier ones; empty if that was not checked
 * @param repeats the numbers of every measurement in the order they were made, at least one
 * @param spread the range of the steady cost over the JVMs; even an exact cost may have one in built-in metrics
 * @param otherWindow the cost of the same runs over a different range of messages, if it differs: the middle half of
 *     the largest run instead of its second half, or the reverse
 */
public record Stability(
        Exactness exactness,
        Optional<Linearity> linearity,
        List<Figures> repeats,
        Spread spread,
        Optional<Cost> otherWindow) {

    public Stability {
        repeats = List.copyOf(repeats);
    }

    Stability with(Exactness found, Optional<Cost> window) {
        return new Stability(found, linearity, repeats, spread, window);
    }

    /** A copy with other totals, and with the same change to the other window. */
    Stability changed(List<Figures> totals, Spread range, UnaryOperator<Cost> change) {
        return new Stability(exactness, linearity, totals, range, otherWindow.map(change));
    }
}
