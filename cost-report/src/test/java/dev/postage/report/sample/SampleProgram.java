package dev.postage.report.sample;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A program whose methods cost a fixed amount at the start, for each delivery, and at the end. */
public final class SampleProgram {
    private final List<MethodName> names = new ArrayList<>();
    private final List<long[]> starts = new ArrayList<>();
    private final List<long[]> deliveries = new ArrayList<>();
    private final SortedMap<String, String> fingerprint = new TreeMap<>();
    private final List<ThreadCounts> otherThreads = new ArrayList<>();
    private final List<Coverage.Uncounted> excluded = new ArrayList<>();
    private final List<Coverage.Uncounted> failed = new ArrayList<>();
    private final List<CountedMetric> metrics = new ArrayList<>();
    private final List<long[]> metricsPerDelivery = new ArrayList<>();
    private final List<ItemCount> itemsPerDelivery = new ArrayList<>();
    private String thread = "AMQP Connection 127.0.0.1:5672";
    private String type = "byte[]";
    private long vmBytes = 728;
    private long hidden = 64;
    private String helper = "";
    private long helperInstructions;
    private long helperBytes;
    private boolean helperCountsMetrics;
    private final List<InstructionMix> mixes = new ArrayList<>();
    private long tail;
    private long later;

    public SampleProgram() {
        fingerprint.put("agent.version", "0.1.0");
        fingerprint.put("java.runtime.version", "17.0.15+6");
        fingerprint.put("mode", "fast");
        fingerprint.put("unit", "instructions");
    }

    /** Adds a method; each array is instructions, blocks, bytes. */
    public SampleProgram method(String className, String name, String descriptor, long[] start, long[] perDelivery) {
        names.add(new MethodName(className, name, descriptor));
        starts.add(start);
        deliveries.add(perDelivery);
        return this;
    }

    /** Gives the method that was added last an instruction mix. If all methods have one, the runs get an estimate of time. */
    public SampleProgram mix(InstructionMix mix) {
        mixes.add(mix);
        fingerprint.putIfAbsent("unit.counted", "instructions");
        return this;
    }

    /** Adds an extra metric, which the method that was added last counts this often for each delivery. */
    public SampleProgram metric(String label, long perDelivery) {
        metrics.add(new CountedMetric(label, ""));
        metricsPerDelivery.add(new long[] {names.size() - 1, perDelivery});
        return this;
    }

    /** Adds a named part of the metric that was added last. */
    public SampleProgram item(String name, long perDelivery) {
        itemsPerDelivery.add(new ItemCount(metrics.size() - 1, name, perDelivery));
        return this;
    }

    /** Adds an extra metric that the agent could not count. */
    public SampleProgram uncountedMetric(String label, String problem) {
        metrics.add(new CountedMetric(label, problem));
        metricsPerDelivery.add(new long[] {0, 0});
        return this;
    }

    public SampleProgram fingerprint(String name, String value) {
        fingerprint.put(name, value);
        return this;
    }

    public SampleProgram thread(String name) {
        thread = name;
        return this;
    }

    public SampleProgram type(String name) {
        type = name;
        return this;
    }

    public SampleProgram vmBytes(long bytes) {
        vmBytes = bytes;
        return this;
    }

    /** Sets how many hidden classes ran uncounted; 64 otherwise. */
    public SampleProgram hidden(long classes) {
        hidden = classes;
        return this;
    }

    /** Adds a thread that does nothing for deliveries; its method is the first one of the program. */
    public SampleProgram otherThread(String name, long instructions, long knownVmBytes) {
        otherThreads.add(new ThreadCounts(
                name, instructions, 0, 0, knownVmBytes, List.of(new MethodCounts(0, instructions, 0, 0)), List.of()));
        return this;
    }

    /** Adds a thread that works for each delivery elsewhere. */
    public SampleProgram helper(String name, long instructionsPerDelivery) {
        helper = name;
        helperInstructions = instructionsPerDelivery;
        return this;
    }

    /** Has that thread allocate for each delivery. */
    public SampleProgram helperBytes(long perDelivery) {
        helperBytes = perDelivery;
        return this;
    }

    /** Has that thread count the extra metrics of the last method too. */
    public SampleProgram helperCountsMetrics() {
        helperCountsMetrics = true;
        return this;
    }

    /** Has the last delivery cost so many instructions more. */
    public SampleProgram tail(long instructions) {
        tail = instructions;
        return this;
    }

    /** Has so many instructions a message follow when the last one has been handled. */
    public SampleProgram later(long instructionsPerDelivery) {
        later = instructionsPerDelivery;
        return this;
    }

    public SampleProgram excluded(String className) {
        return excluded(className, "its package is excluded");
    }

    public SampleProgram excluded(String className, String reason) {
        excluded.add(new Coverage.Uncounted(className, reason));
        return this;
    }

    public SampleProgram failed(String className) {
        failed.add(new Coverage.Uncounted(className, "method too large"));
        return this;
    }

    /** What the agent would write for a run of n deliveries with a delivery point. */
    public RawCounts counts(long n) {
        List<Snapshot> snapshots = new ArrayList<>(List.of(snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), 0)));
        for (long delivery : new TreeSet<>(List.of(1L, n / 4, n / 2 - 1, n - (n + 3) / 4, n - 1))) {
            if (delivery > 0 && delivery < n) {
                snapshots.add(snapshot(new Mark(Mark.Kind.DELIVERY_END, delivery), delivery));
            }
        }
        starts.get(0)[0] += tail;
        snapshots.add(snapshot(new Mark(Mark.Kind.LAST_END, n), n));
        starts.get(0)[0] += n * later;
        snapshots.add(snapshot(new Mark(Mark.Kind.EXIT, 0), n));
        starts.get(0)[0] -= tail + n * later;
        return raw(n, snapshots);
    }

    /** What the agent would write for a run without a delivery point. */
    public RawCounts countsWithoutDeliveryPoint(long n) {
        return raw(0, List.of(snapshot(new Mark(Mark.Kind.EXIT, 0), n)));
    }

    public RawCounts raw(long handled, List<Snapshot> snapshots) {
        Coverage coverage = new Coverage(1024, 14_210, 81, hidden, excluded, failed);
        List<String> deliverers = handled == 0 ? List.of() : List.of(thread);
        return new RawCounts(
                fingerprint,
                handled,
                coverage,
                names,
                List.of(type),
                snapshots,
                List.of(),
                deliverers,
                List.of(),
                metrics,
                Optional.empty(),
                mixes,
                Optional.empty(),
                Optional.empty());
    }

    private List<MetricCount> extra(int method, long handled) {
        return IntStream.range(0, metrics.size())
                .filter(metric -> metricsPerDelivery.get(metric)[0] == method)
                .mapToObj(metric ->
                        new MetricCount(metric, handled * metricsPerDelivery.get(metric)[1]))
                .filter(count -> count.value() != 0)
                .toList();
    }

    /** Counters after some deliveries. */
    public Snapshot snapshot(Mark mark, long handled) {
        List<MethodCounts> methods = new ArrayList<>();
        long[] total = new long[3];
        for (int index = 0; index < names.size(); index++) {
            long[] counts = new long[3];
            for (int metric = 0; metric < 3; metric++) {
                counts[metric] =
                        starts.get(index)[metric] + handled * deliveries.get(index)[metric];
                total[metric] += counts[metric];
            }
            methods.add(new MethodCounts(index, counts[0], counts[1], counts[2], extra(index, handled)));
        }
        List<ThreadCounts> threads = new ArrayList<>();
        threads.add(new ThreadCounts(
                thread,
                total[0],
                total[1],
                total[2],
                vmBytes,
                methods,
                List.of(new TypeCounts(0, total[1], total[2])),
                itemsPerDelivery.stream()
                        .map(item -> new ItemCount(item.metric(), item.item(), handled * item.value()))
                        .toList()));
        threads.addAll(otherThreads);
        if (!helper.isEmpty()) {
            long work = handled * helperInstructions;
            long objects = helperBytes > 0 ? handled : 0;
            long bytes = handled * helperBytes;
            threads.add(new ThreadCounts(
                    helper,
                    work,
                    objects,
                    bytes,
                    0,
                    List.of(new MethodCounts(
                            0,
                            work,
                            objects,
                            bytes,
                            helperCountsMetrics ? extra(names.size() - 1, handled) : List.of())),
                    bytes > 0 ? List.of(new TypeCounts(0, objects, bytes)) : List.of()));
        }
        return new Snapshot(mark, threads);
    }
}
