package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.ThreadCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run of {@code IoProgram} under the agent and strace at once, so that both see the same partial writes.
 *
 * @param totals what the agent counted
 * @param traced what strace saw, by case and label
 */
record IoRun(MetricTotals totals, Map<String, Map<String, Long>> traced) {
    static final String OPERATIONS = "file.operations";
    static final String ROUND_TRIPS = "socket.roundtrips";
    static final String DELAYED = "socket.writes.delayed";
    static final String OPTIONS = "socket.options";
    static final List<String> SOCKET_METRICS = List.of(
            "socket.writes", "socket.bytes.written", "socket.bytes.read", "socket.connections", ROUND_TRIPS, DELAYED);
    static final List<String> FILE_METRICS =
            List.of("file.writes", "file.bytes.written", "file.reads", "file.bytes.read", "file.syncs", OPERATIONS);

    /** @param folder for the files of this run; its name must leave room for that of a Unix domain socket */
    static IoRun of(List<String> flags, String agentOptions, Path folder) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")
                || !System.getProperty("os.arch").equals("amd64")) {
            throw TestJdk.missing("the test of I/O needs Linux on x86-64");
        }
        Path out = folder.resolve("run.counts");
        Path trace = folder.resolve("trace");
        List<String> arguments = new ArrayList<>(flags);
        if (TestJdk.tested().feature() > 21) {
            arguments.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        }
        arguments.add("-javaagent:" + ChildRun.AGENT + "=out=" + out + "," + agentOptions);
        arguments.addAll(List.of("-cp", classPath(), "dev.postage.agent.io.IoProgram", folder.toString()));
        ChildJvm.Ended ended = ChildJvm.runUnder(SystemCalls.tracer(trace), TestJdk.tested(), arguments, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return new IoRun(new MetricTotals(CountsReader.read(out)), SystemCalls.read(trace));
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.contains("test-classes") || entry.contains("netty"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** What the agent counted on the threads of a case, in the form of {@link #traced}. */
    Map<String, Long> counted(String name) {
        Map<String, Long> counted = new TreeMap<>();
        totals.snapshot(Mark.Kind.EXIT).threads().stream()
                .filter(thread -> thread.name().startsWith(name + ":"))
                .forEach(thread -> add(thread, counted));
        counted.remove(OPERATIONS);
        counted.values().removeIf(value -> value == 0);
        return counted;
    }

    private void add(ThreadCounts thread, Map<String, Long> counted) {
        Stream.concat(SOCKET_METRICS.stream(), FILE_METRICS.stream())
                .filter(label -> totals.problem(label).isEmpty())
                .forEach(label -> thread.methods()
                        .forEach(method -> counted.merge(label, totals.value(label, method.extra()), Long::sum)));
        for (ItemCount item : thread.items()) {
            String label = totals.counts().metrics().get(item.metric()).label();
            if (label.equals(OPERATIONS) || label.equals(OPTIONS)) {
                counted.merge(label + "[" + item.item() + "]", item.value(), Long::sum);
            }
        }
    }
}
