package dev.postage.report.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.CodeChange;
import dev.postage.report.code.CodeDiff;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Explains the growth of tests by the changes in the code that they ran, and waives the default limits of those whose
 * growth no change explains. Tests are identified by their methods. Not thread-safe.
 */
public final class CauseFinder {
    private final Map<MethodKey, Waiver> waivers = new HashMap<>();
    private final Map<CodeChange, List<OwnGrowth>> affected = new LinkedHashMap<>();
    private final List<OwnGrowth> unaffected = new ArrayList<>();
    private final Map<CodeChange, Counts> selfCosts = new HashMap<>();
    private final boolean wholeSuite;

    private CauseFinder(SavedSuite baseline, List<JudgedTest> tests) {
        this.wholeSuite = baseline.tests()
                == tests.stream().filter(test -> test.firstBefore().isPresent()).count();
    }

    /** The same verdicts with causes and waivers. Nothing changes if an earlier release saved the baseline. */
    public static JudgedSuite explain(JudgedSuite judged, SavedSuite baseline) {
        SuiteCost suite = judged.cost();
        List<JudgedTest> tests = judged.tests();
        if (baseline.code().classes().isEmpty()
                || tests.stream().allMatch(test -> test.grown().isEmpty())) {
            return judged;
        }
        ChangeReach reach = new ChangeReach(
                CodeDiff.between(baseline.code(), suite.code()),
                suite.code(),
                suite.methodCosts().keySet());
        CauseFinder finder = new CauseFinder(baseline, tests);
        tests.stream()
                .filter(JudgedTest::comparesOwnCost)
                .map(OwnGrowth::of)
                .filter(OwnGrowth::dependsOnCodeAlone)
                .forEach(test -> finder.add(test, reach.of(test.test().cost())));
        List<GrowthCause> causes = finder.causes();
        return judged.explained(tests.stream().map(finder::waived).toList(), causes);
    }

    private void add(OwnGrowth test, Map<CodeChange, Counts> changes) {
        changes.forEach((change, cost) -> selfCosts.merge(change, cost, Counts::plus));
        if (changes.isEmpty()) {
            waivers.put(test.method(), Waiver.SAME_CODE);
            unaffected.add(test);
        } else if (changes.keySet().stream().anyMatch(CodeChange::ofTests)) {
            waivers.put(test.method(), Waiver.OTHER_TEST);
        } else {
            // until a cause is found for it
            waivers.put(test.method(), Waiver.UNCONFIRMED);
            changes.keySet()
                    .forEach(change -> affected.computeIfAbsent(change, key -> new ArrayList<>())
                            .add(test));
        }
    }

    private List<GrowthCause> causes() {
        List<Suspect> suspects = new ArrayList<>();
        affected.forEach((change, its) -> suspects.add(suspect(change, its)));
        suspects.removeIf(suspect -> unexplained(suspect).isEmpty());
        Set<CodeChange> confirmed = suspects.stream()
                .filter(new NoiseFilter(unaffected, wholeSuite)::confirms)
                .map(Suspect::change)
                .collect(Collectors.toSet());
        List<GrowthCause> causes = new ArrayList<>();
        while (suspects.stream().anyMatch(suspect -> confirmed.contains(suspect.change()))) {
            causes.add(blameFirst(ranked(suspects, confirmed)));
            suspects.removeIf(suspect -> unexplained(suspect).isEmpty());
        }
        return causes;
    }

    private Suspect suspect(CodeChange change, List<OwnGrowth> its) {
        Counts now = selfCosts.get(change);
        Optional<Counts> growth =
                change.costBefore().filter(before -> wholeSuite).map(now::minus);
        return new Suspect(change, its, now.instructions() > 0, growth);
    }

    private List<Suspect> ranked(List<Suspect> suspects, Set<CodeChange> confirmed) {
        Map<CodeChange, Double> scores = new HashMap<>();
        suspects.forEach(suspect -> scores.put(suspect.change(), suspect.score(unexplained(suspect))));
        return suspects.stream()
                .sorted(Comparator.comparing((Suspect suspect) -> !confirmed.contains(suspect.change()))
                        .thenComparing(suspect -> -scores.get(suspect.change()))
                        .thenComparing(suspect -> suspect.change().kind()))
                .toList();
    }

    /** Gives the first suspect all its grown tests that have no cause yet. */
    private GrowthCause blameFirst(List<Suspect> suspects) {
        List<OwnGrowth> grown = unexplained(suspects.get(0)).stream()
                .sorted(Comparator.comparingDouble(test -> -test.largestGrowth()))
                .toList();
        List<MethodKey> names = names(grown);
        List<CodeChange> alternatives = suspects.stream()
                .skip(1)
                .filter(other -> Set.copyOf(names(other.tests())).containsAll(names))
                .map(Suspect::change)
                .toList();
        names.forEach(waivers::remove);
        return new GrowthCause(
                suspects.get(0).change(), grown.stream().map(OwnGrowth::test).toList(), alternatives);
    }

    private static List<MethodKey> names(List<OwnGrowth> tests) {
        return tests.stream().map(test -> test.method()).toList();
    }

    private List<OwnGrowth> unexplained(Suspect suspect) {
        return suspect.tests().stream()
                .filter(test ->
                        waivers.containsKey(test.method()) && !test.grown().isEmpty())
                .toList();
    }

    private JudgedTest waived(JudgedTest test) {
        return Optional.ofNullable(waivers.get(test.cost().method()))
                .map(waiver -> test.waived(waiver.reason()))
                .orElse(test);
    }
}
