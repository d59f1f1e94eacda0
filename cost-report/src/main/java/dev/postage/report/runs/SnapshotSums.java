package dev.postage.report.runs;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import dev.postage.report.runs.RunException.Reason;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds up the selected threads of each snapshot in a counts file, and checks that the file is consistent. */
final class SnapshotSums {
    // 18 digits: centuries of work, and sums and differences of two such numbers need no overflow check.
    private static final long MAX_COUNT = 999_999_999_999_999_999L;

    private final IndexedNames<MethodKey, Counts> methods;
    private final IndexedNames<String, Allocation> types;
    private final List<Snapshot> snapshots;
    private final ThreadFilter filter;
    private final CountsDecoder decoder;
    private final MethodWork work;

    /** Keyed by identity, because comparing two snapshots would take as long as summing one. */
    private final IdentityHashMap<Snapshot, Sums> cache = new IdentityHashMap<>();

    /** The selected threads of a snapshot, by the indexes of methods and types. */
    private record Sums(Counts total, List<Counts> methods, List<Allocation> types) {}

    SnapshotSums(RawCounts counts, ThreadFilter filter, MethodWork work) {
        this.methods = new IndexedNames<>(
                counts.methods().size(), i -> CountsDecoder.key(counts.methods().get(i)), Counts.ZERO, Counts::plus);
        this.types = new IndexedNames<>(
                counts.types().size(),
                i -> GeneratedClassNames.normalised(counts.types().get(i)),
                Allocation.ZERO,
                Allocation::plus);
        this.snapshots = counts.snapshots();
        this.filter = filter;
        this.decoder = new CountsDecoder(counts, work.isKnown());
        this.work = work;
    }

    /** The snapshot that was taken at this mark, if there is one. */
    Optional<Snapshot> find(Mark.Kind kind, long delivery) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.mark().equals(new Mark(kind, delivery)))
                .findFirst();
    }

    /** The selected threads between two snapshots. */
    Tally window(Snapshot begin, Snapshot end) throws RunException {
        requireNoRenamedThreads(begin, end);
        Sums later = sums(end);
        Sums earlier = sums(begin);
        Tally window = new Tally(
                later.total().minus(earlier.total()),
                methods.of(i -> later.methods().get(i).minus(earlier.methods().get(i))),
                types.of(i -> later.types().get(i).minus(earlier.types().get(i))));
        boolean shrunk = window.total().anyNegative()
                || window.methods().values().stream().anyMatch(Counts::anyNegative);
        if (shrunk) {
            throw inconsistent("counters are lower at the end of a delivery than at the start of the first one");
        }
        return window;
    }

    /** The selected threads from the start to a snapshot. */
    Tally tally(Snapshot snapshot) throws RunException {
        Sums sums = sums(snapshot);
        return new Tally(sums.total(), methods.of(sums.methods()::get), types.of(sums.types()::get));
    }

    private Sums sums(Snapshot snapshot) throws RunException {
        if (!cache.containsKey(snapshot)) {
            cache.put(snapshot, addedUp(snapshot));
        }
        return cache.get(snapshot);
    }

    private Sums addedUp(Snapshot snapshot) throws RunException {
        Counts total = Counts.ZERO;
        Counts ofTypes = Counts.ZERO;
        List<Counts> perMethod = methods.newTotals();
        List<Allocation> perType = types.newTotals();
        for (ThreadCounts thread : snapshot.threads()) {
            if (filter.includes(thread.name())) {
                total = inRange(total.plus(addMethods(thread, perMethod)).plus(decoder.items(thread)));
                ofTypes = inRange(ofTypes.plus(addTypes(thread, perType)));
            }
        }
        return new Sums(total.plus(work.ofInstructions(perMethod)), perMethod, perType);
    }

    /** The totals of all threads by name. Threads that share a name are added together. */
    SortedMap<String, ThreadTotals> threads(Snapshot snapshot) throws RunException {
        TreeMap<String, ThreadTotals> byName = new TreeMap<>();
        for (ThreadCounts thread : snapshot.threads()) {
            ThreadTotals totals = totals(thread);
            ThreadTotals others = byName.get(thread.name());
            byName.put(thread.name(), others == null ? totals : sum(others, totals));
        }
        return byName;
    }

    // A thread renamed between two marks takes its past counts with it to the new name. That only matters if
    // threads are selected by name. If they are selected by pool, a changed number is harmless.
    private void requireNoRenamedThreads(Snapshot begin, Snapshot end) throws RunException {
        if (filter.isStandard() || filter.includesAll()) {
            return;
        }
        SortedMap<String, Counts> before = byName(begin);
        SortedMap<String, Counts> after = byName(end);
        for (String name : before.keySet()) {
            if (after.getOrDefault(name, Counts.ZERO).minus(before.get(name)).anyNegative()) {
                throw inconsistent("thread '" + name
                        + "' was renamed while messages were being handled, so threads cannot be selected by name: "
                        + (filter.isByDeliveries()
                                ? "count all of them with --threads '*'"
                                : "remove the thread filter"));
            }
        }
    }

    private SortedMap<String, Counts> byName(Snapshot snapshot) {
        TreeMap<String, Counts> names = new TreeMap<>();
        for (ThreadCounts thread : snapshot.threads()) {
            String name = filter.isByDeliveries() ? ThreadFilter.pool(thread.name()) : thread.name();
            // that part of a thread is dropped when it first calls an inside method
            if (!ThreadFilter.isOutside(name)) {
                names.merge(name, counts(thread), Counts::plus);
            }
        }
        return names;
    }

    private Counts addMethods(ThreadCounts thread, List<Counts> perMethod) throws RunException {
        Counts sum = Counts.ZERO;
        for (MethodCounts method : thread.methods()) {
            Counts counts = inRange(decoder.of(method));
            sum = inRange(sum.plus(counts));
            Counts before = at(perMethod, method.method(), "method");
            perMethod.set(method.method(), before.plus(counts));
        }
        if (!TimeEstimate.withoutWork(sum).equals(counts(thread))) {
            throw inconsistent("the totals of thread '" + thread.name() + "' differ from the sum of its methods");
        }
        return sum;
    }

    private static Counts addTypes(ThreadCounts thread, List<Allocation> perType) throws RunException {
        Counts sum = Counts.ZERO;
        for (TypeCounts type : thread.types()) {
            sum = inRange(sum.plus(inRange(new Counts(0, type.blocks(), type.bytes()))));
            Allocation before = at(perType, type.type(), "type");
            perType.set(type.type(), before.plus(new Allocation(type.blocks(), type.bytes())));
        }
        return sum;
    }

    private ThreadTotals totals(ThreadCounts thread) throws RunException {
        OptionalLong vmBytes = thread.vmBytes() == ThreadCounts.VM_BYTES_UNKNOWN
                ? OptionalLong.empty()
                : OptionalLong.of(vmBytesInRange(thread.vmBytes()));
        return new ThreadTotals(inRange(counts(thread)), vmBytes, filter.includes(thread.name()));
    }

    private static ThreadTotals sum(ThreadTotals one, ThreadTotals other) throws RunException {
        OptionalLong vmBytes = one.vmBytes().isPresent() && other.vmBytes().isPresent()
                ? OptionalLong.of(vmBytesInRange(
                        one.vmBytes().getAsLong() + other.vmBytes().getAsLong()))
                : OptionalLong.empty();
        return new ThreadTotals(inRange(one.counts().plus(other.counts())), vmBytes, one.included());
    }

    Counts counts(ThreadCounts thread) {
        return decoder.of(thread);
    }

    static <T> T at(List<T> values, int index, String what) throws RunException {
        if (index < 0 || index >= values.size()) {
            throw inconsistent("there is no " + what + " " + index + "; the highest index is " + (values.size() - 1));
        }
        return values.get(index);
    }

    static Counts inRange(Counts counts) throws RunException {
        if (counts.any(value -> value < 0 || value > MAX_COUNT)) {
            throw inconsistent("a counter is below 0 or above " + MAX_COUNT);
        }
        return counts;
    }

    private static long vmBytesInRange(long vmBytes) throws RunException {
        if (vmBytes < -MAX_COUNT || vmBytes > MAX_COUNT) {
            throw inconsistent(
                    "the JVM reports " + vmBytes + " allocated bytes, more than the maximum of " + MAX_COUNT);
        }
        return vmBytes;
    }

    static RunException inconsistent(String finding) {
        return new RunException(Reason.INCONSISTENT, "the counts are inconsistent: " + finding);
    }
}
