package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ProbeJar;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Listener;
import dev.postage.timing.UsageProbe;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs a scenario with {@link UsageProbe} and no other flag of Postage's. Not thread-safe. */
final class ProbedJvm implements Stopwatch {
    /** Runs are sized to take a few seconds, so a program that takes this much longer cannot handle that many messages. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(20);

    private final ScenarioPlan plan;
    private final Listener listener;
    private final Path totals;
    private final List<String> options;
    private PlainRunner runner;
    private boolean hasRun;

    /** @throws LaunchException if the probe's jar cannot be written */
    ProbedJvm(PlainRunner runner, ScenarioPlan plan, Listener listener) throws LaunchException {
        this.runner = runner;
        this.plan = plan;
        this.listener = listener;
        this.totals = runner.folder().resolve("usage");
        this.options = ProbeJar.options(runner.folder(), List.of(UsageProbe.class.getName()), totals.toString());
    }

    @Override
    public Usage run(long messages) throws LaunchException, InterruptedException {
        listener.runBegins("timing " + plan.name(), messages);
        runner.run(plan, messages, options);
        Usage usage = takeTotals(messages);
        if (!hasRun) {
            hasRun = true;
            runner = runner.within(EXTRA_TIME.plusSeconds(
                    3 * Duration.ofNanos(usage.elapsedNs()).toSeconds()));
        }
        listener.runEnds(plan.name(), messages);
        return usage;
    }

    private Usage takeTotals(long messages) throws LaunchException {
        try {
            Usage usage;
            try (DataInputStream in = new DataInputStream(Files.newInputStream(totals))) {
                usage = Usage.read(messages, in);
            }
            Files.delete(totals);
            return usage;
        } catch (IOException _) {
            throw new LaunchException("the JVM ended without reporting its time, as it does after Runtime.halt");
        }
    }
}
