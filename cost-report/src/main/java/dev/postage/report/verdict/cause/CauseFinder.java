package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Applies the rules to each row that has grown, and either waives its default limits or lists it under a change. */
final class CauseFinder {
    private CauseFinder() {}

    /** The same suite with causes and waivers. A row stays as it is if its entry is too old to tell own cost from one-time work. */
    static JudgedSuite explain(JudgedSuite checked, Evidence evidence, GrowthSize size) {
        List<OwnGrowth> compared = OwnGrowth.ofCompared(checked.tests());
        TestRules tests = new TestRules(evidence, compared, size);
        RequestRules requests = new RequestRules(evidence, checked, size);
        Function<CodeChange, Suspect> suspects = evidence.suspectsAmong(compared);
        Blame blame = new Blame(evidence.reach(), suspects);
        List<JudgedTest> rows = new ArrayList<>();
        Contributors contributors = new Contributors(evidence, suspects);
        Map<MethodKey, Finding> findings = compared.stream()
                .filter(row -> !row.grown().isEmpty())
                .collect(Collectors.toMap(
                        OwnGrowth::method, row -> row.isRequest() ? requests.judge(row) : tests.judge(row)));
        ResourceBlame resources = new ResourceBlame(evidence, contributors, findings.values());
        for (JudgedTest test : checked.tests()) {
            if (!findings.containsKey(test.cost().method())) {
                rows.add(test);
                continue;
            }
            OwnGrowth row = OwnGrowth.of(test);
            Finding finding = resources.reconsider(row, findings.get(row.method()));
            rows.add(finding.waiver().map(test::waived).orElse(test.grownBy(contributors.of(finding))));
            blame.add(row, finding.suspects());
        }
        List<GrowthCause> causes = new Upgrades(evidence).merged(blame.causes());
        return checked.explained(
                List.copyOf(rows), causes.stream().map(resources::mentionedIn).toList(), List.of());
    }
}
