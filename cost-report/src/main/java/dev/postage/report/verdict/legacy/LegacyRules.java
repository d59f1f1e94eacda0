package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.CauseFinder;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Judges growth against a baseline below version 8, from statistics over all rows. */
public final class LegacyRules implements CauseFinder {
    private final Evidence evidence;

    /** Gathers the evidence from a suite, whichever limits it was checked against. */
    public LegacyRules(SuiteChanges changes, JudgedSuite suite) {
        this.evidence = new Evidence(changes, suite);
    }

    @Override
    public JudgedSuite explain(JudgedSuite checked, GrowthSize size) {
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
