package dev.postage.report.cli.bench;

import dev.postage.report.cli.session.Console;
import dev.postage.report.cli.session.Progress;
import dev.postage.report.cli.session.RunCounter;
import dev.postage.report.compare.throughput.ThroughputProgress;

/** Shows the progress of throughput runs. Not thread-safe. */
public final class BenchProgress implements ThroughputProgress {
    private final RunCounter counter;
    private final Progress.Activity activity;
    private int finished;

    public BenchProgress(Console console) {
        counter = console.progress().runs();
        activity = console.progress().begin("preparing the runs");
    }

    @Override
    public void expectRuns(int runs) {
        counter.expect(runs - finished);
    }

    @Override
    public void beginRun(String what, long messages) {
        activity.describe(counter.next() + " (" + what + " with n = " + messages + ")");
    }

    @Override
    public void endRun() {
        finished++;
    }

    @Override
    public void close() {
        activity.close();
    }
}
