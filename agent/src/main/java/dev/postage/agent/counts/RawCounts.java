package dev.postage.agent.counts;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The contents of a counts file: everything that one JVM counted.
 *
 * @param fingerprint what the numbers depend on, by name: JDK, flags, agent; never times or paths of output files
 * @param deliveries how often the delivery point was passed; 0 without a delivery point
 * @param coverage what was counted and what was not
 * @param methods names of counted methods; {@link MethodCounts#method()} is an index into this list
 * @param types binary names of allocated types; {@link TypeCounts#type()} is an index into this list
 * @param snapshots counters at each mark in the order they were taken; the last one is always {@link Mark.Kind#EXIT}
 * @param paths the same counts by call path, for each name of a thread; empty unless call paths were recorded
 * @param deliverers names of the threads that entered the delivery point; empty in files of older agents
 * @param points the cost of each test and delivery point; empty with {@code apart=off} and in files of older agents
 * @param metrics the extra metrics that were requested, in that order; {@link MetricCount#metric()} is an index into
 *     this list
 * @param live what the program kept alive; empty unless the agent measured it ({@code retained=on})
 * @param mixes the instruction mix of each of the {@code methods}; empty in files of older agents
 * @param code the code that the {@code points} ran; empty if there are none, and in files of older agents
 * @param service empty unless the JVM has handled a request, a message or a scheduled job
 */
public record RawCounts(
        SortedMap<String, String> fingerprint,
        long deliveries,
        Coverage coverage,
        List<MethodName> methods,
        List<String> types,
        List<Snapshot> snapshots,
        List<PathCounts> paths,
        List<String> deliverers,
        List<PointCounts> points,
        List<CountedMetric> metrics,
        Optional<LiveMemory> live,
        List<InstructionMix> mixes,
        Optional<CodeCounts> code,
        Optional<ServiceCounts> service) {

    public RawCounts {
        fingerprint = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(fingerprint));
        methods = List.copyOf(methods);
        types = List.copyOf(types);
        snapshots = List.copyOf(snapshots);
        paths = List.copyOf(paths);
        deliverers = List.copyOf(deliverers);
        points = List.copyOf(points);
        metrics = List.copyOf(metrics);
        mixes = List.copyOf(mixes);
    }
}
