package dev.postage.report.verdict.suite;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.SuiteAccount;
import dev.postage.report.verdict.Unchecked;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        SuiteAccount account = today.account();
        Map<MethodKey, Unchecked> unchecked = new HashMap<>(account.unchecked());
        Map<MethodKey, JudgedTest> rows = new HashMap<>();
        for (JudgedTest old : deciding(trial.tests()).toList()) {
            MethodKey key = keyOf(old.cost().method());
            rows.put(key, asToday(old));
            unchecked.compute(
                    key,
                    (same, edited) -> trial.account().unchecked().get(old.cost().method()));
        }
        return today.explained(
                        today.tests().stream()
                                .map(row -> rows.getOrDefault(row.cost().method(), row))
                                .toList(),
                        merged(today.causes(), trial.causes()),
                        merged(today.notices(), trial.notices()))
                .with(new SuiteAccount(
                        unchecked,
                        account.tolerated(),
                        account.absent(),
                        account.changed(),
                        account.outside(),
                        account.inBackground(),
                        account.lacking()));
    }

    private List<GrowthCause> merged(List<GrowthCause> today, List<GrowthCause> ofTrial) {
        return GateRule.merged(
                GateRule.without(today, replaced.values().stream()),
                ofTrial.stream()
                        .map(cause -> new GrowthCause(
                                cause.change(),
                                deciding(cause.tests()).map(this::asToday).toList(),
                                cause.alternatives(),
                                cause.unmeasured().stream()
                                        .filter(replaced::containsKey)
                                        .map(this::keyOf)
                                        .collect(Collectors.toSet())))
                        .filter(cause -> !cause.tests().isEmpty())
                        .toList());
    }

    private Stream<JudgedTest> deciding(List<JudgedTest> rows) {
        return rows.stream().filter(row -> replaced.containsKey(row.cost().method()));
    }

    private MethodKey keyOf(MethodKey old) {
        return replaced.get(old).cost().method();
    }

    private static boolean isDefault(LimitCheck check) {
        return check.limit().origin() instanceof Origin.BuiltIn;
    }

    /** The user's own limits apply to the test as it is today. */
    private JudgedTest asToday(JudgedTest old) {
        JudgedTest edited = replaced.get(old.cost().method());
        List<LimitCheck> checks = Stream.concat(
                        edited.checks().stream().filter(check -> !isDefault(check)),
                        old.checks().stream().filter(SameTestVerdict::isDefault))
                .toList();
        return new JudgedTest(old.cost().namedLike(edited.cost()), old.firstBefore(), old.laterBefore(), checks)
                .grownBy(old.contributors())
                .decidedBy(old.rule().orElseThrow());
    }
}
