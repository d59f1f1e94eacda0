package dev.postage.report.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects measurements as they arrive, so that partial results can be reported. Thread-safe. */
final class ThroughputRecorder {
    private final Conditions conditions;
    private final Map<String, Entry> scenarios = new LinkedHashMap<>();
    private boolean complete;

    /** The measurements of one scenario. */
    private record Entry(String queue, int bodyBytes, Map<String, List<Sample>> samples, Map<String, Delay> delays) {}

    public ThroughputRecorder(Conditions conditions) {
        this.conditions = conditions;
    }

    /** Announces a scenario and its loops, whose order is kept. */
    public synchronized void announce(String scenario, String queue, int bodyBytes, List<String> loops) {
        Map<String, List<Sample>> samples = new LinkedHashMap<>();
        loops.forEach(loop -> samples.put(loop, new ArrayList<>()));
        scenarios.put(scenario, new Entry(queue, bodyBytes, samples, new LinkedHashMap<>()));
    }

    /** Adds a timed run. */
    public synchronized void add(String scenario, String loop, Sample sample) {
        scenarios.get(scenario).samples().get(loop).add(sample);
    }

    /** Adds a loop's latencies. */
    public synchronized void add(String scenario, String loop, Delay delay) {
        scenarios.get(scenario).delays().put(loop, delay);
    }

    /** Median rate of the slowest loop of a scenario, in messages a second. */
    public synchronized long slowestPerSecond(String scenario) {
        return loops(scenarios.get(scenario)).stream()
                .mapToLong(loop -> loop.rates().medianPerSecond())
                .min()
                .orElseThrow();
    }

    /** Records that all planned runs have finished. */
    public synchronized void complete() {
        complete = true;
    }

    /** The results so far; empty until the first run has ended. */
    public synchronized Optional<Results> results() {
        List<ScenarioThroughput> measured = new ArrayList<>();
        scenarios.forEach((name, entry) -> {
            List<LoopResult> loops = loops(entry);
            if (!loops.isEmpty()) {
                Bottleneck limit =
                        Bottleneck.of(loops.getFirst().samples(), conditions.roundTripNs(), conditions.prefetch());
                measured.add(new ScenarioThroughput(
                        name, entry.queue(), entry.bodyBytes(), limit, LoopComparison.of(loops), loops));
            }
        });
        return measured.isEmpty()
                ? Optional.empty()
                : Optional.of(new Results(Results.SCHEMA, complete, conditions, measured));
    }

    private static List<LoopResult> loops(Entry entry) {
        List<LoopResult> loops = new ArrayList<>();
        entry.samples().forEach((name, samples) -> {
            if (!samples.isEmpty()) {
                loops.add(LoopResult.of(
                        name, samples, Optional.ofNullable(entry.delays().get(name))));
            }
        });
        return loops;
    }
}
