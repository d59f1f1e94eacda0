package dev.postage.report.document;

import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Ceiling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies {@link AcceptLine}s to the comparison of two commits. A broken limit on growth is waived if each of its causes is accepted. */
public final class Acceptor {
    private final ReportDocument report;
    private final List<AcceptLine> lines;
    private final Map<String, Acceptance> byCause = new HashMap<>();

    /** @param lines the newest first */
    public Acceptor(ReportDocument report, List<AcceptLine> lines) {
        this.report = report;
        this.lines = lines;
        Map<String, List<Excess>> growth = new HashMap<>();
        Stream.concat(
                        report.measured().stream().map(Excess::of),
                        report.suites().stream().map(Excess::of))
                .flatMap(each -> each.values().stream())
                .forEach(excess -> causes(excess)
                        .forEach(cause -> growth.computeIfAbsent(cause, any -> new ArrayList<>())
                                .add(excess)));
        growth.forEach((cause, all) -> byCause.put(cause, decide(cause, all)));
    }

    /** The lines that name no cause of a broken limit on growth. */
    public Stream<AcceptLine> unused() {
        return lines.stream().filter(line -> byCause.keySet().stream().noneMatch(line::names));
    }

    /** The report with its {@link Acceptance}s, and with the verdicts that remain. */
    public ReportDocument accepted() {
        ReportDocument waived = new ReportDocument(
                report.schema(),
                report.exitCode(),
                report.fingerprint(),
                report.scenarios().stream()
                        .map(entry -> entry instanceof Measured one ? accepted(one) : entry)
                        .toList(),
                report.surcharges(),
                report.upgrade(),
                report.suites().stream().map(this::accepted).toList(),
                report.timings());
        return waived.with(new DocumentMerger(Map.of("", waived)).exitCode().code(), waived.suites());
    }

    private Measured accepted(Measured measured) {
        Map<Record, Excess> growth = Excess.of(measured);
        List<LimitCheck> limits = measured.judgement().limits().stream()
                .map(check -> waiver(growth, check)
                        .map(reason -> waived(check, reason))
                        .orElse(check))
                .toList();
        return growth.isEmpty()
                ? measured
                : measured.with(
                        measured.judgement().afterWaivers(limits),
                        measured.metricDetails().with(acceptances(growth)));
    }

    private TestSuite accepted(TestSuite suite) {
        Map<Record, Excess> growth = Excess.of(suite);
        List<TestSuite.Check> limits = suite.limits().stream()
                .map(check -> waiver(growth, check).map(check::waived).orElse(check))
                .toList();
        List<LargeGrowth> outside = suite.checked().outside().stream()
                .map(each -> waiver(growth, each).isPresent() ? each.asNotice() : each)
                .toList();
        return growth.isEmpty()
                ? suite
                : suite.afterWaivers(
                        limits, suite.checked().with(outside, acceptances(growth)), this::withUnacceptedFirst);
    }

    /** A contributor without a line has come after the one that was accepted, so it is what broke the limit. */
    private TestSuite.Cause withUnacceptedFirst(TestSuite.Cause cause) {
        List<ChangedCode> all = Stream.concat(Stream.of(cause.code()), cause.alternatives().stream())
                .toList();
        ChangedCode first = all.stream().filter(this::needsALine).findFirst().orElse(cause.code());
        return linesFor(nameOf(cause.code())).findAny().isEmpty()
                ? cause
                : new TestSuite.Cause(
                        first,
                        cause.tests(),
                        all.stream().filter(code -> !code.equals(first)).toList());
    }

    private boolean needsALine(ChangedCode code) {
        return byCause.containsKey(nameOf(code))
                && byCause.get(nameOf(code)).given().isEmpty();
    }

    private static String nameOf(ChangedCode code) {
        return AcceptLine.nameOf(code.className(), code.method());
    }

    private Acceptance decide(String cause, List<Excess> all) {
        List<LimitCheck> checks = all.stream().map(Excess::check).toList();
        Optional<AcceptLine> covering = linesFor(cause)
                .filter(line -> checks.stream().allMatch(line.ceiling()::covers))
                .findFirst();
        Excess worst = Collections.max(
                all,
                Comparator.comparing(each ->
                        Severity.factor(each.check().actual(), each.check().before())));
        return new Acceptance(
                cause,
                covering.isPresent(),
                checks.stream()
                        .map(Ceiling::above)
                        .reduce(Ceiling.NONE, Ceiling::max)
                        .toString(),
                covering.or(linesFor(cause)::findFirst)
                        .map(line -> new Acceptance.Given(
                                line.commit(), line.ceiling().toString())),
                worst.row(),
                worst.metric(),
                worst.check().before().orElseThrow(),
                worst.check().actual());
    }

    /** A line that names the row itself applies whatever the cause, unless the row is itself a changed method. */
    private Stream<String> causes(Excess excess) {
        boolean byRow = excess.causes().isEmpty()
                || linesFor(excess.row())
                        .anyMatch(line -> excess.causes().stream().noneMatch(line::names));
        return byRow ? Stream.of(excess.row()) : excess.causes().stream();
    }

    private Stream<AcceptLine> linesFor(String name) {
        return lines.stream().filter(line -> line.names(name));
    }

    private List<Acceptance> acceptances(Map<Record, Excess> growth) {
        return growth.values().stream()
                .flatMap(this::causes)
                .distinct()
                .map(byCause::get)
                .toList();
    }

    private Optional<String> waiver(Map<Record, Excess> growth, Record check) {
        return Optional.ofNullable(growth.get(check))
                .map(excess -> causes(excess).map(byCause::get).toList())
                .filter(causes -> causes.stream().allMatch(Acceptance::accepted))
                .map(causes ->
                        Acceptance.WAIVER + causes.get(0).given().orElseThrow().commit());
    }

    private static LimitCheck waived(LimitCheck it, String reason) {
        return new LimitCheck(
                it.limit(), it.actual(), it.before(), it.allowed(), Outcome.HELD, Optional.of(reason), it.classes());
    }
}
