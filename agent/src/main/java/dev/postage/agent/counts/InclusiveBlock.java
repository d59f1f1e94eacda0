package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes and reads the block that holds each test's {@link InclusiveCost}s. A name is spelled out at its first use. */
final class InclusiveBlock {
    private InclusiveBlock() {}

    static boolean isNeeded(CodeCounts code) {
        for (CodeCounts.Point details : code.points()) {
            if (!details.inclusive().isEmpty()
                    || (details.handedOver().isPresent()
                            && !details.handedOver().get().details().inclusive().isEmpty())) {
                return true;
            }
        }
        return false;
    }

    static void write(CodeCounts code, BlockOutput payload) {
        Map<List<String>, Integer> names = new HashMap<>();
        for (CodeCounts.Point details : code.points()) {
            write(details.inclusive(), names, payload);
            if (details.handedOver().isPresent()) {
                write(details.handedOver().get().details().inclusive(), names, payload);
            }
        }
    }

    static void write(List<InclusiveCost> costs, Map<List<String>, Integer> names, BlockOutput payload) {
        payload.number(costs.size());
        for (InclusiveCost cost : costs) {
            // a record's hashCode would link method handles
            List<String> name = List.of(
                    cost.method().className(),
                    cost.method().name(),
                    cost.method().descriptor());
            payload.number(names.getOrDefault(name, names.size()));
            if (names.putIfAbsent(name, names.size()) == null) {
                for (String part : name) {
                    payload.text(part);
                }
            }
            payload.number(cost.entries());
            payload.number(cost.instructions());
            payload.number(cost.blocks());
            payload.number(cost.events().size());
            for (Map.Entry<String, Long> event : new TreeMap<>(cost.events()).entrySet()) {
                payload.text(event.getKey());
                payload.number(event.getValue());
            }
        }
    }

    /** Adds the block to the code of a file. */
    static CodeCounts read(BlockInput payload, CodeCounts code) throws CountsFormatException {
        List<MethodName> names = new ArrayList<>();
        List<CodeCounts.Point> tests = new ArrayList<>();
        for (CodeCounts.Point details : code.points()) {
            tests.add(read(payload, details, names));
        }
        return new CodeCounts(code.classFiles(), code.units(), tests);
    }

    private static CodeCounts.Point read(BlockInput payload, CodeCounts.Point details, List<MethodName> names)
            throws CountsFormatException {
        List<InclusiveCost> costs = costs(payload, names);
        Optional<CodeCounts.HandedOver> work = details.handedOver();
        if (work.isPresent()) {
            work = Optional.of(work.get().with(read(payload, work.get().details(), names)));
        }
        return details.with(work).with(costs);
    }

    static List<InclusiveCost> costs(BlockInput payload, List<MethodName> names) throws CountsFormatException {
        List<InclusiveCost> costs = new ArrayList<>();
        for (int left = payload.count("costs of methods", 5); left > 0; left--) {
            int name = CodeBlock.below(names.size() + 1L, payload, "a method");
            if (name == names.size()) {
                names.add(new MethodName(
                        payload.text("a class name"), payload.text("a method name"), payload.text("a descriptor")));
            }
            costs.add(new InclusiveCost(
                    names.get(name),
                    payload.number("calls"),
                    payload.number("instructions"),
                    payload.number("blocks"),
                    events(payload)));
        }
        return costs;
    }

    private static Map<String, Long> events(BlockInput payload) throws CountsFormatException {
        Map<String, Long> events = new HashMap<>();
        for (int left = payload.count("events", 2); left > 0; left--) {
            // a large suite repeats a few labels a million times
            events.put(payload.text("an event").intern(), payload.number("a count"));
        }
        return events;
    }
}
