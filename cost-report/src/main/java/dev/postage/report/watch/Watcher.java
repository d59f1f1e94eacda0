package dev.postage.report.watch;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.watch.WatchedJvm.State;
import dev.postage.report.watch.costs.ServiceLoad;
import dev.postage.report.watch.costs.ServiceTotals;
import dev.postage.report.watch.output.TopOrder;
import dev.postage.report.watch.output.TopTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the JVMs of a service as they come and go. Not thread-safe. */
public final class Watcher {
    private final Instances instances;
    private final Map<Instance, WatchedJvm> jvms = new LinkedHashMap<>();
    private final Map<State, List<WatchedJvm>> byState = new EnumMap<>(State.class);

    public Watcher(Instances instances) {
        this.instances = instances;
    }

    /**
     * Looks for JVMs and asks each for its rows, which takes a second if one does not answer.
     *
     * @throws IOException if a folder cannot be listed
     */
    public void refresh() throws IOException, InterruptedException {
        Set<Instance> found = instances.find();
        jvms.keySet().retainAll(found);
        found.forEach(instance -> jvms.computeIfAbsent(instance, WatchedJvm::new));
        byState.clear();
        Instances.forAll(jvms.values(), jvm -> Map.entry(jvm.refresh(), jvm))
                .forEach(jvm -> byState.computeIfAbsent(jvm.getKey(), _ -> new ArrayList<>())
                        .add(jvm.getValue()));
    }

    /** Whether the current load of a running JVM is still unknown, because that takes two snapshots. */
    public boolean isMeasuring() {
        return in(State.RUNNING).stream().anyMatch(jvm -> jvm.load().isEmpty());
    }

    /** Why a counts file could not be read, if any. */
    public Optional<String> failure() {
        return in(State.UNREADABLE).stream().findFirst().flatMap(WatchedJvm::failure);
    }

    /** The status and the table, for a screen of this size. */
    public List<String> lines(TopOrder order, int width, int height) {
        List<String> lines = new ArrayList<>(List.of(status()));
        failure().map(PlainText::printable).ifPresent(lines::add);
        if (shown().isEmpty()) {
            lines.add(
                    jvms.isEmpty()
                            ? Instances.ADVICE
                            : "Rows appear after the first request, unless the agent has snapshots=off.");
            return lines;
        }
        boolean current = byState.containsKey(State.RUNNING) && !isMeasuring();
        ServiceTotals totals = shown().stream()
                .map(jvm -> ServiceTotals.of(jvm.counts()))
                .reduce(ServiceTotals::plus)
                .orElseThrow();
        lines.add("Rates and load (share of all instructions) are "
                + (current ? "current." : "averages over the whole period."));
        lines.add("");
        lines.addAll(new TopTable(totals, load(current), order, width).lines(height - lines.size()));
        return lines;
    }

    private ServiceLoad load(boolean current) {
        return current
                ? shown().stream()
                        .flatMap(jvm -> jvm.load().stream())
                        .reduce(ServiceLoad::plus)
                        .orElseThrow()
                : ServiceLoad.of(shown().stream().map(WatchedJvm::counts).toList());
    }

    /** JVMs that are gone may have run an older release, so they are only shown if none is running. */
    private List<WatchedJvm> shown() {
        return byState.containsKey(State.RUNNING)
                ? in(State.RUNNING)
                : Stream.concat(in(State.SILENT).stream(), in(State.ENDED).stream())
                        .toList();
    }

    private String status() {
        List<String> parts = new ArrayList<>();
        byState.forEach((state, those) -> parts.add(those.size() + " " + state.words));
        if (byState.containsKey(State.RUNNING) && parts.size() > 1) {
            return "JVMs: " + parts.getFirst() + "; left out: " + String.join(", ", parts.subList(1, parts.size()));
        }
        return "JVMs: " + (parts.isEmpty() ? "none yet" : String.join(", ", parts));
    }

    private List<WatchedJvm> in(State state) {
        return byState.getOrDefault(state, List.of());
    }
}
