package dev.postage.report.verdict.hot;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A {@link HotSample} with its verdict.
 *
 * @param broken the limits that fail it, the worst first
 * @param rule the name of the rule that fails it, or that has excused its growth; empty if it keeps the limits
 * @param cause the cause of the first broken limit
 */
public record JudgedSample(HotSample sample, List<LimitCheck> broken, Optional<String> rule, Optional<HotCause> cause) {

    /**
     * Judges one run of both commits.
     *
     * @param changes only asked for if the sample has grown
     * @param strict whether small growth fails too
     */
    public static JudgedSample of(HotSample sample, Edits edits, Supplier<SuiteChanges> changes, boolean strict) {
        List<LimitCheck> exceeded = HotSample.LIMITS.stream()
                .map(sample::check)
                .filter(LimitCheck::fails)
                .toList();
        List<LimitCheck> broken = new ArrayList<>();
        List<HotCause> causes = new ArrayList<>();
        List<String> excuses = new ArrayList<>();
        for (LimitCheck check : Severity.ranked(exceeded)) {
            Optional<HotCause> cause = new HotBlame(sample, check.metric(), edits, changes.get()).cause();
            HotRules.Growth growth = new HotRules.Growth(sample, check, cause, strict);
            if (!HotRules.HOT_METHOD.appliesTo(growth)
                    || !Rule.applying(HotRules.NO_GROWTH, growth).isEmpty()) {
                continue;
            }
            List<String> applying = Rule.applying(HotRules.EXCUSES, growth);
            if (applying.isEmpty()) {
                broken.add(check);
                cause.ifPresent(causes::add);
            } else {
                excuses.add(applying.getFirst());
            }
        }
        if (broken.isEmpty()) {
            // growth that is small in one metric may have needed another excuse in the next
            Comparator<String> weakestFirst = Comparator.<String, Boolean>comparing(HotRules.NOTICES::containsKey)
                    .thenComparing(HotRules.SMALL_GROWTH.name()::equals);
            return excused(sample, excuses.stream().min(weakestFirst));
        }
        Optional<HotCause> cause = causes.stream().min(Comparator.comparing(each -> !each.measured()));
        return new JudgedSample(sample, List.copyOf(broken), Optional.of(HotRules.HOT_METHOD.name()), cause);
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

    /** This sample's check of the same limit as another check. It holds if a rule has excused it. */
    private LimitCheck resultOf(LimitCheck other) {
        LimitCheck own = sample.check(other.limit());
        return broken.contains(own) ? own : own.withOutcome(LimitCheck.Outcome.HELD);
    }
}
