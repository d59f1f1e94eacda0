package dev.postage.report.verdict.hot;

import dev.postage.report.cost.code.changes.Edits;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A {@link HotSample} with its verdict.
 *
 * @param broken the limits that fail it, the worst first
 * @param rule the name of the rule that fails it, or that has excused its growth; empty if it keeps the limits
 * @param cause that of the first broken limit
 */
public record JudgedSample(HotSample sample, List<LimitCheck> broken, Optional<String> rule, Optional<HotCause> cause) {

    /**
     * Judges one run of both commits.
     *
     * @param changes only asked for if the sample has grown
     * @param strict whether small growth fails too
     */
    public static JudgedSample of(HotSample sample, Edits edits, Supplier<SuiteChanges> changes, boolean strict) {
        List<LimitCheck> exceeded = Severity.ranked(HotSample.LIMITS.stream()
                .map(sample::check)
                .filter(check -> check.outcome() == LimitCheck.Outcome.BROKEN)
                .toList());
        Map<Boolean, List<HotRules.Growth>> byExcuse = exceeded.stream()
                .map(check -> new HotRules.Growth(
                        sample,
                        check,
                        new HotBlame(sample, check.limit().measure().id(), edits, changes.get()).cause(),
                        strict))
                .filter(growth -> HotRules.HOT_METHOD.appliesTo(growth)
                        && Rule.applying(List.of(HotRules.FEW_STRAYS, HotRules.FIRST_USE), growth)
                                .isEmpty())
                .collect(Collectors.partitioningBy(growth -> excuseOf(growth).isPresent()));
        List<HotRules.Growth> failing = byExcuse.get(false);
        return failing.isEmpty()
                ? excused(
                        sample,
                        byExcuse.get(true).stream()
                                .flatMap(growth -> excuseOf(growth).stream())
                                .min(Comparator.comparing(HotRules.NOTICES::containsKey)))
                : new JudgedSample(
                        sample,
                        failing.stream().map(HotRules.Growth::check).toList(),
                        Optional.of(HotRules.HOT_METHOD.name()),
                        failing.stream()
                                .flatMap(growth -> growth.cause().stream())
                                .min(Comparator.comparing(cause -> !cause.measured())));
    }

    private static Optional<String> excuseOf(HotRules.Growth growth) {
        return Rule.applying(
                        List.of(
                                HotRules.SMALL_GROWTH,
                                HotRules.ERROR_PATH,
                                HotRules.FASTER_CALL,
                                HotRules.OTHER_MIX,
                                HotRules.HOT_THREAD),
                        growth)
                .stream()
                .findFirst();
    }

    private static JudgedSample excused(HotSample sample, Optional<String> rule) {
        return new JudgedSample(sample, List.of(), rule, Optional.empty());
    }

    public boolean fails() {
        return !broken.isEmpty();
    }

    /** The estimated time that it adds to that of its method over all tests, in picoseconds; negative if it saves. */
    public long addedPs() {
        return HotTime.added(sample);
    }

    /** Excuses it if other tests save the time that it adds, given the sum of its method's {@link #addedPs}. */
    public JudgedSample traded(long totalPs) {
        return fails() && HotRules.FASTER_OVERALL.appliesTo(new HotRules.Trade(sample, broken, totalPs))
                ? excused(sample, Optional.of(HotRules.FASTER_OVERALL.name()))
                : this;
    }

    /** Whether it passes, and its call is faster or other tests pay for it. A strict gate knows no trades. */
    public boolean isTrade() {
        return !fails() && (addedPs() < 0 || rule.equals(Optional.of(HotRules.FASTER_OVERALL.name())));
    }

    /** Keeps the broken limits that a second run of both commits confirms. One that keeps all limits replaces it. */
    public JudgedSample after(JudgedSample second) {
        List<LimitCheck> confirmed = broken.stream()
                .filter(check -> !HotRules.NOT_REPEATED.appliesTo(new HotRules.Runs(check, second.resultOf(check))))
                .toList();
        if (!confirmed.isEmpty()) {
            return new JudgedSample(sample, confirmed, rule, cause);
        }
        return second.fails() ? excused(sample, Optional.of(HotRules.NOT_REPEATED.name())) : second;
    }

    /** Its own check of the same limit, which holds if a rule has excused it. */
    private LimitCheck resultOf(LimitCheck other) {
        LimitCheck own = sample.check(other.limit());
        return broken.contains(own)
                ? own
                : new LimitCheck(own.limit(), own.actual(), own.before(), own.allowed(), LimitCheck.Outcome.HELD);
    }
}
