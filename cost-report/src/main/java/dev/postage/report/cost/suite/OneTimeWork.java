package dev.postage.report.cost.suite;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.classes.LazyInitialisers;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.MeteredCode.Entry;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Infers from a suite's counts which {@link LazyInitialisers} really ran only once, and in which rows. */
final class OneTimeWork {

    /** A map that is asked less often for each entry may be a store rather than a cache. */
    private static final int MIN_LOOK_UPS = 3;

    private final MeteredCode metered;
    private final Map<MethodKey, Set<Entry>> entriesByRow = new HashMap<>();

    /** The names of the methods whose own instructions are one-time work. */
    private final Map<MethodKey, Set<String>> methodsByRow = new HashMap<>();

    OneTimeWork(SuiteCost suite, MeteredCode metered) {
        this.metered = metered;
        new LazyInitialisers(suite.code().files().loaded(), metered.names())
                .blocks()
                .filter(block -> block.lookUps().isEmpty() || isMostlySkipped(block))
                .filter(block -> !ranRepeatedly(block, suite.source().jvms()))
                .forEach(block -> leaveOutIfOneTime(block, suite.source().jvms()));
    }

    boolean includes(MethodKey row, Entry entry) {
        return entriesByRow.getOrDefault(row, Set.of()).contains(entry);
    }

    boolean includesOwnWork(MethodKey row, MethodKey method) {
        return methodsByRow.containsKey(row) && methodsByRow.get(row).contains(ownerOf(method));
    }

    private static String ownerOf(MethodKey method) {
        return SourceNames.stable(method.className()) + "#" + LineCollector.sourceName(method.name());
    }

    private boolean isMostlySkipped(LazyInitialisers.Block block) {
        List<Entry> method = metered.entriesOf(block.method());
        long lookUps = callsAt(block.lookUps(), method)
                .mapToLong(call -> call.runs)
                .max()
                .orElse(0);
        return callsAt(block.calls().outsideLoops(), method).anyMatch(call -> MIN_LOOK_UPS * call.runs <= lookUps);
    }

    /**
     * Whether a block ran more than once in a JVM. Its rarest call may be in a branch of its own, so a frequent call
     * that nothing else makes decides.
     */
    private boolean ranRepeatedly(LazyInitialisers.Block block, int jvms) {
        return metered.entriesOf(block.method()).stream()
                .anyMatch(call -> call.site
                        .map(MethodCost::lineAndCallee)
                        .map(block.calls().mostRuns()::get)
                        .filter(most -> call.runs > most * jvms)
                        .isPresent());
    }

    /**
     * Leaves out a block's cost if it is one-time work. The block must have run at most once in each JVM. If it makes
     * no calls, it ran where its method cost most.
     */
    private void leaveOutIfOneTime(LazyInitialisers.Block block, int jvms) {
        List<Entry> all = metered.entriesOf(block.method());
        List<Entry> calls = callsAt(block.calls().sites(), all).toList();
        Stream<Long> runs = callsAt(block.calls().outsideLoops(), all).map(call -> call.runs);
        // a callee may have other callers, so the rarest call shows how often and where the block ran
        Optional<Entry> rarest = calls.stream().min(Comparator.comparingInt(call -> call.rows.size()));
        boolean ranOnce = runs.min(Long::compare).map(least -> least <= jvms).orElse(block.settles());
        if (!ranOnce || rarest.stream().anyMatch(call -> call.rows.size() > jvms)) {
            return;
        }
        // these were also called from elsewhere
        List<Entry> shared = callsAt(block.calls().outsideLoops(), all)
                .filter(call -> call.runs > jvms)
                .toList();
        List<Entry> own = calls.stream()
                .filter(call -> call.site.isPresent() || !shared.contains(call))
                .toList();
        rarest.map(List::of).orElse(all).stream()
                .flatMap(entry -> entry.rows.entrySet().stream())
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .distinct()
                .limit(jvms)
                .forEach(row -> leaveOut(block, own, row));
    }

    /** A callee that cost much more than the block did most of its work for other callers, and stays. */
    private void leaveOut(LazyInitialisers.Block block, List<Entry> calls, MethodKey row) {
        Set<Entry> entries = entriesByRow.computeIfAbsent(row, _ -> new HashSet<>());
        Set<String> methods = methodsByRow.computeIfAbsent(row, _ -> new HashSet<>());
        entries.addAll(calls);
        methods.addAll(block.hasAllLoops() ? Set.of(block.method()) : Set.of());
        // the cost of a library's call leaves out the functions that it is given
        boolean passesFunction =
                block.calls().sites().stream().anyMatch(site -> site.callee().equals(SourceSite.LAMBDA));
        long cost = costIn(row, passesFunction ? metered.methodsNamed(block.method()) : calls.stream());
        for (String callee : calls.isEmpty() ? Set.<String>of() : block.calls().reached()) {
            if (metered.methodsNamed(callee).allMatch(method -> method.rows.getOrDefault(row, 0L) <= 2 * cost)) {
                methods.add(callee);
                entries.addAll(metered.entriesOf(callee));
            }
        }
    }

    private static long costIn(MethodKey row, Stream<Entry> some) {
        return some.distinct()
                .mapToLong(entry -> entry.rows.getOrDefault(row, 0L))
                .sum();
    }

    /**
     * The entries for the calls at these sites. A call of the project's own method has no entry, so that method stands
     * for it.
     */
    private Stream<Entry> callsAt(Set<SourceSite> sites, List<Entry> method) {
        Predicate<Entry> wanted =
                call -> call.site.stream().map(MethodCost::lineAndCallee).anyMatch(sites::contains);
        return Stream.concat(method.stream().filter(wanted), sites.stream().flatMap(metered::calleesAt));
    }
}
