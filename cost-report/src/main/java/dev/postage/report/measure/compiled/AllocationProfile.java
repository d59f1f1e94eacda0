package dev.postage.report.measure.compiled;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.recording.RecordingException;
import dev.postage.report.measure.recording.StackFrames;
import dev.postage.report.runs.CompiledCode.Survivor;
import dev.postage.report.runs.MethodKey;
import dev.postage.timing.CompiledProbe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import one.jfr.JfrReader;
import one.jfr.event.AllocationSample;

/** Charges the allocations of a recording that has all of them to the nearest own line. */
final class AllocationProfile {
    /** The position of the line number in a frame's location, above the index of the instruction. */
    private static final int LINE_SHIFT = 16;

    private final Predicate<MethodKey> isOwn;
    private final Map<Integer, List<MethodKey>> paths = new HashMap<>();
    private final Map<Integer, String> types = new HashMap<>();

    /** The bytes by line and type, as survivors that have no bytes themselves. */
    private final Map<Survivor, Long> bytesByLine = new HashMap<>();

    private long total;

    private AllocationProfile(Predicate<MethodKey> isOwn) {
        this.isOwn = isOwn;
    }

    /**
     * The survivors, the largest first; empty if the recording has missed any allocation.
     *
     * @param bytes what the JVM's own counter says that the recorded messages allocated
     * @throws RecordingException if the recording is damaged
     */
    static Optional<List<Survivor>> survivors(Recording recording, long bytes, Predicate<MethodKey> isOwn)
            throws RecordingException {
        AllocationProfile profile = new AllocationProfile(isOwn);
        recording.forEach((reader, event) -> {
            if (event instanceof AllocationSample sample) {
                profile.add(reader, sample);
            }
        });
        return profile.total < bytes ? Optional.empty() : Optional.of(profile.sorted());
    }

    private void add(JfrReader reader, AllocationSample sample) {
        List<MethodKey> path = paths.computeIfAbsent(
                sample.stackTraceId, id -> StackFrames.path(reader, id).reversed());
        if (path.stream().anyMatch(method -> method.className().equals(CompiledProbe.class.getName()))) {
            return;
        }
        total += sample.allocationSize;
        for (int depth = 0; depth < path.size(); depth++) {
            MethodKey method = path.get(depth);
            if (isOwn.test(method)) {
                int line = reader.stackTraces.get(sample.stackTraceId).locations[depth] >>> LINE_SHIFT;
                String type = types.computeIfAbsent(sample.classId, id -> StackFrames.typeName(reader, id));
                bytesByLine.merge(
                        new Survivor(method.className(), method.name(), line, type, 0),
                        sample.allocationSize,
                        Long::sum);
                return;
            }
        }
    }

    private List<Survivor> sorted() {
        List<Survivor> all = new ArrayList<>();
        bytesByLine.forEach(
                (at, bytes) -> all.add(new Survivor(at.className(), at.method(), at.line(), at.type(), bytes)));
        all.sort(Comparator.comparingLong((Survivor each) -> -each.bytes())
                .thenComparing(Survivor::className)
                .thenComparingInt(Survivor::line)
                .thenComparing(Survivor::type));
        return all;
    }
}
