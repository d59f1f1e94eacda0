package dev.postage.report.cost.waste;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.classes.LogArguments;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.objectweb.asm.tree.MethodNode;

/**
 * Follows the expensive calls of a program into its libraries. Counts are totals of all messages.
 *
 * @param jars gives the file name of the jar with a class; empty for the JDK and for generated classes
 */
public record LibraryCalls(
        CallTree tree, Function<String, Optional<String>> jars, Function<MethodKey, List<MethodNode>> code) {

    /** A line is followed if its calls have a quarter of the cost. */
    private static final int MIN_CALL_SHARE = 4;

    /** The user cannot edit a library, so its waste must have a tenth of the instructions or time. */
    private static final int MIN_WASTE_SHARE = 10;

    private static final int MIN_BUFFER_BYTES = 4096;

    /** A library's calls are not counted, so a disabled logger is one that costs few times its first method. */
    private static final int MAX_DISABLED_FACTOR = 15;

    private static final Predicate<String> LOGS = WasteMatchers.LOGGING.asMatchPredicate();
    private static final String ROUND_TRIPS = "socket.roundtrips";

    private static final Pattern TRANSPORT =
            Pattern.compile("(Stream|Socket|Channel|Reader|Buffer|Packet)[^.]*\\.[^.]*$");

    private static final String REMEDY = "Try a newer release, or tell its maintainers.";

    /** For each line whose cost goes into a library, by its position, the method and jar that most of that is in. */
    public Map<String, String> hotSpots(long messages) {
        Counts total = tree.total();
        Map<String, List<OwnCall.Frame>> lines = new HashMap<>();
        OwnCall.in(tree)
                .forEach(call -> lines.computeIfAbsent(call.place().position(), _ -> new ArrayList<>())
                        .addAll(call.frames()));
        Map<String, String> spots = new HashMap<>();
        lines.forEach((line, frames) -> waitingIn(frames, messages)
                .or(() -> workIn(frames, total, messages))
                .ifPresent(spot -> spots.put(line, spot)));
        return spots;
    }

    /** The method with most of the instructions, and the one that allocates large buffers. */
    private Optional<String> workIn(List<OwnCall.Frame> frames, Counts total, long messages) {
        Optional<String> busiest = mostOf(frames, 2, Counts::instructions, total.instructions() / MIN_CALL_SHARE)
                .map(Map.Entry::getKey);
        long least = Math.max(total.bytes() / MIN_CALL_SHARE, MIN_BUFFER_BYTES * messages);
        Optional<Map.Entry<String, Long>> buffers =
                mostOf(frames, 1, own -> own.bytes() >= 1024 * own.blocks() ? own.bytes() : 0, least);
        if (buffers.isEmpty()) {
            return busiest;
        }
        String allocator = buffers.get().getKey();
        String other = busiest.isPresent() && !busiest.get().equals(allocator) ? busiest.get() + " and " : "";
        long kilobytes = buffers.get().getValue() / messages / 1024;
        return Optional.of(other + allocator + ", which allocates " + kilobytes + " KB of buffers per message");
    }

    /**
     * The method for which a library makes most of its round trips, if it makes several for each message. Methods that
     * other requests use too rank last, and then the innermost wins.
     */
    private Optional<String> waitingIn(List<OwnCall.Frame> frames, long messages) {
        long ofLine = frames.stream()
                .mapToLong(frame -> frame.self().extra(ROUND_TRIPS))
                .sum();
        if (ofLine < WasteMatchers.MIN_REPEATS * messages) {
            return Optional.empty();
        }
        List<Counts> inclusive = tree.inclusive();
        Map<MethodKey, Long> everywhere = new HashMap<>();
        for (int i = 0; i < inclusive.size(); i++) {
            everywhere.merge(tree.calls().get(i).method(), inclusive.get(i).extra(ROUND_TRIPS), Long::sum);
        }
        return frames.stream()
                .filter(frame -> frame.depth() > 0 && 2 * frame.inclusive().extra(ROUND_TRIPS) > ofLine)
                .filter(frame -> !isTransport(frame.method().className() + "."
                                + frame.method().name())
                        && describe(frame.method()).isPresent())
                .min(Comparator.comparing((OwnCall.Frame frame) -> everywhere.get(frame.method()))
                        .thenComparingInt(frame -> -frame.depth()))
                .map(frame -> describe(frame.method()).orElseThrow() + ", which waits for "
                        + Math.round((double) frame.inclusive().extra(ROUND_TRIPS) / messages)
                        + " round trips per message" + new ApiBoundary(frames, jars).remark(ROUND_TRIPS));
    }

    /** Of the library methods that have most of a cost on all paths, the one that leaves least to the others. */
    private Optional<Map.Entry<String, Long>> mostOf(
            List<OwnCall.Frame> frames, int minDepth, ToLongFunction<Counts> metric, long least) {
        long cost = frames.stream().map(OwnCall.Frame::self).mapToLong(metric).sum();
        Map<List<MethodKey>, Long> paths = new HashMap<>();
        List<MethodKey> stack = new ArrayList<>();
        for (OwnCall.Frame frame : cost < least ? List.<OwnCall.Frame>of() : frames) {
            stack.subList(frame.depth(), stack.size()).clear();
            stack.add(frame.method());
            paths.merge(stack.stream().skip(minDepth).toList(), metric.applyAsLong(frame.self()), Long::sum);
        }
        Map<MethodKey, Long> large = new HashMap<>();
        paths.forEach((path, own) -> Set.copyOf(path).forEach(method -> large.merge(method, own, Long::sum)));
        large.values().removeIf(sum -> 2 * sum <= cost);
        large.keySet().removeIf(method -> describe(method).isEmpty());
        Map<MethodKey, Long> kept = new TreeMap<>();
        paths.forEach((path, own) -> path.stream()
                .filter(large::containsKey)
                .reduce((_, inner) -> inner)
                .ifPresent(method -> kept.merge(method, own, Long::sum)));
        return kept.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(top -> Map.entry(describe(top.getKey()).orElseThrow(), top.getValue()));
    }

    /** Whether a method, given as {@code Class.method}, is low-level I/O that every request goes through. */
    public static boolean isTransport(String method) {
        return TRANSPORT.matcher(method).find();
    }

    /** The objects that libraries keep building, their deep exceptions, and their unused log arguments. */
    public List<Waste> waste() {
        WasteMatchers own = new WasteMatchers(OwnCall.in(tree), tree.total(), 1, code);
        List<OwnCall> calls = own.withoutLogArguments().calls();
        Set<Reusable> finished = calls.stream()
                .flatMap(call -> Reusable.builtIn(call.site().callee()).stream())
                .collect(Collectors.toCollection(HashSet::new));
        List<OwnCall> others = calls.stream()
                .filter(call -> Reusable.builtIn(call.site().callee()).isEmpty())
                .toList();
        // an object may be built below one call and first used below another, but that work is charged only once
        Function<Reusable, Counts> firstUses = kind -> finished.add(kind)
                ? others.stream().map(kind::firstUsesIn).reduce(Counts.ZERO, Counts::plus)
                : Counts.ZERO;
        Map<MethodKey, Optional<Reusable>> kinds = new HashMap<>();
        Function<OwnCall.Frame, Optional<Reusable>> kindOf =
                frame -> kinds.computeIfAbsent(frame.method(), method -> Reusable.builtIn(method.qualifiedName()));
        Map<List<Object>, Waste> sums = new LinkedHashMap<>();
        for (OwnCall call : others) {
            List<Waste> found = new ArrayList<>();
            Set<OwnCall.Frame> logged = logArguments(call);
            // only the outermost waste counts, because its saving includes the rest
            for (OwnCall.Frame frame : call.outermost(each ->
                    logged.contains(each) || kindOf.apply(each).isPresent() || WasteMatchers.createsException(each))) {
                if (logged.contains(frame)) {
                    String problem = "computes an argument for a disabled logger";
                    inLibrary(WasteRule.UNUSED_LOG_MESSAGE, call, frame, problem, frame.inclusive())
                            .ifPresent(found::add);
                } else if (kindOf.apply(frame).isPresent()) {
                    Reusable kind = kindOf.apply(frame).orElseThrow();
                    Counts building = kind.costOf(call.below(frame));
                    // a one-time object can leave a trace in a steady cost that varies
                    if (building.instructions() > 0) {
                        Counts cost = building.plus(firstUses.apply(kind));
                        inLibrary(WasteRule.REBUILT_OBJECT, call, frame, kind.problem(), cost)
                                .ifPresent(found::add);
                    }
                } else if (frame.depth() > WasteMatchers.MAX_THROW_DEPTH) {
                    String problem = "throws "
                            + SourceNames.withoutPackage(frame.method().className());
                    inLibrary(WasteRule.ROUTINE_EXCEPTION, call, frame, problem, frame.inclusive())
                            .ifPresent(found::add);
                }
            }
            found.forEach(waste -> sums.merge(
                    List.of(waste.line().position(), waste.problem()),
                    waste,
                    (one, other) ->
                            one.with(one.line().counts().plus(other.line().counts()))));
        }
        Counts total = tree.total();
        return sums.values().stream()
                .filter(waste -> isLarge(waste.line().counts(), total))
                .toList();
    }

    private static boolean isLarge(Counts part, Counts total) {
        long time = total.extra(TimeEstimate.LABEL);
        return MIN_WASTE_SHARE * part.instructions() >= total.instructions()
                || (time > 0 && MIN_WASTE_SHARE * part.extra(TimeEstimate.LABEL) >= time);
    }

    /** A library's calls have no lines, so they are matched by the names of their methods. */
    private Set<OwnCall.Frame> logArguments(OwnCall call) {
        Set<OwnCall.Frame> found = Collections.newSetFromMap(new IdentityHashMap<>());
        for (OwnCall.Frame log :
                call.outermost(frame -> LOGS.test(frame.method().qualifiedName()))) {
            long cost = log.inclusive().instructions();
            if (log.depth() > 1 && cost <= MAX_DISABLED_FACTOR * log.self().instructions()) {
                OwnCall.Frame caller = call.callersOf(log).getFirst();
                Set<String> names = LogArguments.find(
                        code.apply(caller.method()),
                        site -> site.callee().endsWith("#" + log.method().name()) && LOGS.test(site.callee()),
                        site -> calledAs(site.callee()));
                call.below(caller).outermost(frame -> frame.depth() > caller.depth()).stream()
                        .filter(frame -> names.contains(calledAs(frame.method().qualifiedName())))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private static String calledAs(String method) {
        return method.matches("java.lang.(invoke.|StringConcat).*")
                ? SourceSite.CONCATENATION
                : method.substring(method.indexOf('#') + 1);
    }

    /** Empty unless a library's method leads to the frame. */
    private Optional<Waste> inLibrary(WasteRule rule, OwnCall call, OwnCall.Frame frame, String problem, Counts cost) {
        Counts saving = Items.removedFrom(cost).positivePart();
        return call.callersOf(frame).stream()
                .flatMap(caller -> describe(caller.method()).stream())
                .findFirst()
                .map(method ->
                        new Waste(rule.id(), call.place().with(method + " repeatedly " + problem, saving), REMEDY));
    }

    private Optional<String> describe(MethodKey method) {
        String type = method.className();
        return jars.apply(type)
                .map(jar -> SourceNames.withoutPackage(type) + "." + LineCollector.steadyName(method.name()) + " ("
                        + jar + ")");
    }
}
