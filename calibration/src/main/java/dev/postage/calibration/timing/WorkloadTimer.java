package dev.postage.calibration.timing;

import dev.postage.calibration.data.Timing;
import dev.postage.calibration.workload.Definition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Times each workload in a JVM of its own, with the default JIT compilers.
 *
 * @param java the {@code java} executable
 * @param jdk its feature release
 * @param length multiplies the length of each run; 1 is the standard
 */
public record WorkloadTimer(Path java, int jdk, double length) {
    private static final int ITERATION_MS = 100;
    private static final double LOW_QUANTILE = 0.1;
    private static final int FIRST_JDK_THAT_WARNS_OF_UNSAFE = 24;

    /**
     * Runs the workload, which takes some seconds.
     *
     * @throws RunnerException if the workload fails, or if another JMH is running
     */
    public Timing time(Definition workload) throws RunnerException {
        double[] iterationsNs = new Runner(options(workload))
                .runSingle().getAggregatedResult().getIterationResults().stream()
                        .mapToDouble(iteration ->
                                iteration.getSecondaryResults().get("cpuNs").getScore())
                        .toArray();
        return summarize(workload.name(), jdk, iterationsNs);
    }

    /** Drops the first half as the warm-up. Noise and late compilation only add time, so a low quantile is the best estimate. */
    static Timing summarize(String workload, int jdk, double[] iterationsNs) {
        double[] later = Arrays.copyOfRange(iterationsNs, iterationsNs.length / 2, iterationsNs.length);
        Arrays.sort(later);
        return new Timing(workload, jdk, later[(int) (later.length * LOW_QUANTILE)], later[later.length / 2]);
    }

    private Options options(Definition workload) {
        return new OptionsBuilder()
                .include(WorkloadBenchmark.class.getName())
                .param("name", workload.name())
                .jvm(java.toString())
                .jvmArgs(jvmOptions())
                .forks(1)
                .warmupIterations(0)
                .measurementIterations(
                        Math.max(2, (int) (length * workload.warmUp().runMs() / ITERATION_MS)))
                .measurementTime(TimeValue.milliseconds(ITERATION_MS))
                .syncIterations(false)
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build();
    }

    private String[] jvmOptions() {
        // Touching the heap beforehand keeps page faults out of the iterations.
        List<String> options =
                new ArrayList<>(List.of("-XX:+UseSerialGC", "-Xms128m", "-Xmx128m", "-Xmn64m", "-XX:+AlwaysPreTouch"));
        if (jdk >= FIRST_JDK_THAT_WARNS_OF_UNSAFE) {
            options.add("--sun-misc-unsafe-memory-access=allow");
        }
        return options.toArray(String[]::new);
    }
}
