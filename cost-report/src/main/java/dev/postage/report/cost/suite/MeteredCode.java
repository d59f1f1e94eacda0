package dev.postage.report.cost.suite;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods and calls that were metered in a suite, each with its sums over all rows. Not thread-safe. */
final class MeteredCode {

    /** The row of the threads that work for no test. */
    static final MethodKey BACKGROUND = new MethodKey("", MethodWorkload.BACKGROUND, "");

    private final Map<MethodName, Entry> entries = new HashMap<>();
    private final Map<String, List<Entry>> byName;

    /** A method or one of its calls, with the sum of what the agent recorded for it. */
    static final class Entry {
        final MethodKey method;
        final String name;
        final Optional<SourceSite> site;

        /** Its instructions in each row. */
        final Map<MethodKey, Long> rows = new LinkedHashMap<>();

        long runs;

        /** Without one-time work. */
        Counts cost = Counts.ZERO;

        Entry(InclusiveCost raw) {
            method = MethodCost.keyOf(raw);
            name = method.qualifiedName();
            site = SourceSite.in(raw.method().descriptor());
        }

        void note(MethodKey row, InclusiveCost raw) {
            rows.merge(row, raw.instructions(), Long::sum);
            runs += raw.entries();
        }

        MethodCost asMethodCost() {
            return site.isPresent()
                    ? new MethodCost(Counts.ZERO, Map.of(site.get(), cost))
                    : new MethodCost(cost, Map.of());
        }

        /** Whether most of its calls fill a stack trace of 20 frames or more, though none throws or asks for one. */
        boolean swallows() {
            return cost.extra("exceptions.frames") >= 20 * Math.max(10, cost.extra(MethodCost.ENTRIES))
                    && cost.extra(InclusiveCost.THROWN) == 0
                    && !site.orElseThrow().callee().matches(".*(#<init>|Exception.*|Error.*|Trace)");
        }
    }

    MeteredCode(SuiteCost suite) {
        suite.tests().forEach(row -> row.inclusive().forEach(raw -> entryOf(raw).note(row.method(), raw)));
        suite.beyondRows().background().forEach(raw -> entryOf(raw).note(BACKGROUND, raw));
        byName = entries().collect(Collectors.groupingBy(entry -> entry.name));
    }

    Entry entryOf(InclusiveCost raw) {
        return entries.computeIfAbsent(raw.method(), _ -> new Entry(raw));
    }

    Stream<Entry> entries() {
        return entries.values().stream();
    }

    /** The methods that ran, each as {@code package.Class#method}. */
    Set<String> names() {
        return byName.keySet();
    }

    /** The methods of that name, and the calls that they make. */
    List<Entry> entriesOf(String name) {
        return byName.getOrDefault(name, List.of());
    }

    Stream<Entry> methodsNamed(String name) {
        return entriesOf(name).stream().filter(entry -> entry.site.isEmpty());
    }

    /** Empty unless it calls the project's own code. */
    Stream<Entry> calleesAt(SourceSite site) {
        return methodsNamed(site.callee());
    }
}
