package dev.postage.report.document;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.ReportDocument.Entry;
import dev.postage.report.document.ReportDocument.Failure;
import dev.postage.report.document.ReportDocument.Surplus;
import dev.postage.report.verdict.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Puts reports together that were measured apart: by several modules, on several JDKs or machines. */
final class DocumentMerger {
    private final Map<String, ReportDocument> reports;
    private final Set<String> repeated = new HashSet<>();

    /** @param reports by what tells them apart, at least one */
    DocumentMerger(Map<String, ReportDocument> reports) {
        this.reports = reports;
        Map<String, Integer> numbers = new HashMap<>();
        reports.values()
                .forEach(report -> report.scenarios().forEach(entry -> numbers.merge(entry.name(), 1, Integer::sum)));
        numbers.forEach((name, number) -> {
            if (number > 1) {
                repeated.add(name);
            }
        });
    }

    ReportDocument merged() {
        Map<String, String> common = common();
        List<Entry> entries = new ArrayList<>();
        List<Surplus> surcharges = new ArrayList<>();
        reports.forEach((label, report) -> {
            report.scenarios().forEach(entry -> entries.add(entry(label, report, entry, common)));
            report.surcharges()
                    .forEach(surplus -> surcharges.add(
                            new Surplus(named(label, surplus.upper()), named(label, surplus.lower()), surplus.more())));
        });
        return new ReportDocument(
                ReportDocument.SCHEMA,
                exitCode(entries).code(),
                common,
                entries,
                surcharges,
                reports.values().stream()
                        .flatMap(report -> report.upgrade().stream())
                        .reduce(Upgrade::with));
    }

    /** What several reports call the same has the report's label behind it. */
    private String named(String label, String name) {
        return repeated.contains(name) ? name + " (" + label + ")" : name;
    }

    private Entry entry(String label, ReportDocument report, Entry entry, Map<String, String> common) {
        String name = named(label, entry.name());
        if (entry instanceof Failure failure) {
            return new Failure(name, failure.failure());
        }
        Measured measured = (Measured) entry;
        Map<String, String> own = conditions(report, measured);
        own.entrySet().removeAll(common.entrySet());
        return new Measured(
                name,
                measured.loop(),
                measured.group(),
                measured.costs(),
                measured.certainty(),
                measured.judgement(),
                measured.causes(),
                measured.coverage(),
                own,
                measured.fresh());
    }

    private static Map<String, String> conditions(ReportDocument report, Measured measured) {
        Map<String, String> all = new TreeMap<>(report.fingerprint());
        all.putAll(measured.fingerprint());
        return all;
    }

    private Map<String, String> common() {
        List<Map<String, String>> all = new ArrayList<>();
        reports.values()
                .forEach(report -> report.measured().forEach(measured -> all.add(conditions(report, measured))));
        Map<String, String> common = all.isEmpty() ? new TreeMap<>() : new TreeMap<>(all.get(0));
        all.forEach(conditions -> common.entrySet().retainAll(conditions.entrySet()));
        return common;
    }

    /** As if all had been measured at once. */
    private ExitCode exitCode(List<Entry> entries) {
        Set<Word> words = new HashSet<>();
        for (Entry entry : entries) {
            if (!(entry instanceof Measured measured)) {
                return ExitCode.FAILED;
            }
            words.add(measured.verdict());
        }
        if (words.contains(Word.BREACH)) {
            return ExitCode.LIMIT_BREACHED;
        }
        if (words.contains(Word.NOT_COMPARABLE) || words.contains(Word.NOT_EXACT)) {
            return ExitCode.NOT_COMPARABLE;
        }
        if (words.contains(Word.NO_BASELINE)) {
            return ExitCode.FAILED;
        }
        // which only a ratchet leads to
        return reports.values().stream().anyMatch(report -> report.outcome() == ExitCode.IMPROVED)
                ? ExitCode.IMPROVED
                : ExitCode.WITHIN_LIMITS;
    }
}
