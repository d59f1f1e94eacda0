package dev.postage.report.measure;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import java.util.List;
import java.util.Optional;

/**
 * How many messages the runs of one program handle. Unless something fixes the number, it is lowered once if the first counts show
 * that messages are expensive. Measurements that are compared share one instance. Not thread-safe.
 */
public final class MessageCount {
    /** With a smaller N, a leak of one string per message could not be told from one-time work. */
    private static final long FEW = 100;

    private static final List<Long> LOWERED = List.of(1L, FEW, 2 * FEW);

    private final List<Long> initial;
    private List<Long> deliveries;
    private boolean fixed;
    private boolean hasMeasured;

    private MessageCount(List<Long> deliveries, boolean fixed) {
        this.initial = List.copyOf(deliveries);
        this.deliveries = initial;
        this.fixed = fixed;
    }

    /** Runs of exactly these sizes. */
    public static MessageCount exactly(List<Long> deliveries) {
        return new MessageCount(deliveries, true);
    }

    /** Runs of 1, N and 2N messages that may be shortened. N is above 100. */
    public static MessageCount atMost(List<Long> deliveries) {
        return new MessageCount(deliveries, false);
    }

    /** The sizes of the runs from now on. */
    public List<Long> deliveries() {
        return deliveries;
    }

    /** Keeps the current number for all further measurements. */
    public void fix() {
        fixed = true;
    }

    /** Fixes the number if a limit is on the whole run, which fewer messages would meet more easily. */
    public void fixFor(List<ScopedLimit> limits) {
        fixed |= limits.stream().anyMatch(scoped -> scoped.limit().measure().phase() == Phase.RUN);
    }

    /** Repeats the choice of a baseline that the result is compared with, whatever messages cost now. */
    public void follow(Recorded baseline) {
        if (!fixed && baseline.figures().messages() == FEW) {
            deliveries = LOWERED;
        }
        fix();
    }

    /** Keeps the usual number if a baseline that the result replaces has it, so that saving an unchanged program changes nothing. */
    public void keepFor(Recorded replaced) {
        fixed |= replaced.figures().messages() == initial.get(1);
    }

    /**
     * Measures with this number in place of the request's.
     *
     * @param request for one program, unless the number is fixed
     * @return empty, at most once, if the number was lowered instead. The listener then gets a warning, and the caller has to repeat this
     *     measurement and all earlier ones
     * @throws LaunchException as {@link Engine#report(Request, Listener)}
     */
    public Optional<Report> measure(Engine engine, Request request, Listener listener)
            throws LaunchException, InterruptedException {
        if (fixed) {
            return Optional.of(engine.report(request.at(deliveries), listener));
        }
        // a short run before every measurement in one JVM would double the JVMs of a cheap program
        ExpensiveMessageCheck check =
                new ExpensiveMessageCheck(initial.get(1), request.series().oneJvm() && !hasMeasured);
        hasMeasured = true;
        Report report = engine.report(request.at(deliveries), request.judge()::judge, check, listener);
        if (!check.ended()) {
            return Optional.of(report);
        }
        deliveries = LOWERED;
        fix();
        listener.warning(explanation());
        return Optional.empty();
    }

    private String explanation() {
        long usual = initial.get(1);
        return "measuring " + FEW + " messages, because each takes over "
                + Numbers.whole(ExpensiveMessageCheck.BUDGET / usual) + " instructions. For more, add --at 1," + usual
                + "," + 2 * usual;
    }
}
