package dev.postage.report.launch;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a scenario as its users do: no agent of ours, the JIT as it is, and no flags but those of the program and those a
 * caller adds. One thread.
 */
public final class PlainRunner {
    private static final PrintStream NOWHERE =
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);

    private final PlainJvm jvm;
    private final Optional<Messaging> messaging;
    private final Duration limit;
    private final Cleanup cleanup;

    PlainRunner(PlainJvm jvm, Optional<Messaging> messaging, Duration limit, Cleanup cleanup) {
        this.jvm = jvm;
        this.messaging = messaging;
        this.limit = limit;
        this.cleanup = cleanup;
    }

    /** A folder that is removed with all it holds when the command ends. */
    public Path folder() {
        return jvm.temporary();
    }

    /** The Java that runs it. */
    public JavaHome java() {
        return jvm.java();
    }

    /**
     * Runs one scenario once.
     *
     * @param deliveries how many it is to handle, at least 1
     * @param options for the JVM, before those of the program, which win
     * @throws LaunchException when queue or program fail, or when it does not end in time
     */
    public void run(ScenarioPlan plan, long deliveries, List<String> options)
            throws LaunchException, InterruptedException {
        Map<String, String> values = new HashMap<>(Map.of(ScenarioPlan.DELIVERIES, Long.toString(deliveries)));
        if (messaging.isPresent()) {
            values.put(ScenarioPlan.BROKER, messaging.get().uri());
        }
        if (messaging.isEmpty() || !plan.needsQueue()) {
            run(plan, deliveries, options, values);
            return;
        }
        try (Cleanup.Held<String> queue = messaging.get().fill(deliveries)) {
            values.put(ScenarioPlan.QUEUE, queue.value());
            run(plan, deliveries, options, values);
            messaging.get().delete(queue);
        }
    }

    private void run(ScenarioPlan plan, long deliveries, List<String> options, Map<String, String> values)
            throws LaunchException, InterruptedException {
        Program program = with(options, plan.program().filled(values));
        try (ChildProcess child = ChildProcess.start(jvm.command(program), NOWHERE, cleanup)) {
            new ScenarioLauncher(messaging, limit).require(plan, deliveries, child);
        }
    }

    /**
     * Runs a JVM that only says its version, to see whether it starts with some options.
     *
     * @throws LaunchException when it cannot be started at all
     */
    public Attempt attempt(List<String> options) throws LaunchException, InterruptedException {
        Program version = with(options, new Program(List.of("-version"), jvm.temporary()));
        try (ChildProcess child = ChildProcess.start(jvm.command(version), NOWHERE, cleanup)) {
            ChildProcess.Ending ending = child.await(limit);
            boolean started = ending instanceof ChildProcess.Ending.Exited exited && exited.code() == 0;
            return new Attempt(started, child.lastLines());
        }
    }

    /**
     * What became of a JVM that was only to start.
     *
     * @param started whether it ended well
     * @param lines the end of what it printed
     */
    public record Attempt(boolean started, List<String> lines) {
        public Attempt {
            lines = List.copyOf(lines);
        }
    }

    private static Program with(List<String> options, Program program) {
        List<String> words = new ArrayList<>(options);
        words.addAll(program.words());
        return new Program(words, program.directory(), program.inputs());
    }
}
