package dev.postage.report.cost.size;

import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * How one metric grows with the size of a message. A few sizes cannot always tell neighbouring classes apart, so the
 * formula has the most likely class, and two bounds enclose it.
 *
 * <p>A metric's class is the worst that any of its methods proves. The bounds keep a doubtful change of class from
 * failing a build.
 *
 * @param metric its label
 * @param points what was measured, by ascending size
 * @param formula empty if the counts fit no class
 * @param atLeast the best class that the counts allow, even if there is no formula
 * @param atMost the worst class that they suggest, even if there is no formula
 * @param contributors the code behind the leading term
 */
public record Curve(
        String metric,
        List<Point> points,
        Optional<Formula> formula,
        Complexity atLeast,
        Complexity atMost,
        Contributors contributors) {
    /** The measured cost of one message, rounded to three decimal places. */
    public record Point(long size, BigDecimal value) {}

    /**
     * The code that adds most to the leading term, the largest part first.
     *
     * @param methods up to three; empty for a constant cost
     * @param lines the same for the lines of the program's own code; empty unless they were measured
     */
    public record Contributors(List<MethodTerm> methods, List<LineTerm> lines) {
        public static final Contributors NONE = new Contributors(List.of(), List.of());

        public Contributors {
            methods = List.copyOf(methods);
            lines = List.copyOf(lines);
        }
    }

    /** A method's part of the leading term, excluding its callees. */
    public record MethodTerm(MethodKey method, Formula.Term term) {}

    /**
     * A line's part of the leading term.
     *
     * @param line described by the call that contributes most to the term; its counts are those at the largest size
     */
    public record LineTerm(LineCost line, Formula.Term term) {}

    public Curve {
        points = List.copyOf(points);
    }

    /** The most likely class; empty if the counts fit none. */
    public Optional<Complexity> complexity() {
        return formula.map(found -> found.leading().complexity());
    }

    /** Whether the counts fit one class and no other. */
    public boolean certain() {
        return formula.isPresent() && atLeast == atMost;
    }
}
