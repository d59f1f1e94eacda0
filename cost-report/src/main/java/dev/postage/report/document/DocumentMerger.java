package dev.postage.report.document;

import dev.postage.report.document.ReportDocument.Entry;
import dev.postage.report.document.ReportDocument.Failure;
import dev.postage.report.document.ReportDocument.Surplus;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.account.ExitPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines reports that were measured separately, such as those of several modules, JDKs or machines. */
final class DocumentMerger {
    private final Map<String, ReportDocument> reports;
    private final Map<String, Long> occurrences;

    /** @param reports by label; at least one */
    DocumentMerger(Map<String, ReportDocument> reports) {
        this.reports = reports;
        this.occurrences = reports.values().stream()
                .flatMap(report -> report.scenarios().stream())
                .collect(Collectors.groupingBy(Entry::name, Collectors.counting()));
    }

    ReportDocument merged() {
        Map<String, String> common = CommonFingerprint.of(reports.values().stream()
                .flatMap(report -> report.measured().stream().map(measured -> fingerprint(report, measured)))
                .toList());
        List<Entry> entries = new ArrayList<>();
        List<Surplus> overheads = new ArrayList<>();
        List<TestSuite> suites = new ArrayList<>();
        reports.forEach((label, report) -> {
            report.scenarios().forEach(entry -> entries.add(entry(label, report, entry, common)));
            report.surcharges()
                    .forEach(each -> overheads.add(
                            new Surplus(unique(label, each.upper()), unique(label, each.lower()), each.more())));
            report.suites()
                    .forEach(suite -> suites.add(suite.labelled(
                            label + suite.label().map(earlier -> ", " + earlier).orElse(""))));
        });
        Optional<Upgrade> upgrade = reports.values().stream()
                .flatMap(report -> report.upgrade().stream())
                .reduce(Upgrade::with);
        int schema = suites.isEmpty() ? ReportDocument.SCHEMA : ReportDocument.SCHEMA_WITH_SUITES;
        return new ReportDocument(schema, exitCode().code(), common, entries, overheads, upgrade, suites, timings());
    }

    private List<Timing> timings() {
        List<Timing> all = new ArrayList<>();
        reports.forEach((label, report) ->
                report.timings().forEach(timing -> all.add(timing.called(unique(label, timing.scenario())))));
        return all;
    }

    /** Appends the report's label to a name that several reports use. */
    private String unique(String label, String name) {
        return occurrences.getOrDefault(name, 0L) > 1 ? name + " (" + label + ")" : name;
    }

    private Entry entry(String label, ReportDocument report, Entry entry, Map<String, String> common) {
        String name = unique(label, entry.name());
        if (entry instanceof Failure failure) {
            return new Failure(name, failure.failure());
        }
        Measured measured = (Measured) entry;
        return new Measured(
                name,
                measured.loop(),
                measured.group(),
                measured.costs(),
                measured.certainty(),
                measured.judgement(),
                measured.causes(),
                measured.coverage(),
                CommonFingerprint.without(fingerprint(report, measured), common),
                measured.fresh(),
                measured.metricDetails(),
                measured.sourceLines(),
                measured.scaling());
    }

    private static Map<String, String> fingerprint(ReportDocument report, Measured measured) {
        Map<String, String> all = new TreeMap<>(report.fingerprint());
        all.putAll(measured.fingerprint());
        return all;
    }

    /** The exit code that one measurement of everything would have had. */
    ExitCode exitCode() {
        Collection<ReportDocument> all = reports.values();
        Stream<ExitCode> parts = all.stream()
                .flatMap(report -> Stream.concat(
                        report.measured().stream().map(it -> it.verdict().exitCode()),
                        report.suites().stream().map(TestSuite::outcome)));
        Stream<ExitCode> findings = all.stream()
                .flatMap(report -> Finding.in(report).stream())
                .map(finding -> ExitPolicy.ofFinding(finding.fails()));
        boolean failed = all.stream().anyMatch(report -> !report.failed().isEmpty());
        return ExitPolicy.merged(all.stream().map(ReportDocument::outcome), Stream.concat(parts, findings), failed);
    }
}
