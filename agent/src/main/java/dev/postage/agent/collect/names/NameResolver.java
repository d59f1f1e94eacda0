package dev.postage.agent.collect.names;

import dev.postage.agent.boot.PostageTreeNode;
import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.collect.snapshot.CounterSnapshot;
import dev.postage.agent.collect.snapshot.ThreadSnapshot;
import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Converts counter pages, which are indexed by class number and slot, into counts by method and type. It builds the
 * counts file's tables of method and type names along the way.
 */
public final class NameResolver {
    private final List<SiteRegistry.Entry> entries;
    /** By class number; cached because every snapshot and thread needs them. */
    private final ResolvedClass[] known;

    private final TypeSizes sizes;
    private final int metrics;
    private final Map<MethodKey, Integer> methodIndex = new HashMap<>();
    private final ItemTable items = new ItemTable();
    private final Map<String, Integer> typeIndex = new HashMap<>();
    public final List<MethodName> methods = new ArrayList<>();
    public final List<InstructionMix> mixes = new ArrayList<>();
    public final List<String> types = new ArrayList<>();

    public NameResolver(SiteRegistry registry, TypeSizes sizes) {
        this.entries = registry.entries();
        this.metrics = registry.metrics().size();
        this.known = new ResolvedClass[entries.size()];
        this.sizes = sizes;
    }

    /** Resolves the threads whose names match one of the patterns, or all threads if there are no patterns. */
    public Snapshot snapshot(CounterSnapshot copy, List<Pattern> patterns) {
        List<ThreadCounts> threads = new ArrayList<>();
        for (ThreadSnapshot thread : copy.threads()) {
            if (matches(thread.name, patterns)) {
                threads.add(counts(thread));
            }
        }
        return new Snapshot(copy.mark, threads);
    }

    static boolean matches(String name, List<Pattern> patterns) {
        for (Pattern pattern : patterns) {
            if (pattern.matcher(name).matches()) {
                return true;
            }
        }
        return patterns.isEmpty();
    }

    private ThreadCounts counts(ThreadSnapshot thread) {
        ThreadCountsBuilder sums = new ThreadCountsBuilder(metrics);
        long[][] pages = thread.pages();
        for (int number = 0; number < pages.length; number++) {
            if (pages[number] != null) {
                add(sums, number, pages[number]);
                addMetrics(sums, named(number), pages[number]);
            }
        }
        return sums.counts(thread, items);
    }

    private void add(ThreadCountsBuilder sums, int number, long[] page) {
        ResolvedClass named = named(number);
        for (int i = 0; i < named.slots.length; i++) {
            if (page[named.slots[i]] != 0) {
                sums.executed(method(named, i), page[named.slots[i]]);
            }
        }
        for (int i = 0; i < named.allocations.length; i++) {
            AllocationSite site = named.allocations[i];
            long blocks = page[site.slot()];
            if (blocks != 0) {
                long bytes = site.measured() ? page[site.slot() + 1] : blocks * blockBytes(named, number, i);
                if (site.method() != AllocationSite.ANY_METHOD) {
                    sums.madeBy(method(named, site.method()), blocks, bytes);
                }
                if (!named.countedElsewhere[i]) {
                    sums.madeOf(type(named, i), blocks, bytes);
                }
            }
        }
    }

    private void addMetrics(ThreadCountsBuilder sums, ResolvedClass named, long[] page) {
        for (int i = 0; i < named.metrics.length; i++) {
            MetricSite site = named.metrics[i];
            if (page[site.slot()] != 0) {
                addWork(sums, named, i, page[site.slot()]);
                if (site.method() != MetricSite.ANY_METHOD) {
                    sums.counted(method(named, site.method()), site.metric(), page[site.slot()]);
                }
                int item = named.item(i, items);
                if (item != ResolvedClass.NO_ITEM) {
                    sums.itemized(item, page[site.slot()]);
                }
            }
        }
    }

    private void addWork(ThreadCountsBuilder sums, ResolvedClass named, int site, long value) {
        int work = named.work(site);
        if (work != ResolvedClass.NO_WORK) {
            sums.counted(method(named, named.metrics[site].method()), work, value);
        }
        if (work == BuiltInMetric.WORK_UNPRICED.number()) {
            sums.itemized(items.number(work, named.metrics[site].item()), value);
        }
    }

    /**
     * Reads the extra metrics that the last method of a path has counted on it.
     *
     * @param counts holds the path's slots from index {@code first} on
     * @return the metrics that are not zero
     */
    List<MetricCount> metrics(PostageTreeNode path, long[] counts, int first) {
        ResolvedClass named = named(path.classNumber);
        if (named.metrics.length == 0) {
            return List.of();
        }
        long[] values = new long[metrics];
        for (int i = 0; i < named.metrics.length; i++) {
            MetricSite site = named.metrics[i];
            long value = named.slots[site.method()] == path.method ? counts[first + site.slot() - path.method] : 0;
            values[site.metric()] += value;
            if (value != 0 && named.work(i) != ResolvedClass.NO_WORK) {
                values[named.work(i)] += value;
            }
        }
        return MetricCount.nonZero(values, 0);
    }

    /** Receives what a method allocated on one path. The same type may be reported more than once. */
    interface Allocations {
        /**
         * Takes what was allocated of one type.
         *
         * @param type the index of the type's name among the methods
         */
        void add(int type, long blocks, long bytes);
    }

    /** Index of the last method of a path. */
    int method(PostageTreeNode path) {
        ResolvedClass named = named(path.classNumber);
        return method(named, named.methodAt(path.method));
    }

    /**
     * Reads what the last method of a path has allocated on it.
     *
     * @param counts holds the path's slots from index {@code place} on
     * @param made receives the allocations, except those whose type is known only at run time, which have nodes of
     *     their own
     */
    void allocations(PostageTreeNode path, long[] counts, int place, Allocations made) {
        ResolvedClass named = named(path.classNumber);
        int method = named.methodAt(path.method);
        for (int i = named.firstSite(method);
                i < named.allocations.length && named.allocations[i].method() == method;
                i++) {
            AllocationSite site = named.allocations[i];
            int slot = place + site.slot() - path.method;
            long blocks = counts[slot];
            if (blocks != 0 && !named.countedElsewhere[i]) {
                long bytes = site.measured() ? counts[slot + 1] : blocks * blockBytes(named, path.classNumber, i);
                made.add(allocated(named, i), blocks, bytes);
            }
        }
    }

    /** Whether a node stands for a type that its parent allocated, rather than for a method. */
    boolean isType(PostageTreeNode path) {
        return named(path.classNumber).slots.length == 0 && !isItem(path);
    }

    /** Whether a node stands for an item that its parent counted, such as an SQL statement. */
    boolean isItem(PostageTreeNode path) {
        ResolvedClass named = named(path.classNumber);
        return named.slots.length == 0 && named.metrics.length > 0;
    }

    /** The index of that type in the table of method names. */
    int allocated(PostageTreeNode path) {
        return allocated(named(path.classNumber), 0);
    }

    private int allocated(ResolvedClass named, int site) {
        if (named.allocated[site] < 0) {
            named.allocated[site] = index(MethodName.allocated(named.allocations[site].type()), 0);
        }
        return named.allocated[site];
    }

    private long blockBytes(ResolvedClass named, int number, int site) {
        if (named.blockBytes[site] < 0) {
            named.blockBytes[site] = sizes.of(entries.get(number), named.allocations[site].type());
        }
        return named.blockBytes[site];
    }

    private ResolvedClass named(int number) {
        if (known[number] == null) {
            known[number] = new ResolvedClass(entries.get(number).sites());
        }
        return known[number];
    }

    /** Classes with the same name share their entries in the file. */
    private int method(ResolvedClass named, int number) {
        if (named.methods[number] < 0) {
            MethodSite method = named.sites.methods().get(number);
            MethodName name = new MethodName(named.sites.className(), method.name(), method.descriptor());
            named.methods[number] = index(name, method.mix());
        }
        return named.methods[number];
    }

    private int index(MethodName name, long mix) {
        Integer known = methodIndex.putIfAbsent(new MethodKey(name), methods.size());
        if (known != null) {
            return known;
        }
        methods.add(name);
        mixes.add(new InstructionMix(mix));
        return methods.size() - 1;
    }

    private int type(ResolvedClass named, int site) {
        if (named.types[site] < 0) {
            named.types[site] = type(named.allocations[site].type());
        }
        return named.types[site];
    }

    private int type(String name) {
        Integer known = typeIndex.get(name);
        if (known == null) {
            known = types.size();
            typeIndex.put(name, known);
            types.add(name);
        }
        return known;
    }

    /** The methods that a record gets from the compiler would link method handles, which takes longer than all lookups. */
    private record MethodKey(MethodName method) {
        @Override
        public boolean equals(Object other) {
            return other instanceof MethodKey key
                    && method.descriptor().equals(key.method.descriptor())
                    && method.name().equals(key.method.name())
                    && method.className().equals(key.method.className());
        }

        /** Descriptors are long, and their lengths tell most overloads apart. */
        @Override
        public int hashCode() {
            int names = 31 * method.className().hashCode() + method.name().hashCode();
            return 31 * names + method.descriptor().length();
        }
    }
}
