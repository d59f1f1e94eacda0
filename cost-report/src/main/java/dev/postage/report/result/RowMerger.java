package dev.postage.report.result;

import dev.postage.report.result.Result.Entry;
import dev.postage.report.result.Result.Failure;
import dev.postage.report.result.Result.Surplus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Joins the rows of several drafts, and tells those of the same name apart. */
final class RowMerger {
    private final Map<String, Draft> drafts;
    private final Map<String, Long> occurrences;

    /** @param drafts by label */
    RowMerger(Map<String, Draft> drafts) {
        this.drafts = drafts;
        this.occurrences = drafts.values().stream()
                .flatMap(draft -> draft.scenarios().stream())
                .collect(Collectors.groupingBy(Entry::name, Collectors.counting()));
    }

    Rows rows() {
        Map<String, String> common = CommonFingerprint.of(drafts.values().stream()
                .flatMap(draft -> draft.measured().stream().map(draft.rows()::entries))
                .toList());
        List<Entry> entries = new ArrayList<>();
        List<Surplus> overheads = new ArrayList<>();
        List<TestSuite> suites = new ArrayList<>();
        drafts.forEach((label, draft) -> {
            draft.scenarios().forEach(entry -> entries.add(entry(label, draft, entry, common)));
            draft.rows()
                    .surcharges()
                    .forEach(each -> overheads.add(
                            new Surplus(unique(label, each.upper()), unique(label, each.lower()), each.more())));
            draft.suites()
                    .forEach(suite -> suites.add(suite.labelled(Optional.of(
                            label + suite.label().map(earlier -> ", " + earlier).orElse("")))));
        });
        return new Rows(common, entries, overheads, suites, timings());
    }

    private List<Timing> timings() {
        List<Timing> all = new ArrayList<>();
        drafts.forEach((label, draft) ->
                draft.rows().timings().forEach(timing -> all.add(timing.called(unique(label, timing.scenario())))));
        return all;
    }

    /** Appends the report's label to a name that several reports use. */
    private String unique(String label, String name) {
        return occurrences.getOrDefault(name, 0L) > 1 ? name + " (" + label + ")" : name;
    }

    private Entry entry(String label, Draft draft, Entry entry, Map<String, String> common) {
        String name = unique(label, entry.name());
        return switch (entry) {
            case Failure failure -> new Failure(name, failure.failure());
            case Measured measured ->
                measured.renamed(name, CommonFingerprint.without(draft.rows().entries(measured), common));
        };
    }
}
