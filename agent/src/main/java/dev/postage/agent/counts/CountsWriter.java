package dev.postage.agent.counts;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * Writes a counts file. It runs inside the measured JVM while that shuts down, so it is plain loops and streams: no
 * lambda, no logging, and no channel, which an interrupt would close.
 */
public final class CountsWriter {
    private final OutputStream out;
    private final CRC32 checksum = new CRC32();
    private final BlockOutput payload = new BlockOutput();

    private CountsWriter(OutputStream out) {
        this.out = out;
    }

    /**
     * Writes {@code counts} so that {@code target} is either complete or untouched: to a file beside it, forced to
     * disk, then moved over it in one step. May be called from any thread.
     *
     * @throws IOException when the file cannot be written; {@code target} is then as it was before
     * @throws IllegalArgumentException when a number is negative or a list of methods or types is not ascending
     */
    public static void write(RawCounts counts, Path target) throws IOException {
        Path whole = target.toAbsolutePath();
        Path part = whole.resolveSibling(
                whole.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        try {
            try (FileOutputStream file = new FileOutputStream(part.toFile())) {
                OutputStream buffered = new BufferedOutputStream(file, 1 << 16);
                new CountsWriter(buffered).file(counts);
                buffered.flush();
                file.getFD().sync();
            }
            Files.move(part, whole, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void file(RawCounts counts) throws IOException {
        emit(CountsFormat.magic(), CountsFormat.MAGIC_LENGTH);
        emit(new byte[] {CountsFormat.VERSION >> 8, CountsFormat.VERSION}, CountsFormat.VERSION_LENGTH);
        fingerprint(counts);
        payload.number(counts.deliveries());
        block(CountsFormat.DELIVERIES);
        coverage(counts.coverage());
        methods(counts.methods());
        mixes(counts.mixes());
        types(counts.types());
        metrics(counts.metrics());
        int metrics = counts.metrics().size();
        List<Snapshot> snapshots = counts.snapshots();
        for (int i = 0; i < snapshots.size(); i++) {
            snapshot(snapshots.get(i));
            extraCounts(ExtraCounts.of(snapshots.get(i)), metrics);
            items(snapshots.get(i));
        }
        for (int i = 0; i < counts.paths().size(); i++) {
            paths(counts.paths().get(i));
            extraCounts(counts.paths().get(i).extra(), metrics);
        }
        deliverers(counts.deliverers());
        points(counts.points());
        extraCounts(ExtraCounts.of(counts.points()), metrics);
        items(counts.points());
        liveMemory(counts);
        end();
    }

    private void liveMemory(RawCounts counts) throws IOException {
        if (counts.live().isPresent()) {
            counts.live().get().write(payload);
            block(CountsFormat.LIVE_MEMORY);
        }
    }

    private void fingerprint(RawCounts counts) throws IOException {
        payload.number(counts.fingerprint().size());
        for (Map.Entry<String, String> entry : counts.fingerprint().entrySet()) {
            payload.text(entry.getKey());
            payload.text(entry.getValue());
        }
        block(CountsFormat.FINGERPRINT);
    }

    private void coverage(Coverage coverage) throws IOException {
        payload.number(coverage.classes());
        payload.number(coverage.methods());
        payload.number(coverage.hiddenCounted());
        payload.number(coverage.hiddenUncounted());
        uncounted(coverage.excluded());
        uncounted(coverage.failed());
        block(CountsFormat.COVERAGE);
    }

    private void uncounted(List<Coverage.Uncounted> classes) {
        payload.number(classes.size());
        for (int i = 0; i < classes.size(); i++) {
            payload.text(classes.get(i).className());
            payload.text(classes.get(i).reason());
        }
    }

    private void methods(List<MethodName> methods) throws IOException {
        payload.number(methods.size());
        String before = null;
        for (int i = 0; i < methods.size(); i++) {
            MethodName method = methods.get(i);
            if (method.className().equals(before)) {
                payload.number(0);
            } else {
                payload.number(1);
                payload.text(method.className());
            }
            payload.text(method.name());
            payload.text(method.descriptor());
            before = method.className();
        }
        block(CountsFormat.METHODS);
    }

    private void mixes(List<InstructionMix> mixes) throws IOException {
        if (mixes.isEmpty()) {
            return;
        }
        for (InstructionMix mix : mixes.toArray(new InstructionMix[0])) {
            payload.number(mix.bits());
        }
        block(CountsFormat.MIXES);
    }

    private void types(List<String> types) throws IOException {
        payload.number(types.size());
        for (int i = 0; i < types.size(); i++) {
            payload.text(types.get(i));
        }
        block(CountsFormat.TYPES);
    }

    private void metrics(List<CountedMetric> metrics) throws IOException {
        if (metrics.isEmpty()) {
            return;
        }
        payload.number(metrics.size());
        for (CountedMetric metric : metrics) {
            payload.text(metric.label());
            payload.text(metric.problem());
        }
        block(CountsFormat.METRICS);
    }

    private void extraCounts(Map<Integer, List<MetricCount>> rows, int metrics) throws IOException {
        if (!rows.isEmpty()) {
            ExtraCounts.write(rows, metrics, payload);
            block(CountsFormat.EXTRA_COUNTS);
        }
    }

    private void items(Snapshot snapshot) throws IOException {
        if (ItemCounts.any(snapshot)) {
            ItemCounts.write(snapshot, payload);
            block(CountsFormat.ITEMS);
        }
    }

    private void items(List<PointCounts> points) throws IOException {
        if (ItemCounts.any(points)) {
            ItemCounts.write(points, payload);
            block(CountsFormat.POINT_ITEMS);
        }
    }

    private void snapshot(Snapshot snapshot) throws IOException {
        payload.octet(snapshot.mark().kind().code());
        payload.number(snapshot.mark().delivery());
        List<ThreadCounts> threads = snapshot.threads();
        payload.number(threads.size());
        for (int i = 0; i < threads.size(); i++) {
            thread(threads.get(i));
        }
        block(CountsFormat.SNAPSHOT);
        if (snapshot.handovers().any()) {
            payload.number(snapshot.handovers().tasks());
            payload.number(snapshot.handovers().dispatches());
            block(CountsFormat.HANDOVERS);
        }
    }

    private void thread(ThreadCounts thread) {
        payload.text(thread.name());
        payload.number(thread.instructions());
        payload.number(thread.blocks());
        payload.number(thread.bytes());
        if (thread.vmBytes() == ThreadCounts.VM_BYTES_UNKNOWN) {
            payload.octet(0);
        } else {
            payload.octet(1);
            payload.signed(thread.vmBytes());
        }
        methodCounts(thread.methods());
        typeCounts(thread.types());
    }

    private void methodCounts(List<MethodCounts> methods) {
        payload.number(methods.size());
        int before = -1;
        for (MethodCounts counts : methods.toArray(new MethodCounts[0])) {
            before = payload.step(before, counts.method());
            payload.number(counts.instructions());
            payload.number(counts.blocks());
            payload.number(counts.bytes());
        }
    }

    private void typeCounts(List<TypeCounts> types) {
        payload.number(types.size());
        int before = -1;
        for (int i = 0; i < types.size(); i++) {
            TypeCounts counts = types.get(i);
            before = payload.step(before, counts.type());
            payload.number(counts.blocks());
            payload.number(counts.bytes());
        }
    }

    private void deliverers(List<String> threads) throws IOException {
        if (threads.isEmpty()) {
            return;
        }
        payload.number(threads.size());
        for (int i = 0; i < threads.size(); i++) {
            payload.text(threads.get(i));
        }
        block(CountsFormat.DELIVERERS);
    }

    private void points(List<PointCounts> points) throws IOException {
        if (points.isEmpty()) {
            return;
        }
        payload.number(points.size());
        for (int i = 0; i < points.size(); i++) {
            PointCounts point = points.get(i);
            payload.text(point.className());
            payload.text(point.method().className());
            payload.text(point.method().name());
            payload.text(point.method().descriptor());
            payload.number(point.runs());
            payload.number(point.thrown());
            cost(point.first());
            cost(point.later());
            cost(point.lowest());
            cost(point.highest());
        }
        block(CountsFormat.POINTS);
        sourceNames(points);
    }

    private void sourceNames(List<PointCounts> points) throws IOException {
        boolean renamed = false;
        for (int i = 0; i < points.size(); i++) {
            renamed |= !points.get(i).sourceName().equals(points.get(i).method().name());
        }
        if (renamed) {
            for (int i = 0; i < points.size(); i++) {
                payload.text(points.get(i).sourceName());
            }
            block(CountsFormat.SOURCE_NAMES);
        }
    }

    private void cost(PointCounts.Cost cost) {
        payload.number(cost.instructions());
        payload.number(cost.blocks());
        payload.number(cost.bytes());
    }

    private void paths(PathCounts paths) throws IOException {
        payload.text(paths.thread());
        payload.number(paths.size());
        for (int i = 0; i < paths.size(); i++) {
            payload.number(paths.caller(i) < 0 ? 0 : (long) i - paths.caller(i));
            payload.number(paths.method(i) + 1L);
            for (int k = 0; k < PathCounts.NUMBERS; k += 3) {
                payload.number(paths.number(i, k));
                payload.signed(paths.number(i, k + 1) - paths.number(i, k));
                payload.signed(paths.number(i, k + 2) - paths.number(i, k + 1));
            }
        }
        block(CountsFormat.PATHS);
    }

    private void block(int type) throws IOException {
        head(type, payload.length());
        emit(payload.octets(), payload.length());
        payload.clear();
    }

    private void end() throws IOException {
        head(CountsFormat.END, CountsFormat.CHECKSUM_LENGTH);
        int sum = (int) checksum.getValue();
        emit(new byte[] {(byte) (sum >> 24), (byte) (sum >> 16), (byte) (sum >> 8), (byte) sum}, 4);
    }

    private void head(int type, int length) throws IOException {
        BlockOutput head = new BlockOutput();
        head.octet(type);
        head.number(length);
        emit(head.octets(), head.length());
    }

    private void emit(byte[] octets, int length) throws IOException {
        checksum.update(octets, 0, length);
        out.write(octets, 0, length);
    }
}
