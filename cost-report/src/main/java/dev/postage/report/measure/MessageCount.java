package dev.postage.report.measure;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import java.util.List;
import java.util.Optional;

/**
 * How many messages the runs of one program handle. Unless something fixes the number, it is lowered if the first counts show
 * that messages exceed the {@link RunBudget}. Measurements that are compared share one instance. Not thread-safe.
 */
public final class MessageCount {
    private final List<Long> initial;
    private List<Long> deliveries;

    /** N is not lowered below this. */
    private long least;

    private boolean limitsLeaks;
    private boolean repeats;

    private MessageCount(List<Long> deliveries, long least) {
        this.initial = List.copyOf(deliveries);
        this.deliveries = initial;
        this.least = least;
    }

    /** Runs of exactly these sizes. */
    public static MessageCount exactly(List<Long> deliveries) {
        return new MessageCount(deliveries, Long.MAX_VALUE);
    }

    /** Runs of 1, N and 2N messages that may be shortened. N is above 100. */
    public static MessageCount atMost(List<Long> deliveries) {
        return new MessageCount(deliveries, RunBudget.FEWEST);
    }

    /** The sizes of the runs from now on. */
    public List<Long> deliveries() {
        return deliveries;
    }

    /** The current N, which is the size of the second largest run. */
    public long length() {
        return deliveries.get(deliveries.size() - 2);
    }

    /** Keeps the current number for all further measurements. */
    public void fix() {
        least = Long.MAX_VALUE;
    }

    /** Keeps the messages that these limits need: fewer would meet a limit on the whole run more easily, and hide a small leak. */
    public void fixFor(List<ScopedLimit> limits) {
        List<Measure> limited =
                limits.stream().map(scoped -> scoped.limit().measure()).toList();
        limitsLeaks |= limited.stream().anyMatch(measure -> measure.id().type().isRetained());
        if (limited.stream().anyMatch(measure -> measure.phase() == Phase.RUN)) {
            fix();
        }
    }

    /** Repeats the choice of a baseline that the result is compared with, whatever messages cost now. */
    public void follow(long savedMessages) {
        if (!isFixed() && isChoice(savedMessages)) {
            change(savedMessages);
        }
        fix();
    }

    /** Keeps at least the messages of a baseline that the result replaces, so that saving an unchanged program changes nothing. */
    public void keepFor(long savedMessages) {
        if (isChoice(savedMessages)) {
            least = Math.max(least, savedMessages);
        }
    }

    private boolean isChoice(long messages) {
        return messages == length()
                || List.of(RunBudget.ENOUGH_FOR_LEAKS, RunBudget.FEW, RunBudget.FEWEST)
                        .contains(messages);
    }

    private boolean isFixed() {
        return length() <= least;
    }

    /**
     * Chooses N with short runs, for a measurement that cannot start again, such as that of a call tree.
     *
     * @throws LaunchException if the short run of a benchmark fails
     */
    public long choose(Engine engine, ScenarioPlan plan, Listener listener)
            throws LaunchException, InterruptedException {
        RunCheck.Trial trial = messages -> engine.trial(plan, messages, listener);
        Optional<BenchmarkCase> benchmark = BenchmarkCase.of(plan);
        if (benchmark.isPresent()) {
            return BenchmarkRuns.length(benchmark.get(), trial).orElse(length());
        }
        if (!isFixed()) {
            lower(new ExpensiveMessageCheck(length(), true).lengthAfter(List.of(), trial), listener);
        }
        return length();
    }

    /**
     * Measures with this number in place of the request's.
     *
     * @param request for one program, unless the number is fixed
     * @return empty if the number was changed instead. The listener then gets a warning, and the caller has to repeat this
     *     measurement and all earlier ones
     * @throws LaunchException as {@link Engine#report(Request, Listener)}
     */
    public Optional<Report> measure(Engine engine, Request request, Listener listener)
            throws LaunchException, InterruptedException {
        ExpensiveMessageCheck check =
                new ExpensiveMessageCheck(length(), request.series().oneJvm());
        Report report = engine.report(
                request.at(deliveries), request.judge()::judge, isFixed() || repeats ? RunCheck.NONE : check, listener);
        repeats = lower(check.length(), listener) || raiseForLeaks(report, request, listener);
        return repeats ? Optional.empty() : Optional.of(report);
    }

    private boolean lower(long suitable, Listener listener) {
        if (suitable == length()) {
            return false;
        }
        change(Math.max(least, suitable));
        long usual = initial.get(1);
        long tooMany = Math.min(usual, length() == RunBudget.FEWEST ? RunBudget.FEW : 10 * length());
        listener.warning("measuring " + length() + " messages, because each takes over "
                + Numbers.whole(RunBudget.BUDGET / tooMany) + " instructions or as long. For more, add --at 1," + usual
                + "," + 2 * usual);
        return true;
    }

    /** A few messages can break a limit on retained memory, but cannot show that it holds. */
    private boolean raiseForLeaks(Report report, Request request, Listener listener) {
        boolean open = (limitsLeaks || request.series().retained())
                && least < RunBudget.ENOUGH_FOR_LEAKS
                && length() < RunBudget.ENOUGH_FOR_LEAKS
                && report.exitCode() == ExitCode.WITHIN_LIMITS;
        if (open) {
            least = RunBudget.ENOUGH_FOR_LEAKS;
            change(least);
            listener.warning("measuring " + least + " messages after all, because fewer could hide a small leak");
        }
        return open;
    }

    private void change(long length) {
        deliveries = List.of(1L, length, 2 * length);
    }
}
