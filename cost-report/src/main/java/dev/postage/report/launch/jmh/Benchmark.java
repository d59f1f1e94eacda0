package dev.postage.report.launch.jmh;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A JMH benchmark with the settings of its annotations and of JMH's command line.
 *
 * @param name JMH's name for it: {@code package.Class.method}, or the name of its group in place of the method's
 * @param className the binary name of its class
 * @param parameters the values of each {@code @Param}, by name
 * @param declared the values that the annotations list, even if the command line replaces them
 * @param options the options that JMH would give to its forked JVMs
 */
record Benchmark(
        String name,
        String className,
        SortedMap<String, List<String>> parameters,
        Set<String> declared,
        Batch batch,
        Threads threads,
        List<String> options) {

    /**
     * The calls that JMH treats as one.
     *
     * @param operations how many operations they stand for
     * @param singleShot whether the benchmark is declared to be called a fixed number of times, so that its state may
     *     not last for more
     */
    record Batch(int calls, int operations, boolean singleShot) {}

    /**
     * The threads that JMH would use.
     *
     * @param count negative for one per processor
     * @param group how many of them have to run at once
     */
    record Threads(int count, int group) {}

    /** As {@code package.Class#method}. */
    String method() {
        return className + "#" + name.substring(name.lastIndexOf('.') + 1);
    }

    /** The number of {@link #combinations}; a floating-point number, because it can be huge. */
    double cases() {
        return parameters.values().stream().mapToDouble(List::size).reduce(1, (one, other) -> one * other);
    }

    /** Each set of parameter values, in the order in which JMH runs them. */
    List<SortedMap<String, String>> combinations() {
        List<SortedMap<String, String>> all = List.of(new TreeMap<>());
        for (Map.Entry<String, List<String>> parameter : parameters.entrySet()) {
            all = all.stream()
                    .flatMap(earlier ->
                            parameter.getValue().stream().map(value -> with(earlier, parameter.getKey(), value)))
                    .toList();
        }
        return all;
    }

    private static SortedMap<String, String> with(SortedMap<String, String> values, String name, String value) {
        SortedMap<String, String> more = new TreeMap<>(values);
        more.put(name, value);
        return more;
    }
}
