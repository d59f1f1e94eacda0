package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.collect.names.NameResolver;
import dev.postage.agent.collect.names.PathCountsBuilder;
import dev.postage.agent.collect.process.CountsFileLock;
import dev.postage.agent.collect.process.Fingerprint;
import dev.postage.agent.collect.process.HeapReserve;
import dev.postage.agent.collect.process.StackOverflows;
import dev.postage.agent.collect.snapshot.CounterSnapshot;
import dev.postage.agent.collect.snapshot.SnapshotRecorder;
import dev.postage.agent.collect.snapshot.ThreadSnapshot;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.agent.heap.LiveMemoryRecorder;
import dev.postage.agent.sites.RequestedMetric;
import dev.postage.agent.sites.SiteRegistry;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes the counts file when the JVM ends, and the snapshots of a running service. Thread-safe. */
public final class ExitWriter implements Runnable {
    private static final String FULL =
            "the heap is full. The counters need at least 10 to 20 KB per live thread; give the JVM a larger heap"
                    + " with -Xmx\n";

    private final Instrumentation vm;
    private final Path out;
    private final List<Pattern> threads;
    private final Fingerprint fingerprint;
    private final SiteRegistry registry;
    private final CoverageLog coverage;
    private final SnapshotRecorder recorder;
    private final LiveMemoryRecorder memory;
    private final InvocationCosts invocationCosts;
    /** The system properties as they were at start-up. */
    private final Properties properties = (Properties) System.getProperties().clone();

    private final HeapReserve reserve = new HeapReserve();
    private final FileOutputStream errors = new FileOutputStream(FileDescriptor.err);
    private final byte[] full;
    private boolean exited;
    private boolean snapshotFailed;

    /**
     * @param threads name patterns of the threads that are written; empty for all
     * @param fingerprint what the numbers depend on
     */
    public ExitWriter(
            Instrumentation vm,
            Path out,
            List<Pattern> threads,
            Fingerprint fingerprint,
            SiteRegistry registry,
            CoverageLog coverage,
            SnapshotRecorder recorder,
            LiveMemoryRecorder memory,
            InvocationCosts invocationCosts) {
        this.vm = vm;
        this.out = out;
        this.threads = List.copyOf(threads);
        this.fingerprint = fingerprint;
        this.registry = registry;
        this.coverage = coverage;
        this.recorder = recorder;
        this.memory = memory;
        this.invocationCosts = invocationCosts;
        this.full = (notWritten() + FULL).getBytes(Charset.defaultCharset());
    }

    @Override
    public synchronized void run() {
        exited = true;
        try {
            write();
            // if the lock file stays, a reader knows that the counts of this JVM are missing
            CountsFileLock.release(out);
        } catch (IOException e) {
            report(e.getMessage());
        } catch (SecurityException e) {
            report("the program's security manager denied access: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            // the VM would end without a word
            reserve.release();
            if (isOutOfMemory(e)) {
                reportFullHeap();
            } else {
                report("internal error in the agent: " + e
                        + ". Please report this bug, with the program that triggered it");
            }
        }
    }

    /** Writes the counts so far. The caller must be muted. Only the first failure is reported. */
    synchronized void snapshot(SnapshotRequest request) {
        try {
            if (!exited) {
                CountsFileLock.makeFolder(out);
                CountsWriter.write(
                        request == SnapshotRequest.ROWS ? rows() : counts(true, request == SnapshotRequest.MEMORY),
                        out);
                if (request != SnapshotRequest.ROWS) {
                    // a service has no planned deliveries, so its warm-up ends with the snapshot that will be
                    // subtracted
                    PostageTree.endWarmUp();
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            if (!snapshotFailed) {
                report(e.toString());
            }
            snapshotFailed = true;
        }
    }

    private RawCounts rows() {
        InvocationCosts.Result invocations = invocationCosts.result(true);
        return new RawCounts(
                fingerprint.read(),
                PostageDeliveries.deliveries,
                coverage.coverage(),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                invocations.counts(),
                metrics(List.of()),
                Optional.empty(),
                List.of(),
                invocations.code(),
                invocations.service());
    }

    private void write() throws IOException {
        PostageThread state = PostageThreads.mute();
        Properties ofProgram = System.getProperties();
        try {
            // the program's may be gone, or throw when they are read
            System.setProperties(properties);
            // the program may have deleted it
            CountsFileLock.makeFolder(out);
            invocationCosts.awaitIdle(false);
            CountsWriter.write(counts(false, true), out);
        } finally {
            System.setProperties(ofProgram);
            PostageThreads.unmute(state);
        }
    }

    /**
     * Searches the text as well as the causes: a class that ran out of memory while initialising reports it only there.
     */
    private static boolean isOutOfMemory(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause.toString().contains("OutOfMemoryError")) {
                return true;
            }
        }
        return false;
    }

    /** Allocates nothing and loads no class. */
    private void reportFullHeap() {
        try {
            errors.write(full);
        } catch (IOException e) {
            // the program has closed it: there is nobody to tell
            return;
        }
    }

    private void report(String reason) {
        System.err.println(notWritten() + reason);
    }

    private String notWritten() {
        return "postage agent: the counts file " + out + " could not be written: ";
    }

    private RawCounts counts(boolean running, boolean withMemory) {
        if (running && withMemory) {
            // first, so that the heap holds no copy of the counters
            memory.now();
        }
        List<CounterSnapshot> copies = recorder.finish();

        recordMissedClasses();
        recordStackOverflows();
        if (!running) {
            memory.atExit(copies);
        }
        List<CountedMetric> uncounted = new ArrayList<>();
        Optional<LiveMemory> live = withMemory ? memory.result(uncounted) : Optional.empty();
        InvocationCosts.Result invocations = invocationCosts.result(running);
        NameResolver resolver = new NameResolver(registry, new TypeSizes(vm, coverage));
        PathCountsBuilder paths =
                new PathCountsBuilder(resolver, threads, registry.metrics().size());
        List<Snapshot> snapshots = new ArrayList<>();
        for (CounterSnapshot copy : copies) {
            snapshots.add(resolver.snapshot(copy, threads));
        }
        if (recorder.pathsOfDeliveries) {
            paths.addDeliveries(copies, snapshots);
        } else {
            paths.addAll(copies);
        }
        List<PathCounts> byPath = paths.counts();

        return new RawCounts(
                fingerprint.read(),
                PostageDeliveries.deliveries,
                coverage.coverage(),
                resolver.methods,
                resolver.types,
                snapshots,
                byPath,
                deliverers(copies.get(copies.size() - 1)),
                invocations.counts(),
                metrics(uncounted),
                live,
                resolver.mixes,
                invocations.code(),
                invocations.service());
    }

    /** Evaluated after the coverage, because checking a metric may load classes. */
    private List<CountedMetric> metrics(List<CountedMetric> uncounted) {
        List<CountedMetric> metrics = new ArrayList<>();
        Class<?>[] loaded = vm.getAllLoadedClasses();
        for (RequestedMetric metric : registry.metrics()) {
            metrics.add(new CountedMetric(metric.label(), problem(metric, loaded)));
        }
        metrics.addAll(uncounted);
        return metrics;
    }

    private static String problem(RequestedMetric metric, Class<?>[] loaded) {
        try {
            return metric.problem(loaded);
        } catch (RuntimeException | LinkageError e) {
            return "The agent could not check whether it counted everything: " + e;
        }
    }

    private static List<String> deliverers(CounterSnapshot exit) {
        Set<String> names = new LinkedHashSet<>();
        for (ThreadSnapshot thread : exit.threads()) {
            if (thread.delivers) {
                names.add(thread.name);
            }
        }
        return List.copyOf(names);
    }

    private void recordStackOverflows() {
        long times = StackOverflows.thrown(vm);
        if (times > 0) {
            coverage.failed(
                    Coverage.Uncounted.STACK,
                    "it overflowed " + times
                            + " times. Instrumented code needs more stack than the original, so raise -Xss");
        }
    }

    /** Records the classes that the transformer never saw: those loaded while it was running, and some hidden ones. */
    private void recordMissedClasses() {
        long hidden = 0;
        for (Class<?> type : vm.getAllLoadedClasses()) {
            if (type.isHidden()) {
                hidden++;
            } else if (!coverage.knows(type.getName()) && vm.isModifiableClass(type) && !isAgentClass(type)) {
                coverage.failed(
                        type.getName(),
                        "the agent never saw it: it is damaged, or was loaded while another class was being"
                                + " instrumented");
            }
        }
        coverage.hiddenLoaded(hidden);
    }

    private static boolean isAgentClass(Class<?> type) {
        return type.getProtectionDomain() == ExitWriter.class.getProtectionDomain()
                || type.getName().startsWith("java.lang.Postage");
    }
}
