package dev.postage.report.baseline;

import dev.postage.report.cost.Cost;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The content of one baseline file.
 *
 * @param name the file name without folder and extension; letters, digits, dot, dash and underscore
 * @param exists whether the file exists; a missing one has no entries
 * @param scenarios the entries, by scenario name
 */
public record BaselineFile(String name, boolean exists, SortedMap<String, Recorded> scenarios) {

    public BaselineFile {
        scenarios = IndexedEntries.copyOf(scenarios);
    }

    /** A file that holds these costs. */
    public static BaselineFile of(String name, List<Cost> costs) {
        TreeMap<String, Recorded> scenarios = new TreeMap<>();
        costs.forEach(cost -> scenarios.put(cost.scenario().name(), Recorded.of(cost)));
        return new BaselineFile(name, true, scenarios);
    }

    /** Stands for a file that does not exist. */
    public static BaselineFile missing(String name) {
        return new BaselineFile(name, false, new TreeMap<>());
    }

    /**
     * The content to save over an earlier file: these entries, plus those that only the earlier file has. An entry whose cost
     * has not changed keeps its numbers, so that a diff shows only real changes.
     */
    public BaselineFile keeping(BaselineFile earlier) {
        TreeMap<String, Recorded> all = new TreeMap<>(earlier.scenarios);
        // a service is always measured as a whole, so its other rows no longer exist
        Set<String> services = serviceRows().stream().map(ServiceRow::service).collect(Collectors.toSet());
        earlier.serviceRows().stream()
                .filter(row -> services.contains(row.service()) && !scenarios.containsKey(row.scenario()))
                .forEach(row -> all.remove(row.scenario()));
        scenarios.forEach(
                (scenario, now) -> all.merge(scenario, now, (before, _) -> new EntryUpdate(before, now).merged()));
        return new BaselineFile(name, exists, all);
    }

    /** The same baseline, in which a program may not allocate a single object more. */
    public BaselineFile strict() {
        TreeMap<String, Recorded> all = new TreeMap<>(scenarios);
        all.replaceAll((_, entry) -> entry.strict());
        return new BaselineFile(name, exists, all);
    }

    /** The same baseline, strict in the scenarios that are strict in an earlier one. */
    public BaselineFile asStrictAs(BaselineFile earlier) {
        TreeMap<String, Recorded> all = new TreeMap<>(scenarios);
        all.replaceAll((scenario, entry) ->
                earlier.scenario(scenario).entry().filter(Recorded::isStrict).isPresent() ? entry.strict() : entry);
        return new BaselineFile(name, exists, all);
    }

    /** Whether it has scenarios, and all of them were measured without a compiler. */
    public boolean wasInterpreted() {
        return !scenarios.isEmpty()
                && scenarios.values().stream()
                        .allMatch(entry -> entry.fingerprint().wasInterpreted());
    }

    /** The entries that belong to services. */
    public List<ServiceRow> serviceRows() {
        return scenarios.values().stream()
                .flatMap(entry -> entry.metadata().serviceRow().stream())
                .toList();
    }

    /** Looks up one scenario. */
    public Baseline scenario(String scenario) {
        if (!exists) {
            return new Baseline.Absent(name, Baseline.Missing.FILE);
        }
        Recorded recorded = scenarios.get(scenario);
        return recorded == null
                ? new Baseline.Absent(name, Baseline.Missing.SCENARIO)
                : new Baseline.Present(name, recorded);
    }
}
