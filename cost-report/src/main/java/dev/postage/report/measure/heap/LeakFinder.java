package dev.postage.report.measure.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.MetricType;
import dev.postage.report.measure.heap.TreeGrowth.Grown;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Finds the structures responsible for a scenario's broken limits on retained memory.
 *
 * <p>The search never changes the verdict. An object that two structures hold is charged to only one of them, and all
 * instances of a class share one entry for each field. Memory that only native code refers to has no holder.
 */
public final class LeakFinder {
    private static final int MAX_HOLDERS = 20;

    /** A holder must explain this much of the growth in a broken metric. */
    private static final double MIN_SHARE = 0.02;

    /** If all holders together explain less, they are incidental. */
    private static final double MIN_TOTAL_SHARE = 0.2;

    private static final String MORE_MEMORY =
            "Use fewer messages, or give Postage more memory with -Xmx in POSTAGE_OPTS";

    private final long messages;
    private final long maxDumpBytes;
    private final RetainedTypes types;
    private final Map<String, Size> baseline;
    private final List<MetricType> broken;

    /** @param maxDumpBytes larger dumps are not opened */
    public LeakFinder(Judged judged, long maxDumpBytes) {
        this.messages = judged.cost().figures().messages();
        this.maxDumpBytes = maxDumpBytes;
        this.types = new RetainedTypes(judged.cost());
        this.baseline = judged.comparable()
                .map(before -> RetainedTypes.sizes(before.figures().steady()))
                .orElse(Map.of());
        this.broken = broken(judged).toList();
    }

    /** Whether a limit on retained memory is broken. */
    public static boolean isFor(Judged judged) {
        return broken(judged).findAny().isPresent();
    }

    private static Stream<MetricType> broken(Judged judged) {
        return judged.verdict() instanceof Verdict.Breach breach
                ? breach.broken().stream()
                        .map(check -> check.limit().measure().id().type())
                        .filter(MetricType::isRetained)
                : Stream.empty();
    }

    /**
     * Compares two dumps. A failure is a result. The holders have no lines yet.
     *
     * @param scale the messages of the steady cost, divided by those between the dumps
     */
    public Leaks between(Path earlier, Path later, double scale) throws InterruptedException {
        try {
            long bytes = Math.max(Files.size(earlier), Files.size(later));
            if (bytes > maxDumpBytes) {
                return Leaks.failed("the heap dump is too large (" + (bytes >> 20) + " MB). " + MORE_MEMORY);
            }
            TreeGrowth trees = new TreeGrowth(
                    HeapWalk.of(earlier.toFile(), types),
                    HeapWalk.of(later.toFile(), types),
                    Math.round(messages / scale));
            return ranked(trees, scale);
        } catch (OutOfMemoryError _) {
            return Leaks.failed("the heap dump has too many objects. " + MORE_MEMORY);
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // the message could quote a damaged dump
            return Leaks.failed("the heap dump could not be read ("
                    + e.getClass().getSimpleName() + "). Check that the temporary folder has enough free space");
        }
    }

    private Leaks ranked(TreeGrowth trees, double scale) {
        Collection<Grown> fields = trees.byField();
        fields.forEach(grown -> grown.sizes()
                .replaceAll((type, size) -> types.capped(
                        type, new Size(Math.round(size.objects() * scale), Math.round(size.bytes() * scale)))));
        // the baseline explains nothing if it broke the limit too
        return largest(fields, baseline).or(() -> largest(fields, Map.of())).orElseGet(this::notFound);
    }

    /** Adds only what the counts show. */
    private Leaks notFound() {
        String problem = "no field accounts for the growth";
        if (broken.contains(MetricType.RETAINED_DIRECT)) {
            return Leaks.failed(problem + ". Of the memory off the heap, a dump shows only that of direct buffers");
        }
        boolean keepsClasses = types.sizes()
                        .getOrDefault(Class.class.getName(), RetainedTypes.NONE)
                        .objects()
                > 0;
        return Leaks.failed(keepsClasses ? problem + ", which includes newly loaded classes" : problem);
    }

    private Optional<Leaks> largest(Collection<Grown> fields, Map<String, Size> before) {
        NewRetention growth = new NewRetention(before, types.sizes());
        ToDoubleFunction<Grown> share = grown -> broken.stream()
                .mapToDouble(metric -> growth.share(grown.sizes(), metric))
                .max()
                .orElse(0);
        List<Grown> largest = fields.stream()
                // a field that the JVM adds to a class, such as <resolved_references>, only fills up once
                .filter(grown -> !grown.holder().link().name().startsWith("<"))
                .filter(grown -> grown.bytes() > 0 && share.applyAsDouble(grown) >= MIN_SHARE)
                .sorted(Comparator.comparingDouble(share).reversed())
                .limit(MAX_HOLDERS)
                .toList();
        return largest.stream().mapToDouble(share).sum() < MIN_TOTAL_SHARE
                ? Optional.empty()
                : Optional.of(new Leaks(largest.stream().map(Grown::holder).toList(), Optional.empty()));
    }
}
