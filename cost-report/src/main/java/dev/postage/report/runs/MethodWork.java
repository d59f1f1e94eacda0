package dev.postage.report.runs;

import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.time.InstructionWork;
import dev.postage.report.runs.time.Work;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Knows what kinds of work the instructions of each method in one run are. Thread-safe. */
public final class MethodWork {
    /** For a run without an estimate of time. */
    static final MethodWork UNKNOWN = new MethodWork(List.of(), List.of());

    private final List<MethodName> names;
    private final List<InstructionMix> mixes;

    /** Filled on first use, because only one run of a measurement is asked by name. */
    private final Map<MethodKey, InstructionMix> byName = new HashMap<>();

    MethodWork(RawCounts file) {
        this(file.methods(), file.mixes());
    }

    private MethodWork(List<MethodName> names, List<InstructionMix> mixes) {
        this.names = names;
        this.mixes = mixes;
    }

    /** Whether the run has everything that the estimate of time needs. */
    public boolean isKnown() {
        return !mixes.isEmpty();
    }

    /** The unpriced work of the instructions in these counts, which are by method index. */
    @SuppressWarnings("EnumOrdinal") // a run has some hundred thousand of these additions
    Counts ofInstructions(List<Counts> byMethod) {
        long[] parts = new long[Work.values().length];
        for (int i = 0; i < mixes.size(); i++) {
            long instructions = byMethod.get(i).instructions();
            if (instructions != 0) {
                InstructionWork.divide(
                        names.get(i).className(),
                        mixes.get(i),
                        (work, share) -> parts[work.ordinal()] += share * instructions);
            }
        }
        Map<Work, Long> sums = new EnumMap<>(Work.class);
        for (Work work : Work.values()) {
            sums.put(work, parts[work.ordinal()]);
        }
        return TimeEstimate.unpriced(sums);
    }

    /** The methods, each with its estimate of time. */
    public SortedMap<MethodKey, Counts> priced(SortedMap<MethodKey, Counts> methods) {
        SortedMap<MethodKey, Counts> priced = new TreeMap<>(methods);
        priced.replaceAll(this::priced);
        return priced;
    }

    /** The tree with an estimate of time on each path. */
    public CallTree priced(CallTree tree) {
        return tree.map(this::priced);
    }

    private Counts priced(MethodKey method, Counts counts) {
        Map<Work, Long> parts = new EnumMap<>(Work.class);
        InstructionWork.divide(
                method.className(),
                mix(method),
                (work, share) -> parts.merge(work, share * counts.instructions(), Long::sum));
        return TimeEstimate.pricedWithoutItems(counts.plus(TimeEstimate.unpriced(parts)));
    }

    /** Generated classes that share a name get the mix of the first. A method that only another run executed counts as moves. */
    private synchronized InstructionMix mix(MethodKey method) {
        if (byName.isEmpty()) {
            for (int i = 0; i < mixes.size(); i++) {
                byName.putIfAbsent(CountsDecoder.key(names.get(i)), mixes.get(i));
            }
        }
        return byName.getOrDefault(method, new InstructionMix(0));
    }
}
