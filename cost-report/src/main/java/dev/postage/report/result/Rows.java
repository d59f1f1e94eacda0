package dev.postage.report.result;

import dev.postage.report.result.Result.Entry;
import dev.postage.report.result.Result.Surplus;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Redaction;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.StoredMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The scenarios and tests of a result, each with its cost and its own verdict.
 *
 * @param fingerprint the {@linkplain StoredMetadata stored entries} that all scenarios share
 * @param scenarios in the order in which they are shown
 * @param surcharges the overhead of each layer, such as a framework over its client library
 * @param suites the tests and listeners that were counted in JVMs that the user started
 * @param timings the times of the scenarios in JVMs without instrumentation, if the user asked for that
 */
public record Rows(
        Map<String, String> fingerprint,
        List<Entry> scenarios,
        List<Surplus> surcharges,
        List<TestSuite> suites,
        List<Timing> timings) {

    public Rows {
        fingerprint = Redaction.entries(fingerprint);
    }

    static Rows of(TestSuite suite) {
        return new Rows(Map.of(), List.of(), List.of(), List.of(suite), List.of());
    }

    /** How each scenario and test ends. */
    public Stream<RowResult> results() {
        List<RowResult> all = new ArrayList<>();
        scenarios.forEach(scenario -> all.add(RowResult.of(scenario)));
        suites.forEach(suite -> all.addAll(RowResult.of(suite)));
        return all.stream();
    }

    /** The conditions, observations and warnings of one of these scenarios. */
    public RunMetadata metadata(Measured scenario) {
        return StoredMetadata.read(entries(scenario));
    }

    Map<String, String> entries(Measured scenario) {
        Map<String, String> all = new TreeMap<>(fingerprint);
        all.putAll(scenario.fingerprint());
        return all;
    }

    /** The conditions that all scenarios share. */
    public Fingerprint commonFingerprint() {
        return StoredMetadata.read(fingerprint).fingerprint();
    }

    Rows mapScenarios(UnaryOperator<Measured> change) {
        List<Entry> changed = scenarios.stream()
                .map(entry -> entry instanceof Measured measured ? change.apply(measured) : entry)
                .toList();
        return new Rows(fingerprint, changed, surcharges, suites, timings);
    }

    Rows mapSuites(UnaryOperator<TestSuite> change) {
        return new Rows(
                fingerprint, scenarios, surcharges, suites.stream().map(change).toList(), timings);
    }

    Rows withTimings(List<Timing> others) {
        return new Rows(fingerprint, scenarios, surcharges, suites, List.copyOf(others));
    }
}
