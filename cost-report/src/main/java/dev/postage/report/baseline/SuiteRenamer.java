package dev.postage.report.baseline;

import dev.postage.report.cost.code.changes.Renames;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.Counts;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Applies {@link Renames} to the code, the entries and the drift of a baseline. */
final class SuiteRenamer {
    private SuiteRenamer() {}

    static SavedSuite rename(SavedSuite saved, SuiteCost suite) {
        Renames renames = new Renames(saved.code(), suite.code());
        if (renames.isEmpty()) {
            return saved;
        }
        SavedSuite renamed = new SavedSuite(
                new BaselineFile(saved.file().name(), true, rekeyed(saved.file().scenarios(), renames::ofRow)),
                rekeyed(saved.details(), renames::ofRow),
                renames.code(),
                drift(saved, renames),
                saved.strict(),
                saved.duplicates().stream().map(renames::ofRow).collect(Collectors.toSet()),
                saved.outside());
        // without the build's folders, a class that a partial run did not load looks as if it were gone
        return suite.code().files().isComplete() || renamed.isMostlyIn(suite) ? renamed : saved;
    }

    private static Drift drift(SavedSuite saved, Renames renames) {
        Map<String, String> digests = new HashMap<>();
        saved.file()
                .scenarios()
                .forEach((name, entry) ->
                        digests.put(Drift.digest(name, entry), Drift.digest(renames.ofRow(name), entry)));
        SortedMap<String, SortedMap<String, Counts>> lines =
                rekeyed(saved.drift().byMethod(), renames::ofRow);
        lines.replaceAll((method, line) -> rekeyed(line, digest -> digests.getOrDefault(digest, digest)));
        return new Drift(lines);
    }

    static <T> SortedMap<String, T> rekeyed(Map<String, T> values, UnaryOperator<String> newKey) {
        SortedMap<String, T> all = new TreeMap<>();
        values.forEach((key, value) -> all.put(newKey.apply(key), value));
        return all;
    }
}
