package dev.postage.calibration.timing;

import dev.postage.calibration.catalog.Catalog;
import dev.postage.calibration.workload.Workload;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The JMH benchmark of any workload. JMH's own score is wall time; the result that counts is {@link Meter#cpuNs()}. */
@State(Scope.Thread)
public class WorkloadBenchmark {
    /** The workload's name in the catalog. */
    @Param("arithmetic")
    public String name;

    private Workload workload;

    @Setup(Level.Trial)
    public void setUp() throws Exception {
        workload = Catalog.named(name).setUp().call();
    }

    @Benchmark
    public long message(Meter meter) throws Exception {
        return workload.handle((int) meter.messages++ & (Workload.MESSAGES - 1));
    }

    @TearDown(Level.Trial)
    public void close() throws IOException {
        workload.close();
    }

    /** Reads the benchmark thread's processor clock before and after each iteration. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Meter {
        private long messages;
        private long startNs;
        private long endNs;

        @Setup(Level.Iteration)
        public void start() {
            messages = 0;
            startNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        }

        @TearDown(Level.Iteration)
        public void stop() {
            endNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        }

        /** The processor time per message in the last iteration, in user and kernel mode. */
        public double cpuNs() {
            return (double) (endNs - startNs) / messages;
        }
    }
}
