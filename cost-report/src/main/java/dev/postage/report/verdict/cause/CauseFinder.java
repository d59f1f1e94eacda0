package dev.postage.report.verdict.cause;

import static dev.postage.report.runs.NoiseThresholds.EDITED_TEST_GROWTH_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.SHARED_STATE_GROWTH_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.UNLINKED_GROWTH_FACTOR;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.RowKind;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.TestCost;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.CodeDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.Waiver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Explains the growth of tests by the changes in the code that they ran, and waives the default limits of those whose
 * growth no change explains. Tests are identified by their methods. Not thread-safe.
 */
final class CauseFinder {
    private final Map<MethodKey, Waiver> waivers = new HashMap<>();
    private final Map<CodeChange, List<OwnGrowth>> affected = new LinkedHashMap<>();
    private final List<OwnGrowth> unaffected = new ArrayList<>();
    private final Map<CodeChange, Counts> selfCosts = new HashMap<>();
    private final Blame blame;
    private final SavedSuite baseline;
    private final ChangeReach reach;
    private final NoiseLevel noise;
    private final RequestRule requests;
    private final boolean wholeSuite;
    private final Growth growth;

    /** Which limits the tests were checked against. Only small growth needs statistics to tell it from noise. */
    enum Growth {
        SMALL,
        LARGE
    }

    private CauseFinder(SavedSuite baseline, SuiteCost suite, List<JudgedTest> tests, Growth growth) {
        this.growth = growth;
        this.baseline = baseline;
        this.reach = new ChangeReach(
                CodeDiff.between(baseline.code(), suite.code()),
                suite.code(),
                SuiteCost.methodCosts(comparable(tests)));
        this.blame = new Blame(reach);
        this.noise = new NoiseLevel(baseline, tests);
        this.wholeSuite = baseline.tests()
                == tests.stream().filter(test -> test.firstBefore().isPresent()).count();
        this.requests = new RequestRule(
                tests,
                reach,
                baseline.absentFrom(suite).stream().noneMatch(entry -> baseline.kind(entry) == RowKind.TEST));
    }

    /** Leaves out the endpoints that the baseline lacks, so that their code still counts as having run outside the tests. */
    private static List<TestCost> comparable(List<JudgedTest> rows) {
        return rows.stream()
                .filter(row ->
                        row.runsBefore() > 0 || !row.cost().method().className().isEmpty())
                .map(JudgedTest::cost)
                .toList();
    }

    /** The same verdicts with causes and waivers. Nothing changes if an earlier release saved the baseline. */
    static JudgedSuite explain(JudgedSuite judged, SavedSuite baseline, Growth growth) {
        List<JudgedTest> tests = judged.tests();
        if (tests.stream().allMatch(test -> test.grown().isEmpty())) {
            return judged;
        }
        CauseFinder finder = new CauseFinder(baseline, judged.cost(), tests, growth);
        List<GrowthCause> causes = finder.causes(tests.stream()
                .filter(JudgedTest::comparesOwnCost)
                .map(OwnGrowth::of)
                .toList());
        return judged.explained(tests.stream().map(finder::waived).toList(), causes, List.of());
    }

    /** Starts with the strongest evidence. Each step only looks at the growth that is still unexplained. */
    private List<GrowthCause> causes(List<OwnGrowth> rows) {
        List<OwnGrowth> served = rows.stream().filter(OwnGrowth::isRequest).toList();
        rows.stream()
                .filter(this::hasKnownCode)
                .forEach(row -> reach.of(row.test().cost())
                        .forEach((change, cost) -> selfCosts.merge(change, cost, Counts::plus)));
        explainRequests(served);
        Map<Boolean, List<OwnGrowth>> polled = rows.stream()
                .filter(row -> !row.isRequest() && hasKnownCode(row))
                .collect(Collectors.partitioningBy(
                        test -> test.polledLonger() && (!served.isEmpty() || waitsInUnchangedCode(test))));
        polled.get(true).forEach(test -> waivers.put(test.method(), Waiver.POLLING));
        explainTests(polled.get(false));
        return blame.causes(change -> suspect(
                change,
                rows.stream().filter(row -> reached(row).contains(change)).toList()));
    }

    private Set<CodeChange> reached(OwnGrowth row) {
        return reach.of(row.test().cost()).keySet();
    }

    private boolean waitsInUnchangedCode(OwnGrowth test) {
        return growth == Growth.LARGE
                && !callsMore(test)
                && reached(test).stream().noneMatch(change -> reach.maySleep(change, test));
    }

    private boolean hasKnownCode(OwnGrowth row) {
        return !baseline.code().classes().isEmpty() && row.dependsOnCodeAlone();
    }

    private void explainRequests(List<OwnGrowth> rows) {
        for (OwnGrowth row : rows) {
            Waiver unconfirmed = requests.hasSameRequests(row) ? Waiver.UNCONFIRMED : Waiver.OTHER_REQUESTS;
            if (hasKnownCode(row)) {
                waivers.put(row.method(), excuse(row).orElse(unconfirmed));
            } else if (!requests.confirms(row, false)) {
                waivers.put(row.method(), unconfirmed);
            }
        }
        List<OwnGrowth> open =
                rows.stream().filter(row -> hasKnownCode(row) && !isEdited(row)).toList();
        blameEach(
                open,
                row -> reached(row).stream()
                        .filter(change -> requests.confirms(row, isHeavier(change, row)))
                        .toList());
        blameEach(open, row -> requests.confirms(row, false) ? reach.declarationsUsedBy(row) : List.of());
        blameEach(
                open,
                row -> requests.confirmsIndirect(row) && (growth == Growth.SMALL || row.breaksRepeatableMetric())
                        ? reach.indirect()
                        : List.of());
    }

    /** A method's total also grows if it only gets more requests. */
    private boolean isHeavier(CodeChange change, OwnGrowth row) {
        Suspect suspect = suspect(change, List.of(row));
        return suspect.ran() && (requests.hasSameRequests(row) ? suspect.isHeavier(List.of(row)) : change.callsMore());
    }

    private void explainTests(List<OwnGrowth> all) {
        all.forEach(this::add);
        Map<Boolean, List<OwnGrowth>> inexplicable =
                all.stream().collect(Collectors.partitioningBy(this::isInexplicable));
        inexplicable.get(true).forEach(test -> waivers.put(test.method(), Waiver.UNEXPLAINED));
        List<OwnGrowth> tests = inexplicable.get(false);
        Set<CodeChange> confirmed =
                affected.keySet().stream().filter(this::isConfirmed).collect(Collectors.toSet());
        blameEach(
                tests,
                test -> !isEdited(test) && (!Collections.disjoint(confirmed, reached(test)) || isNewWork(test))
                        ? reached(test)
                        : List.of());
        blameLargeGrowth(tests, 0, this::reached);
        blameIndirectly(tests);
    }

    /** These leads are too weak for metrics that depend on timing. */
    private void blameIndirectly(List<OwnGrowth> all) {
        List<OwnGrowth> tests = all.stream()
                .filter(test -> growth == Growth.SMALL || test.breaksRepeatableMetric())
                .toList();
        blameLargeGrowth(tests, 0, reach::declarationsUsedBy);
        blameLargeGrowth(tests, UNLINKED_GROWTH_FACTOR, test -> isEdited(test) ? List.of() : reach.indirect());
        blameLargeGrowth(
                tests, SHARED_STATE_GROWTH_FACTOR, test -> isEdited(test) ? List.of() : reach.stateReadBy(test));
    }

    private boolean isConfirmed(CodeChange change) {
        Suspect suspect = suspect(change, affected.get(change));
        return growth == Growth.LARGE ? suspect.isEvident() : new NoiseFilter(unaffected, wholeSuite).confirms(suspect);
    }

    private boolean isNewWork(OwnGrowth test) {
        return growth == Growth.LARGE && !noise.mayHaveInherited(test, callsMore(test));
    }

    private boolean callsMore(OwnGrowth test) {
        return reached(test).stream().anyMatch(CodeChange::callsMore);
    }

    /** An edit that calls nothing can still return another value. That shows as large growth, or in most of its tests. */
    private boolean isInexplicable(OwnGrowth test) {
        return growth == Growth.SMALL
                && !baseline.released()
                && waivers.get(test.method()) == Waiver.UNCONFIRMED
                && (test.breaks(Metric.BLOCKS) || test.breaks(Metric.BYTES))
                && test.grown().stream()
                        .allMatch(check -> check.limit().origin() instanceof Origin.BuiltIn
                                && check.limit().measure().id() instanceof Metric)
                && test.largestGrowth() < 2
                && reached(test).stream()
                        .allMatch(change -> reach.callsNothing(change)
                                && !suspect(change, affected.get(change))
                                        .showsIn(
                                                test,
                                                reach.of(test.test().cost()).get(change)));
    }

    private void add(OwnGrowth test) {
        // until a cause is found for it
        Waiver waiver = excuse(test).orElse(Waiver.UNCONFIRMED);
        waivers.put(test.method(), waiver);
        if (waiver == Waiver.UNCONFIRMED) {
            reached(test)
                    .forEach(change -> affected.computeIfAbsent(change, key -> new ArrayList<>())
                            .add(test));
        } else if (waiver != Waiver.OTHER_TEST) {
            unaffected.add(test);
        }
    }

    /** Empty if it ran changed code, and none of that is test code. */
    private Optional<Waiver> excuse(OwnGrowth test) {
        Set<CodeChange> changes = reached(test);
        if (changes.isEmpty()) {
            return Optional.of(reach.ranUnknownCode(test, baseline.code()) ? Waiver.UNKNOWN_CODE : Waiver.SAME_CODE);
        }
        return changes.stream().anyMatch(CodeChange::ofTests) ? Optional.of(Waiver.OTHER_TEST) : Optional.empty();
    }

    /** Growth far beyond the noise is no coincidence, however many other tests moved a little. */
    private void blameLargeGrowth(
            List<OwnGrowth> tests, double minGrowth, Function<OwnGrowth, Collection<CodeChange>> leads) {
        blameEach(
                tests,
                test -> noise.isFarExceededBy(test, isEdited(test) ? EDITED_TEST_GROWTH_FACTOR : minGrowth)
                        ? leads.apply(test)
                        : List.of());
    }

    /** Fails each row that has grown, has no cause yet, and has a lead outside the test code. */
    private void blameEach(List<OwnGrowth> rows, Function<OwnGrowth, Collection<CodeChange>> leads) {
        for (OwnGrowth row : rows) {
            if (waivers.containsKey(row.method()) && !row.grown().isEmpty()) {
                List<CodeChange> changes = leads.apply(row).stream()
                        .filter(change -> !change.ofTests())
                        .toList();
                if (!changes.isEmpty()) {
                    waivers.remove(row.method());
                    blame.add(row, changes);
                }
            }
        }
    }

    private boolean isEdited(OwnGrowth test) {
        return waivers.get(test.method()) == Waiver.OTHER_TEST;
    }

    private Suspect suspect(CodeChange change, List<OwnGrowth> tests) {
        Counts now = selfCosts.getOrDefault(change, Counts.ZERO);
        Optional<Counts> selfGrowth =
                change.costBefore().filter(before -> wholeSuite).map(now::minus);
        return new Suspect(change, tests, now.instructions() > 0, selfGrowth);
    }

    private JudgedTest waived(JudgedTest test) {
        return Optional.ofNullable(waivers.get(test.cost().method()))
                .map(waiver -> test.waived(waiver.reason()))
                .orElse(test);
    }
}
