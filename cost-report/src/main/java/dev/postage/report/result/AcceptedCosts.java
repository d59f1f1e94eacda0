package dev.postage.report.result;

import dev.postage.report.code.changes.JarFamily;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.accept.Acceptor;
import dev.postage.report.verdict.accept.Excess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the growth in a draft to an {@link Acceptor}, and writes its decisions into a copy of the draft. */
public final class AcceptedCosts {
    private final Draft draft;

    private final Acceptor acceptor;

    /** The growth of the findings that is decided by itself, and not with a broken limit of the same cause. */
    private final Set<Excess> ofFindings = new LinkedHashSet<>();

    /** @param lines the newest first */
    public AcceptedCosts(Draft draft, List<AcceptLine> lines) {
        this.draft = draft;

        Stream<Map<Record, Excess>> growth = Stream.concat(
                draft.measured().stream().map(AcceptedCosts::growthOf),
                draft.suites().stream().map(AcceptedCosts::growthOf));
        List<Excess> ofRows = growth.flatMap(each -> each.values().stream()).toList();
        List<Finding> findings = draft.findings();
        Set<String> causes = Stream.concat(
                        ofRows.stream(),
                        findings.stream()
                                .filter(finding -> !finding.followsRows())
                                .flatMap(Finding::excess))
                .flatMap(each -> each.causes().stream())
                .collect(Collectors.toSet());
        for (Finding finding : findings) {
            finding.excessInRows()
                    .filter(each -> !causes.containsAll(each.causes()))
                    .forEach(ofFindings::add);
            finding.excess().forEach(ofFindings::add);
        }
        this.acceptor = new Acceptor(Stream.concat(ofRows.stream(), ofFindings.stream()), lines, upgrades(draft));
    }

    /** A family of jars is one upgrade. If the build names only one that has changed, it has brought all the others. */
    private static UnaryOperator<String> upgrades(Draft draft) {
        Map<String, Boolean> named = new HashMap<>();
        draft.differences().stream()
                .flatMap(differences -> differences.jars().stream())
                .forEach(jar -> jar.after()
                        .ifPresent(version -> named.merge(
                                JarFamily.of(jar.artifact() + "-" + version + ".jar"),
                                jar.named(),
                                Boolean::logicalOr)));
        List<String> direct = named.keySet().stream().filter(named::get).toList();
        return name ->
                direct.size() == 1 && named.containsKey(JarFamily.of(name)) ? direct.getFirst() : JarFamily.of(name);
    }

    /** The lines that name no cause of a broken limit on growth. */
    public Stream<AcceptLine> unused() {
        return acceptor.unused();
    }

    /** The report with its {@link Acceptance}s, and with the verdicts that remain. */
    public Draft accepted() {
        Draft waived = draft.mapScenarios(this::accepted).mapSuites(this::accepted);
        return draft.differences().isPresent()
                ? waived.with(accepted(draft.differences().get()))
                : waived;
    }

    private Differences accepted(Differences differences) {
        return differences.withFindings(differences.findings().stream()
                .map(finding -> finding.decided(this::decision))
                .toList());
    }

    private Optional<Acceptance> decision(Excess excess) {
        if (!ofFindings.contains(excess)) {
            return Optional.empty();
        }
        return Optional.of(acceptor.acceptances(List.of(excess)).getFirst());
    }

    private Measured accepted(Measured measured) {
        Map<Record, Excess> growth = growthOf(measured);
        List<LimitCheck> limits = measured.judgement().limits().stream()
                .map(check -> waived(growth, check).orElse(check))
                .toList();
        return growth.isEmpty()
                ? measured
                : measured.with(
                        measured.judgement().afterWaivers(limits),
                        measured.metricDetails().with(acceptor.acceptances(growth.values())));
    }

    private TestSuite accepted(TestSuite suite) {
        Map<Record, Excess> growth = growthOf(suite);
        List<TestSuite.Check> limits = suite.limits().stream()
                .map(check -> waived(growth, check).map(check::withResultOf).orElse(check))
                .toList();
        List<LargeGrowth> outside = suite.checked().outside().stream()
                .map(each -> waived(growth, each).isPresent() ? each.asNotice() : each)
                .toList();
        return growth.isEmpty()
                ? suite
                : suite.afterWaivers(
                        limits,
                        suite.checked().with(outside, acceptor.acceptances(growth.values())),
                        this::withUnacceptedFirst);
    }

    private Optional<LimitCheck> waived(Map<Record, Excess> growth, Record check) {
        return Optional.ofNullable(growth.get(check)).flatMap(acceptor::waived);
    }

    private TestSuite.Cause withUnacceptedFirst(TestSuite.Cause cause) {
        List<ChangedCode> all = Stream.concat(Stream.of(cause.code()), cause.alternatives().stream())
                .toList();
        return all.stream()
                .filter(code -> acceptor.supersedes(nameOf(code), nameOf(cause.code())))
                .findFirst()
                .map(first -> new TestSuite.Cause(
                        first,
                        cause.tests(),
                        all.stream().filter(code -> !code.equals(first)).toList(),
                        cause.indirect()))
                .orElse(cause);
    }

    private static String nameOf(ChangedCode code) {
        return AcceptLine.nameOf(code.className(), code.method());
    }

    /** The broken limits of a suite, by the {@link TestSuite.Check} or {@link LargeGrowth} that they stand for. */
    private static Map<Record, Excess> growthOf(TestSuite suite) {
        Map<Record, Excess> all = new LinkedHashMap<>();
        Map<TestSuite.TestName, List<String>> causes = causes(suite);
        for (TestSuite.Check check : suite.limits(Outcome.BROKEN)) {
            check.asLimitCheck()
                    .filter(broken -> broken.limit().needsBaseline())
                    .map(broken -> new Excess(check.name(), causes.getOrDefault(check.test(), List.of()), broken))
                    .ifPresent(excess -> all.put(check, excess));
        }
        suite.checked().outside().stream()
                .filter(LargeGrowth::fails)
                .forEach(growth -> all.put(growth, Excess.of(growth)));
        return all;
    }

    /** The broken limits of a scenario, by their {@link LimitCheck}. */
    private static Map<Record, Excess> growthOf(Measured measured) {
        Map<Record, Excess> all = new LinkedHashMap<>();
        for (LimitCheck check : measured.judgement().limits(Outcome.BROKEN)) {
            if (measured.verdict() == Judgement.Word.BREACH && check.limit().needsBaseline()) {
                all.put(check, new Excess(measured.name(), Excess.causes(measured.culprits(), check), check));
            }
        }
        return all;
    }

    private static Map<TestSuite.TestName, List<String>> causes(TestSuite suite) {
        Map<TestSuite.TestName, List<String>> causes = new HashMap<>();
        BiConsumer<TestSuite.TestName, ChangedCode> add = (test, code) ->
                causes.computeIfAbsent(test, _ -> new ArrayList<>()).add(nameOf(code));
        suite.causes().forEach(cause -> cause.tests().forEach(test -> add.accept(test, cause.code())));
        for (TestSuite.Test test : suite.tests()) {
            TestSuite.TestName name =
                    new TestSuite.TestName(test.name(), test.method().descriptor());
            test.contributors().forEach(code -> add.accept(name, code));
        }
        return causes;
    }
}
