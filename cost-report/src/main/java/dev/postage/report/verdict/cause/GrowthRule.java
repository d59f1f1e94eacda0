package dev.postage.report.verdict.cause;

import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Waiver;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides about a row that breaks a default limit: it either waives the growth, or lets it count. Growth that counts
 * fails beyond the wide limits, and gets a notice below them.
 *
 * @param waiver empty if the growth counts
 * @param cause what is to blame then, if that is known
 */
public record GrowthRule(
        Rule<GrownRow> rule,
        Function<GrownRow, Optional<Waiver>> waiver,
        Function<GrownRow, Optional<Attribution>> cause) {
    /** In the order in which they are tried. */
    public static final List<GrowthRule> BETWEEN_COMMITS = List.of(
            waiving(OtherWork.FAILED_AT_BASE, OtherWork::waiverOfFailure),
            waiving(OtherWork.OTHER_DATA, _ -> Waiver.OTHER_DATA),
            waiving(OtherWork.RANDOM_DATA, _ -> Waiver.RANDOM_DATA),
            waiving(OtherWork.EDITED_TEST, _ -> Waiver.OTHER_TEST),
            counting(OtherWork.MORE_QUERIES, GrownRow::cause),
            waiving(OtherWork.OTHER_REQUESTS, _ -> Waiver.OTHER_REQUESTS),
            waiving(TimingRules.POLLING_THREAD, TimingRules::waiverOfPolling),
            waiving(TimingRules.LONGER_WAITS, _ -> Waiver.POLLING),
            waiving(TimingRules.REQUEST_NOISE, _ -> Waiver.UNCONFIRMED),
            counting(ChangedCodeRules.HIDDEN_CODE, _ -> Optional.empty()),
            waiving(EverydayGrowth.LOG_LINES, _ -> Waiver.SMALL),
            waiving(EverydayGrowth.SET_UP, _ -> Waiver.SMALL),
            counting(ChangedCodeRules.CHANGED_CODE, GrownRow::cause),
            waiving(GrowthElsewhere.SAME_CODE, _ -> Waiver.SAME_CODE),
            waiving(GrowthElsewhere.SMALL, _ -> Waiver.UNMEASURED),
            waiving(GrowthElsewhere.INLINED_CONSTANT, _ -> Waiver.UNMEASURED),
            waiving(GrowthElsewhere.NO_SECOND_RUN, _ -> Waiver.NOT_RECOUNTED),
            counting(GrowthElsewhere.ELSEWHERE, GrownRow::likeliestCause));

    /** The rules for a saved baseline, which cannot run again. */
    public static final List<GrowthRule> SINCE_SAVING = List.of(
            waiving(OtherWork.FAILED_AT_BASE, OtherWork::waiverOfFailure),
            waiving(OtherWork.OTHER_DATA, _ -> Waiver.OTHER_DATA),
            waiving(OtherWork.CLEAN_UP, _ -> Waiver.OTHER_DATA),
            waiving(OtherWork.EDITED_TEST, _ -> Waiver.OTHER_TEST),
            waiving(OtherWork.OTHER_REQUESTS, _ -> Waiver.OTHER_REQUESTS),
            waiving(TimingRules.POLLING_THREAD, TimingRules::waiverOfPolling),
            waiving(TimingRules.LONGER_WAITS, _ -> Waiver.POLLING),
            waiving(TimingRules.REQUEST_NOISE, _ -> Waiver.UNCONFIRMED),
            counting(ChangedCodeRules.HIDDEN_CODE, _ -> Optional.empty()),
            waiving(ChangedCodeRules.MOVED_WORK, _ -> Waiver.MOVED),
            waiving(EverydayGrowth.LOG_LINES, _ -> Waiver.SMALL),
            waiving(EverydayGrowth.SET_UP, _ -> Waiver.SMALL),
            counting(ChangedCodeRules.CHANGED_CODE, GrownRow::cause),
            waiving(GrowthElsewhere.WEAK_LINK, GrowthElsewhere::waiverOfWeakLink),
            waiving(GrowthElsewhere.UNREPEATED, _ -> Waiver.UNMEASURED),
            waiving(GrowthElsewhere.TEST_LOOP, _ -> Waiver.UNMEASURED),
            counting(GrowthElsewhere.ELSEWHERE, GrownRow::likeliestCause));

    private static GrowthRule waiving(Rule<GrownRow> rule, Function<GrownRow, Waiver> waiver) {
        return new GrowthRule(rule, waiver.andThen(Optional::of), _ -> Optional.empty());
    }

    private static GrowthRule counting(Rule<GrownRow> rule, Function<GrownRow, Optional<Attribution>> cause) {
        return new GrowthRule(rule, _ -> Optional.empty(), cause);
    }
}
