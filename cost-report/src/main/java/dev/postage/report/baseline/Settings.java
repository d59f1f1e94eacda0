package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.StoredMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an entry of a baseline inherits from the section {@code all scenarios}, together with its own lines of those
 * kinds.
 *
 * @param metrics the metrics that were measured, the standard ones first
 */
record Settings(Columns columns, List<MetricId> metrics, List<DefaultLimit> limits, RunMetadata metadata) {
    /** The kinds of lines that an entry can inherit. */
    static final Set<String> KINDS = Set.of("metrics", "limits", "condition", "place");

    /** Reads the settings of a section. The thousands of entries of a suite have only a few, so each is read once. */
    static Function<EntrySection, Settings> reader(EntrySection shared, Columns columns) {
        Map<List<String>, Settings> known = new HashMap<>();
        return own -> known.computeIfAbsent(own.texts(KINDS), _ -> read(shared, own, columns));
    }

    private static Settings read(EntrySection shared, EntrySection own, Columns standard) {
        Columns columns = standard.measuring(inherited("metrics", shared, own).stream()
                .flatMap(fields -> Columns.metrics(fields).stream())
                .toList());
        return new Settings(columns, List.copyOf(columns.measured()), limits(shared, own), metadata(shared, own));
    }

    /** The line is required even if it is empty, so that losing it does not let all growth pass. */
    private static List<DefaultLimit> limits(EntrySection shared, EntrySection own) {
        List<Fields> lines = inherited("limits", shared, own);
        if (lines.isEmpty()) {
            Line heading = own.heading();
            String problem = Line.quote(heading.text()) + " has no 'limits' line, and ";
            throw shared.isEmpty()
                    ? heading.cutOff(problem + "the final section 'all scenarios' is missing or empty")
                    : heading.damaged(problem + "neither has 'all scenarios'");
        }
        Map<MetricId, DefaultLimit> limits = new HashMap<>();
        for (Fields fields : lines) {
            while (fields.hasNext()) {
                DefaultLimit limit = DefaultLimit.parse(fields.name(), fields.line());
                limits.put(limit.metric(), limit);
            }
        }
        return List.copyOf(limits.values());
    }

    private static List<Fields> inherited(String kind, EntrySection shared, EntrySection own) {
        return Stream.concat(shared.all(kind).stream(), own.all(kind).stream()).toList();
    }

    /** What these sections state; a later section overrides an earlier one. */
    static RunMetadata metadata(EntrySection... sections) {
        SortedMap<String, String> conditions = new TreeMap<>();
        for (EntrySection section : sections) {
            section.all("condition").forEach(fields -> conditions.put(fields.name(), fields.rest()));
            for (Fields fields : section.all("place")) {
                while (fields.hasNext()) {
                    conditions.put(Fingerprint.PLACE + fields.name(), fields.name());
                }
            }
        }
        return StoredMetadata.read(conditions);
    }
}
