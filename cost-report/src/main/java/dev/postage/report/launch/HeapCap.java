package dev.postage.report.launch;

import com.sun.management.OperatingSystemMXBean;
import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies the heap limit in Postage's own {@code JAVA_TOOL_OPTIONS}, {@code JDK_JAVA_OPTIONS} or {@code _JAVA_OPTIONS}
 * to the JVMs that it starts, which do not inherit those variables. A cap only lowers a heap, and gives way to the
 * program's own options. It belongs to the machine, so a baseline need not match it.
 */
public final class HeapCap {
    private static final long MEGABYTE = 1L << 20;
    private static final long MEASURED_MB = 1024;
    private static final long SERVICE_MB = 2048;

    /** A cap that suits a small program could be too low for a broker, or for instrumenting the JDK. */
    private static final long SMALLEST_PLAIN_MB = 256;

    /** The share of the memory that a JVM takes by default. */
    private static final double DEFAULT_PERCENT = 25;

    /** The JVM's default, with which a program that fits the cap has as much room for old objects as usual. */
    private static final int YOUNG_DIVISOR = 3;

    private HeapCap() {}

    /** The options that override the heap flags of a measured JVM; empty if its usual heap is within the cap. */
    public static List<String> ofMeasured(ScenarioPlan plan, Program program, Map<String, String> environment) {
        return megabytes(program, environment)
                .filter(cap -> cap < (plan.isService() ? SERVICE_MB : MEASURED_MB))
                .map(cap -> List.of(
                        "-Xms" + Math.min(cap, MEASURED_MB) + "m",
                        "-Xmn" + cap / YOUNG_DIVISOR + "m",
                        "-Xmx" + cap + "m"))
                .orElse(List.of());
    }

    /** The options that cap the heap of a JVM without Postage's flags. */
    static List<String> ofPlain(Program program, Map<String, String> environment) {
        return megabytes(program, environment)
                .map(cap -> Math.max(cap, SMALLEST_PLAIN_MB))
                .filter(cap -> cap < share(memoryBytes(), DEFAULT_PERCENT))
                .map(cap -> List.of("-Xmx" + cap + "m"))
                .orElse(List.of());
    }

    /** Advice to append to the error of a JVM that ran out of a heap below the usual size; otherwise empty. */
    static Optional<String> hint(List<String> command, List<String> output) {
        return maximum(command)
                .filter(heap ->
                        heap < MEASURED_MB && output.stream().anyMatch(line -> line.contains("Java heap space")))
                .map(heap ->
                        ". Its heap was limited to " + heap + " MB, part of which the agent needs. Give the program"
                                + " a larger -Xmx, which also overrides a cap in JAVA_TOOL_OPTIONS");
    }

    private static Optional<Long> megabytes(Program program, Map<String, String> environment) {
        return maximum(IndirectOptions.expanded(IndirectOptions.inVariables(environment), Path.of("")))
                .filter(cap -> allows(ownOptions(program, environment), cap));
    }

    private static List<String> ownOptions(Program program, Map<String, String> environment) {
        List<String> options = new ArrayList<>();
        try {
            options.addAll(IndirectOptions.inVariables(program.inputs().environment(environment)));
        } catch (LaunchException _) {
            // building the program's command reports it
            return List.of();
        }
        options.addAll(new JavaArguments(program.words()).options());
        return IndirectOptions.expanded(options, program.directory());
    }

    private static boolean allows(List<String> own, long capMb) {
        return maximum(own).isEmpty()
                && bytes("-Xms|-XX:(?:Initial|Min)HeapSize=", own).orElse(0.0) <= (double) capMb * MEGABYTE
                && bytes("-Xmn|-XX:NewSize=", own).orElse(0.0) < (double) capMb * MEGABYTE;
    }

    /** The largest heap that these options allow, in megabytes. As in the JVM, a size wins over a percentage. */
    static Optional<Long> maximum(List<String> options) {
        Optional<Double> memory = bytes("-XX:MaxRAM=", options);
        Optional<Double> percent = number("-XX:MaxRAMPercentage=", options)
                .or(() -> number("-XX:MaxRAMFraction=", options).map(fraction -> 100 / fraction))
                .or(() -> memory.map(_ -> DEFAULT_PERCENT));
        return bytes("-Xmx|-XX:MaxHeapSize=", options)
                .map(size -> share(size, 100))
                .or(() -> percent.map(given -> share(memory.orElseGet(HeapCap::memoryBytes), given)));
    }

    private static long share(double bytes, double percent) {
        return (long) (bytes * percent / 100 / MEGABYTE);
    }

    /** The machine's memory, or the container's limit in a container. */
    private static double memoryBytes() {
        return (double)
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    private static Optional<Double> bytes(String names, List<String> options) {
        return last("(?:" + names + ")(\\d+)([kKmMgGtT]?)", options)
                .map(size -> Math.scalb(
                        Double.parseDouble(size.group(1)),
                        10 * " kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT))));
    }

    private static Optional<Double> number(String name, List<String> options) {
        return last(name + "(\\d+\\.?\\d*)", options).map(number -> Double.parseDouble(number.group(1)));
    }

    private static Optional<Matcher> last(String option, List<String> options) {
        return options.stream()
                .map(Pattern.compile(option)::matcher)
                .filter(Matcher::matches)
                .reduce((_, later) -> later);
    }
}
