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

/**
 * Writes a counts file. It runs inside the measured JVM while that shuts down, so it is plain loops and streams: no
 * lambda, no logging, and no channel, which an interrupt would close.
 */
public final class CountsWriter {
    private final BlockFile file;
    private final BlockOutput payload;

    private CountsWriter(OutputStream out) {
        this.file = new BlockFile(out);
        this.payload = file.payload();
    }

    /**
     * Writes {@code counts} atomically: to a temporary file in the same folder, which is synced to disk and then moved
     * over {@code target}. May be called from any thread.
     *
     * @throws IOException if the file cannot be written; {@code target} is then unchanged
     * @throws IllegalArgumentException if a number is negative, or a list of methods or types is not in ascending order
     */
    public static void write(RawCounts counts, Path target) throws IOException {
        Path whole = target.toAbsolutePath();
        Path part = whole.resolveSibling(
                whole.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        try {
            if (whole.toFile().isFile() && whole.toFile().canWrite()) {
                // a copy has the permissions that the user gave the file, which holds their classes
                Files.copy(whole, part, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            }
            try (FileOutputStream file = new FileOutputStream(part.toFile())) {
                OutputStream buffered = new BufferedOutputStream(file, 1 << 16);
                new CountsWriter(buffered).blocks(counts);
                buffered.flush();
                file.getFD().sync();
            }
            Files.move(part, whole, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void blocks(RawCounts counts) throws IOException {
        file.begin();
        fingerprint(counts);
        payload.number(counts.deliveries());
        file.block(CountsFormat.DELIVERIES);
        coverage(counts.coverage());
        methods(counts.methods());
        mixes(counts.mixes());
        types(counts.types());
        metrics(counts.metrics());
        int metrics = counts.metrics().size();
        List<Snapshot> snapshots = counts.snapshots();
        for (int i = 0; i < snapshots.size(); i++) {
            new SnapshotWriter(file).write(snapshots.get(i), metrics);
        }
        for (int i = 0; i < counts.paths().size(); i++) {
            paths(counts.paths().get(i));
            file.extraCounts(counts.paths().get(i).extra(), metrics);
        }
        deliverers(counts.deliverers());
        new TestCountsWriter(file).write(counts.points(), metrics);
        code(counts);
        service(counts);
        liveMemory(counts);
        file.end();
    }

    private void code(RawCounts counts) throws IOException {
        if (counts.code().isPresent()) {
            CodeBlock.write(counts.code().get(), payload);
            file.block(CountsFormat.CODE);
            if (HandedOverBlock.isNeeded(counts.code().get())) {
                HandedOverBlock.write(counts.code().get(), payload);
                file.block(CountsFormat.HANDED_OVER);
            }
            if (!counts.metrics().isEmpty()) {
                OneTimeBlock.write(counts.code().get(), payload);
                file.block(CountsFormat.ONE_TIME);
            }
            if (InclusiveBlock.isNeeded(counts.code().get())) {
                InclusiveBlock.write(counts.code().get(), payload);
                file.block(CountsFormat.INCLUSIVE);
            }
            if (counts.code().get().resources().isPresent()) {
                OwnResource.write(counts.code().get().resources().get(), payload);
                file.block(CountsFormat.RESOURCES);
            }
            if (counts.code().get().production().isPresent()) {
                ProductionBlock.write(counts.code().get().production().get(), payload);
                file.block(CountsFormat.PRODUCTION);
            }
        }
    }

    private void service(RawCounts counts) throws IOException {
        if (counts.service().isPresent()) {
            ServiceBlock.write(counts.service().get(), payload);
            file.block(CountsFormat.SERVICE);
        }
    }

    private void liveMemory(RawCounts counts) throws IOException {
        if (counts.live().isPresent()) {
            counts.live().get().write(payload);
            file.block(CountsFormat.LIVE_MEMORY);
        }
    }

    private void fingerprint(RawCounts counts) throws IOException {
        payload.number(counts.fingerprint().size());
        for (Map.Entry<String, String> entry : counts.fingerprint().entrySet()) {
            payload.text(entry.getKey());
            payload.text(entry.getValue());
        }
        file.block(CountsFormat.FINGERPRINT);
    }

    private void coverage(Coverage coverage) throws IOException {
        payload.number(coverage.classes());
        payload.number(coverage.methods());
        payload.number(coverage.hiddenCounted());
        payload.number(coverage.hiddenUncounted());
        uncounted(coverage.excluded());
        uncounted(coverage.failed());
        file.block(CountsFormat.COVERAGE);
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
        file.block(CountsFormat.METHODS);
    }

    private void mixes(List<InstructionMix> mixes) throws IOException {
        if (mixes.isEmpty()) {
            return;
        }
        for (InstructionMix mix : mixes.toArray(new InstructionMix[0])) {
            payload.number(mix.bits());
        }
        file.block(CountsFormat.MIXES);
    }

    private void types(List<String> types) throws IOException {
        payload.number(types.size());
        for (int i = 0; i < types.size(); i++) {
            payload.text(types.get(i));
        }
        file.block(CountsFormat.TYPES);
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
        file.block(CountsFormat.METRICS);
    }

    private void deliverers(List<String> threads) throws IOException {
        if (threads.isEmpty()) {
            return;
        }
        payload.number(threads.size());
        for (int i = 0; i < threads.size(); i++) {
            payload.name(threads.get(i));
        }
        file.block(CountsFormat.DELIVERERS);
    }

    private void paths(PathCounts paths) throws IOException {
        payload.name(paths.thread());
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
        file.block(CountsFormat.PATHS);
    }
}
