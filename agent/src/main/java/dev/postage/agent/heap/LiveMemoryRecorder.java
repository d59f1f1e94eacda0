package dev.postage.agent.heap;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.postage.agent.boot.PostageInside;
import dev.postage.agent.boot.PostageMainLocals;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.library.Literals;
import dev.postage.agent.library.TestHarness;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures the live memory once: after the last planned delivery or {@code inside} call, or else at exit. It collects
 * garbage, which clears weak references and so changes what the program does afterwards. Thread-safe; the caller must
 * be muted.
 */
public final class LiveMemoryRecorder {
    private static final int ATTEMPTS = 6;

    private final Instrumentation vm;
    private final List<String> bootClasses;
    private final ClassFileTransformer guard;
    private final long lastDelivery;
    private final boolean harness;

    /** Cleared by the first collection. */
    private final WeakReference<Object> sentinel = new WeakReference<>(new Object());

    private final boolean on;
    private final Optional<Path> dumps;
    private int dumped;
    private boolean due;
    private Optional<HeapSample> sample = Optional.empty();
    private String problem = "";

    private final StaleEntries stale = new StaleEntries();
    private Map<String, Long> staleEntries = Map.of();

    /** The sample from before the stale entries were released; empty if there were none. */
    private Optional<HeapSample> withStale = Optional.empty();

    /** Null until the first measurement. They can only be read once. */
    private List<String> literals;

    /**
     * Create it before counting begins.
     *
     * @param on whether to measure at all
     * @param dumps the folder for a heap dump of each measurement: {@code 1.hprof}, {@code 2.hprof} and so on
     * @param lastDelivery the number of planned deliveries; 0 if there is no delivery point
     * @param bootClasses the simple names of the boot classes
     * @param guard the agent's transformer that the boot classes do not lead to. Its memory depends on the class cache
     */
    public LiveMemoryRecorder(
            Instrumentation vm,
            boolean on,
            Optional<Path> dumps,
            long lastDelivery,
            List<String> bootClasses,
            ClassFileTransformer guard) {
        this.vm = vm;
        this.on = on;
        this.dumps = dumps;
        this.due = on;
        this.lastDelivery = lastDelivery;
        this.bootClasses = List.copyOf(bootClasses);
        this.guard = guard;
        this.harness = System.getProperty(Literals.copy("sun.java.command"), "").startsWith(TestHarness.MAIN_CLASS);
        if (!on) {
            OwnConstants.discard();
        } else if (lastDelivery == 0) {
            PostageMainLocals.begin();
        }
    }

    /** Must be told of each reference that is enqueued, also during a measurement. */
    public StaleEntries staleEntries() {
        return stale;
    }

    /** A delivery has ended, counted from 1, and the counters have been copied. */
    public synchronized void afterDelivery(long delivery) {
        if (delivery == lastDelivery) {
            measure(List.of());
        }
    }

    /** The JVM exits, and the counters have been copied for the last time. These copies are not the program's memory. */
    public synchronized void atExit(List<?> copies) {
        if (PostageInside.on && lastDelivery == 0 && !PostageInside.endedAsPlanned()) {
            // any earlier measurement came too soon
            forget();
            dumped = 0;
        }
        if (lastDelivery == 0) {
            measure(copies);
        }
    }

    /**
     * A call of an {@code inside} method has ended, and may have been the last. Replaces any earlier measurement and
     * its dump.
     */
    public synchronized void afterCall() {
        dumped = 0;
        now();
    }

    /** Measures a running program, in place of any earlier measurement and of the one at exit. */
    public synchronized void now() {
        forget();
        measure(List.of());
    }

    private void forget() {
        due = on;
        sample = Optional.empty();
        withStale = Optional.empty();
        problem = "";
    }

    private void measure(List<?> copies) {
        if (!due) {
            return;
        }
        due = false;
        try {
            literals = literals == null ? OwnConstants.interned() : literals;
            sample = take(copies);
            staleEntries = stale.release();
            if (sample.isPresent() && !staleEntries.isEmpty()) {
                withStale = sample;
                sample = take(copies);
            }
            if (sample.isEmpty()) {
                problem = "Other threads kept starting or ending while the agent examined the heap.";
            } else if (dumps.isPresent()) {
                dump(dumps.get().resolve(++dumped + ".hprof"));
            }
        } catch (IOException e) {
            sample = Optional.empty();
            problem = "The JVM could not write a heap dump: " + e.getMessage();
        } catch (UnsupportedOperationException e) {
            problem = "The JVM does not collect garbage. Choose another collector.";
        } catch (OutOfMemoryError e) {
            problem = "The heap was too full to examine. Give the JVM a larger one with -Xmx.";
        } catch (ReflectiveOperationException | RuntimeException | LinkageError | VirtualMachineError e) {
            problem = "The agent could not examine the heap: " + (e.getCause() == null ? e : e.getCause());
        }
    }

    private static void dump(Path file) throws IOException {
        // the JVM refuses to replace a file
        Files.deleteIfExists(file);
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpHeap(file.toString(), true);
    }

    /** Empty if the agent's own objects keep changing. */
    private Optional<HeapSample> take(List<?> copies) throws ReflectiveOperationException {
        Optional<HeapSample> taken = Optional.empty();
        for (int i = 0; i < ATTEMPTS && taken.isEmpty(); i++) {
            taken = attempt(copies);
        }
        return taken;
    }

    private Optional<HeapSample> attempt(List<?> copies) throws ReflectiveOperationException {
        HeapSample taken = new HeapSample(vm, roots(), List.of(literals, copies, guard), sentinel.refersTo(null));
        return taken.isConsistent() ? Optional.of(taken) : Optional.empty();
    }

    private List<Class<?>> roots() throws ClassNotFoundException {
        List<Class<?>> roots = new ArrayList<>();
        for (String name : bootClasses) {
            roots.add(Class.forName("java.lang." + name, false, null));
        }
        if (harness) {
            roots.add(Class.forName(TestHarness.MAIN_CLASS, false, ClassLoader.getSystemClassLoader()));
        }
        return roots;
    }

    /**
     * What was measured; empty if nothing was.
     *
     * @param uncounted receives the metrics that were wanted but could not be measured, each with its reason
     */
    public synchronized Optional<LiveMemory> result(List<CountedMetric> uncounted) {
        if (sample.isEmpty()) {
            return problem.isEmpty() ? Optional.empty() : failed(problem, uncounted);
        }
        LiveMemory memory = sample.get().ofProgram();
        if (memory.types().isEmpty()) {
            return failed("The JVM's class histogram has an unknown format.", uncounted);
        }
        if (memory.direct().isEmpty()) {
            uncounted.add(new CountedMetric(LiveMemory.DIRECT, "The class jdk.internal.misc.Unsafe is excluded."));
        }
        return Optional.of(
                withStale.isPresent()
                        ? StaleEntries.separate(
                                staleEntries, memory, withStale.get().ofProgram())
                        : memory);
    }

    private static Optional<LiveMemory> failed(String reason, List<CountedMetric> uncounted) {
        for (String label : List.of(LiveMemory.OBJECTS, LiveMemory.BYTES, LiveMemory.DIRECT)) {
            uncounted.add(new CountedMetric(label, reason));
        }
        return Optional.empty();
    }
}
