package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.Finding.blameIf;
import static dev.postage.report.verdict.legacy.Finding.waiveIf;
import static dev.postage.report.verdict.legacy.LegacyThresholds.HUGE_GROWTH_FACTOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.LARGE_GROWTH_FACTOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.UNLINKED_GROWTH_FACTOR;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.change.ChangeReach;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether the growth of a test counts. */
final class TestRules {
    /** The rules in the order in which they are tried. */
    private enum Rule {
        /** Waives a test that failed when the baseline was saved, and so did only part of its work. */
        REPAIRED,
        /** Waives a test whose data has changed, because a larger input is no regression. */
        CHANGED_DATA,
        /** Counts growth without naming a cause if the code is unknown or an argument has changed. */
        UNKNOWN_CODE,
        /** Waives growth that is in proportion to longer waits for a server or in unchanged code. */
        POLLING,
        /** Counts hundredfold growth of an edited test that ran changed code. */
        OUTGREW_EDIT,
        /** Below baseline version 6, also counts that growth if only a declaration changed. */
        OUTGREW_EDIT_LEGACY,
        /** Waives a test that has itself been edited. */
        EDITED,
        /** Waives a few more objects after an edit that allocates nothing and calls nothing. */
        STRAY_OBJECTS,
        /** Counts growth if the test ran a change whose own cost or other tests confirm it. */
        CONFIRMED_CHANGE,
        /** Counts large growth of a test that ran a change, unless another test has shed that work. */
        NEW_WORK,
        /** Counts growth far beyond the noise of the run if the test ran a change. */
        BEYOND_NOISE,
        /** Waives the only test that grew among many that ran no change, unless it grew tenfold. */
        LONE_OUTLIER,
        /** Counts growth far beyond the noise if the test uses a changed declaration. */
        CHANGED_DECLARATION,
        /** Counts a doubled cost after an indirect change, such as one to set-up code. */
        INDIRECT_CHANGE,
        /** Counts tenfold growth if the test reads state that changed code may have written. */
        SHARED_STATE,
        /** Counts more operations, or large growth far beyond the noise, after a resource has changed. */
        CHANGED_RESOURCE
    }

    private final Evidence evidence;
    private final ChangeReach reach;
    private final GrowthSize size;
    private final boolean hasServer;
    private final NoiseFilter statistics;

    /** The changes that reach a grown test, each with the tests that can speak for or against it. */
    private final Map<CodeChange, Suspect> suspects;

    /** The suspects whose tests, taken together, have grown by more than chance. */
    private final Set<CodeChange> confirmed;

    /** @param rows all that are compared, whether or not they have grown */
    TestRules(Evidence evidence, List<OwnGrowth> rows, GrowthSize size) {
        this.evidence = evidence;
        this.reach = evidence.reach();
        this.size = size;
        this.hasServer = rows.stream().anyMatch(OwnGrowth::isRequest);
        List<OwnGrowth> witnesses = rows.stream().filter(this::isWitness).toList();
        this.suspects = suspectsOf(witnesses);
        this.statistics = new NoiseFilter(
                witnesses.stream()
                        .filter(test -> evidence.changes().reaching(test).isEmpty())
                        .toList(),
                evidence.isWholeSuite());
        this.confirmed = confirmedSuspects();
    }

    /** The first rule that applies decides. Growth that no rule attributes to a change is waived. */
    Finding judge(OwnGrowth test) {
        return Stream.of(Rule.values())
                .flatMap(rule -> apply(rule, test).stream())
                .findFirst()
                .orElseGet(() -> Finding.waived(evidence.changes().excuse(test).orElse(Waiver.UNCONFIRMED)));
    }

    private Optional<Finding> apply(Rule rule, OwnGrowth test) {
        Supplier<Collection<CodeChange>> ran = () -> evidence.changes().reaching(test);
        return switch (rule) {
            case REPAIRED -> waiveIf(evidence.changes().isRepaired(test), Waiver.REPAIRED);
            case CHANGED_DATA -> waiveIf(evidence.changes().hasOtherData(test), Waiver.OTHER_DATA);
            case UNKNOWN_CODE ->
                evidence.changes().hasKnownCode(test) ? Optional.empty() : Optional.of(Finding.CAUSE_UNKNOWN);
            case POLLING -> waiveIf(onlyPolledLonger(test), Waiver.POLLING);
            case OUTGREW_EDIT -> blameIf(outgrewItsEdit(test), ran);
            case OUTGREW_EDIT_LEGACY ->
                blameIf(outgrewItsEditInOldBaseline(test), () -> reach.declarationsUsedBy(test));
            case EDITED -> waiveIf(evidence.changes().isEdited(test), Waiver.OTHER_TEST);
            case STRAY_OBJECTS -> waiveIf(allocatesMoreByChance(test), Waiver.UNEXPLAINED);
            case CONFIRMED_CHANGE -> blameIf(ran.get().stream().anyMatch(confirmed::contains), ran);
            case NEW_WORK -> blameIf(gainedWorkThatNoTestLost(test), ran);
            case BEYOND_NOISE -> blameIf(evidence.noise().isFarExceededBy(test, 0), ran);
            case LONE_OUTLIER -> waiveIf(isLoneOutlier(test), Waiver.OUTLIER);
            case CHANGED_DECLARATION -> blameIf(grewReliably(test, 0), () -> reach.declarationsUsedBy(test));
            case INDIRECT_CHANGE -> blameIf(grewReliably(test, UNLINKED_GROWTH_FACTOR), reach::indirect);
            case SHARED_STATE -> blameIf(grewReliably(test, LARGE_GROWTH_FACTOR), () -> reach.stateReadBy(test));
            case CHANGED_RESOURCE ->
                blameIf(grewEnoughForResource(test), () -> evidence.changes().resourcesOf(test));
        };
    }

    private boolean onlyPolledLonger(OwnGrowth test) {
        return polledLonger(test) && (hasServer || waitsInUnchangedCode(test));
    }

    /** Whether it waited more often, and grew no more than that many more rounds of polling can explain. */
    private static boolean polledLonger(OwnGrowth test) {
        MetricId waits = MetricId.parse(MetricType.WAITS.key()).orElseThrow();
        return !test.grown().isEmpty()
                && test.knows(waits)
                && test.growth(waits) > 0
                && test.largestGrowth() <= LegacyThresholds.SIMILAR_WORK_FACTOR * (1 + test.relativeGrowth(waits));
    }

    private boolean waitsInUnchangedCode(OwnGrowth test) {
        return size == GrowthSize.LARGE
                && !evidence.changes().callsMore(test)
                && evidence.changes().reaching(test).stream().noneMatch(change -> reach.maySleep(change, test));
    }

    /** An edited test may well do several times as much on purpose, but hardly a hundred times. */
    private boolean outgrewItsEdit(OwnGrowth test) {
        return evidence.changes().isEdited(test) && evidence.noise().isFarExceededBy(test, HUGE_GROWTH_FACTOR);
    }

    /** An old baseline keeps its verdict. With a newer one, the test is reported as not checked. */
    private boolean outgrewItsEditInOldBaseline(OwnGrowth test) {
        return !evidence.baseline().format().followsTests() && size.isRepeatableIn(test) && outgrewItsEdit(test);
    }

    /** An edit that calls nothing can still return another value. That shows as large growth, or in most of its tests. */
    private boolean allocatesMoreByChance(OwnGrowth test) {
        Map<CodeChange, Counts> selfCosts = reach.of(test.test().cost());
        return size == GrowthSize.SMALL
                && evidence.baseline().format().waivesStrayObjects()
                && allocatesSlightlyMore(test)
                && !selfCosts.isEmpty()
                && selfCosts.keySet().stream()
                        .allMatch(change ->
                                callsNothing(change) && !suspects.get(change).showsIn(test, selfCosts.get(change)));
    }

    private boolean gainedWorkThatNoTestLost(OwnGrowth test) {
        return size == GrowthSize.LARGE
                && !evidence.noise().mayHaveInherited(test, evidence.changes().callsMore(test));
    }

    /** A large suite often has a test with an erratic cost, and most commits change some declaration or set-up code. */
    private boolean isLoneOutlier(OwnGrowth test) {
        return evidence.baseline().format().waivesOutliers()
                && !(reach.indirect().isEmpty()
                        && evidence.changes().changedResources().isEmpty())
                && evidence.changes().resourcesNamedBy(test).isEmpty()
                && statistics.isLoneOutlier(test)
                && !test.breaksLimitOnOperations()
                && test.largestGrowth() < LARGE_GROWTH_FACTOR;
    }

    /** A resource may affect any test, so it would get the blame for all noise if small growth counted. */
    private boolean grewEnoughForResource(OwnGrowth test) {
        double least = test.test().cost().dependsOnTiming()
                ? UNLINKED_GROWTH_FACTOR
                : LegacyThresholds.MODERATE_GROWTH_PERCENT / 100.0;
        return grewReliably(test, test.breaksLimitOnOperations() ? 0 : least);
    }

    /** Whether it grew far beyond the noise, by at least this multiple of its cost, and not just in metrics that follow timing. */
    private boolean grewReliably(OwnGrowth test, double factor) {
        return size.isRepeatableIn(test) && evidence.noise().isFarExceededBy(test, factor);
    }

    /** Whether only the main code and chance can have moved this row's cost. */
    private boolean isWitness(OwnGrowth row) {
        return !row.isRequest()
                && evidence.changes().hasKnownCode(row)
                && !evidence.changes().isEdited(row)
                && !onlyPolledLonger(row);
    }

    private Map<CodeChange, Suspect> suspectsOf(List<OwnGrowth> witnesses) {
        Function<CodeChange, Suspect> suspect = evidence.suspectsAmong(witnesses);
        return witnesses.stream()
                .filter(test -> !test.grown().isEmpty())
                .flatMap(test -> evidence.changes().reaching(test).stream())
                .distinct()
                .collect(Collectors.toUnmodifiableMap(change -> change, suspect));
    }

    private Set<CodeChange> confirmedSuspects() {
        return suspects.values().stream()
                .filter(suspect -> suspect.isEvident() || (size == GrowthSize.SMALL && statistics.confirms(suspect)))
                .map(Suspect::change)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Whether it breaks a limit on allocation, and only default limits on standard metrics, none of which has doubled.
     */
    private static boolean allocatesSlightlyMore(OwnGrowth test) {
        return (test.breaks(Metric.BLOCKS) || test.breaks(Metric.BYTES))
                && test.grown().stream()
                        .map(LimitCheck::limit)
                        .allMatch(limit -> limit.origin() instanceof Origin.BuiltIn
                                && limit.measure().id() instanceof Metric)
                && test.largestGrowth() < 2;
    }

    /**
     * Whether it is an edited method without any call or allocation, which can affect other code only through values.
     */
    private boolean callsNothing(CodeChange change) {
        return change.kind() == CodeChange.Kind.CHANGED
                && !reach.isDeclarative(change)
                && reach.callsOf(change).isEmpty();
    }
}
