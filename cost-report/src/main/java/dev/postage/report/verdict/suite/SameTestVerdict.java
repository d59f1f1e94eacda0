package dev.postage.report.verdict.suite;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.SuiteCoverage;
import dev.postage.report.verdict.Unchecked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets the base's versions of some edited tests decide in their place.
 *
 * @param trial the verdict on the base's tests, run on today's code
 * @param replaced for each row of the trial that decides, the edited row that it stands for
 */
public record SameTestVerdict(JudgedSuite trial, Map<MethodKey, JudgedTest> replaced) {
    /** Today's verdict with the counts, default limits and causes of the trial for those rows. */
    public JudgedSuite applyTo(JudgedSuite today) {
        SuiteCoverage coverage = today.coverage();
        Map<MethodKey, Unchecked> unchecked = new HashMap<>(coverage.unchecked());
        Map<MethodKey, JudgedTest> rows = new HashMap<>();
        for (JudgedTest old : deciding(trial.tests()).toList()) {
            MethodKey key = keyOf(old.method());
            rows.put(key, asToday(old));
            unchecked.compute(key, (_, _) -> trial.coverage().unchecked().get(old.method()));
        }
        return today.explained(
                        today.tests().stream()
                                .map(row -> rows.getOrDefault(row.method(), row))
                                .toList(),
                        merged(today.causes(), trial.causes()),
                        merged(today.notices(), trial.notices()))
                .with(coverage.withRows(unchecked, coverage.absent()));
    }

    private List<GrowthCause> merged(List<GrowthCause> today, List<GrowthCause> ofTrial) {
        List<GrowthCause> renamed = new ArrayList<>();
        for (GrowthCause cause : ofTrial) {
            List<JudgedTest> tests = deciding(cause.tests()).map(this::asToday).toList();
            Set<MethodKey> unmeasured = cause.unmeasured().stream()
                    .filter(replaced::containsKey)
                    .map(this::keyOf)
                    .collect(Collectors.toSet());
            if (!tests.isEmpty()) {
                renamed.add(new GrowthCause(cause.change(), tests, cause.alternatives(), unmeasured));
            }
        }
        return GateRule.merged(GateRule.without(today, replaced.values().stream()), renamed);
    }

    private Stream<JudgedTest> deciding(List<JudgedTest> rows) {
        return rows.stream().filter(row -> replaced.containsKey(row.method()));
    }

    private MethodKey keyOf(MethodKey old) {
        return replaced.get(old).method();
    }

    /** The user's own limits apply to the test as it is today. */
    private JudgedTest asToday(JudgedTest old) {
        JudgedTest edited = replaced.get(old.method());
        List<LimitCheck> checks = Stream.concat(
                        edited.checks().stream().filter(check -> !check.hasDefaultLimit()),
                        old.checks().stream().filter(LimitCheck::hasDefaultLimit))
                .toList();
        return new JudgedTest(old.cost().namedLike(edited.cost()), old.firstBefore(), old.laterBefore(), checks)
                .grownBy(old.diagnosis().contributors())
                .decidedBy(old.diagnosis().rule().orElseThrow());
    }
}
