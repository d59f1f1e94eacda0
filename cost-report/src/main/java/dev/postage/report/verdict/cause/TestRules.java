package dev.postage.report.verdict.cause;

import static dev.postage.report.runs.NoiseThresholds.HUGE_GROWTH_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.LARGE_GROWTH_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.UNLINKED_GROWTH_FACTOR;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Waiver;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether the growth of a test counts. {@code docs/results/suites.md} says what each rule decides on real commits. */
final class TestRules {
    private final Evidence evidence;
    private final ChangeReach reach;
    private final GrowthSize size;
    private final boolean hasServer;
    private final NoiseFilter statistics;

    /** The changes that reach a grown test, each with the tests that can speak for or against it. */
    private final Map<CodeChange, Suspect> suspects;

    /** Those of them whose tests, taken together, have grown by more than chance. */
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
                        .filter(test -> evidence.changesReaching(test).isEmpty())
                        .toList(),
                evidence.isWholeSuite());
        this.confirmed = confirmedSuspects();
    }

    /** The first rule that applies decides. Growth that no rule attributes to a change is waived. */
    Finding judge(OwnGrowth test) {
        return Rule.firstOf(rules(), test)
                .orElseGet(() -> Finding.waived(evidence.excuse(test).orElse(Waiver.UNCONFIRMED)));
    }

    private List<Rule> rules() {
        return List.of(
                Rule.waiveIf(evidence::isRepaired, Waiver.REPAIRED),
                Rule.waiveIf(evidence::hasOtherData, Waiver.OTHER_DATA),
                Rule.countIf(test -> !evidence.hasKnownCode(test)),
                Rule.waiveIf(this::onlyPolledLonger, Waiver.POLLING),
                Rule.blameIf(this::outgrewItsEdit, evidence::changesReaching),
                Rule.blameIf(this::outgrewItsEditInOldBaseline, reach::declarationsUsedBy),
                Rule.waiveIf(evidence::isEdited, Waiver.OTHER_TEST),
                Rule.waiveIf(this::allocatesMoreByChance, Waiver.UNEXPLAINED),
                // changes that it ran
                Rule.blameIf(this::ranConfirmedChange, evidence::changesReaching),
                Rule.blameIf(this::gainedWorkThatNoTestLost, evidence::changesReaching),
                Rule.blameIf(this::grewFarBeyondNoise, evidence::changesReaching),
                // changes that it did not run: the weaker the link, the more growth it takes
                Rule.waiveIf(this::isLoneOutlier, Waiver.OUTLIER),
                Rule.blameIf(test -> grewReliably(test, 0), reach::declarationsUsedBy),
                Rule.blameIf(test -> grewReliably(test, UNLINKED_GROWTH_FACTOR), test -> reach.indirect()),
                Rule.blameIf(test -> grewReliably(test, LARGE_GROWTH_FACTOR), reach::stateReadBy));
    }

    /** Whether its growth is in proportion to its waits, and it waited for a server or in unchanged code. */
    private boolean onlyPolledLonger(OwnGrowth test) {
        return test.polledLonger() && (hasServer || waitsInUnchangedCode(test));
    }

    private boolean waitsInUnchangedCode(OwnGrowth test) {
        return size == GrowthSize.LARGE
                && !evidence.callsMore(test)
                && evidence.changesReaching(test).stream().noneMatch(change -> reach.maySleep(change, test));
    }

    /** An edited test may well do several times as much on purpose, but hardly a hundred times. */
    private boolean outgrewItsEdit(OwnGrowth test) {
        return evidence.isEdited(test) && evidence.noise().isFarExceededBy(test, HUGE_GROWTH_FACTOR);
    }

    /** Keeps the verdict of such a baseline. With a newer one, the test is reported as not checked. */
    private boolean outgrewItsEditInOldBaseline(OwnGrowth test) {
        return !evidence.baseline().followsTests() && size.isRepeatableIn(test) && outgrewItsEdit(test);
    }

    /** An edit that calls nothing can still return another value. That shows as large growth, or in most of its tests. */
    private boolean allocatesMoreByChance(OwnGrowth test) {
        Map<CodeChange, Counts> selfCosts = reach.of(test.test().cost());
        return size == GrowthSize.SMALL
                && !evidence.baseline().released()
                && test.allocatesSlightlyMore()
                && !selfCosts.isEmpty()
                && selfCosts.keySet().stream()
                        .allMatch(change -> reach.callsNothing(change)
                                && !suspects.get(change).showsIn(test, selfCosts.get(change)));
    }

    private boolean ranConfirmedChange(OwnGrowth test) {
        return !Collections.disjoint(confirmed, evidence.changesReaching(test));
    }

    private boolean gainedWorkThatNoTestLost(OwnGrowth test) {
        return size == GrowthSize.LARGE && !evidence.noise().mayHaveInherited(test, evidence.callsMore(test));
    }

    /** Such growth is no coincidence, however many other tests moved a little. */
    private boolean grewFarBeyondNoise(OwnGrowth test) {
        return evidence.noise().isFarExceededBy(test, 0);
    }

    /** A large suite often has a test with an erratic cost, and most commits change some declaration or set-up code. */
    private boolean isLoneOutlier(OwnGrowth test) {
        return evidence.baseline().followsTests()
                && !reach.indirect().isEmpty()
                && statistics.isLoneOutlier(test)
                && !test.breaksLimitOnOperations()
                && test.largestGrowth() < LARGE_GROWTH_FACTOR;
    }

    /** Whether it grew far beyond the noise, by at least this multiple of its cost, and not just in metrics that follow timing. */
    private boolean grewReliably(OwnGrowth test, int factor) {
        return size.isRepeatableIn(test) && evidence.noise().isFarExceededBy(test, factor);
    }

    /** Whether only the main code and chance can have moved this row's cost. */
    private boolean isWitness(OwnGrowth row) {
        return !row.isRequest() && evidence.hasKnownCode(row) && !evidence.isEdited(row) && !onlyPolledLonger(row);
    }

    private Map<CodeChange, Suspect> suspectsOf(List<OwnGrowth> witnesses) {
        return witnesses.stream()
                .filter(test -> !test.grown().isEmpty())
                .flatMap(test -> evidence.changesReaching(test).stream())
                .distinct()
                .collect(Collectors.toUnmodifiableMap(change -> change, change -> evidence.suspect(change, witnesses)));
    }

    private Set<CodeChange> confirmedSuspects() {
        return suspects.values().stream()
                .filter(suspect -> suspect.isEvident() || (size == GrowthSize.SMALL && statistics.confirms(suspect)))
                .map(Suspect::change)
                .collect(Collectors.toUnmodifiableSet());
    }
}
