package dev.postage.report.cli.bench;

import dev.postage.report.cli.session.Console;
import dev.postage.report.cli.session.Progress;
import dev.postage.report.compare.throughput.ThroughputProgress;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;

/** The progress of throughput runs: a bar on a terminal, and otherwise a line now and then. */
public final class BenchProgress implements ThroughputProgress {
    private static final int UNKNOWN = -1;

    private final Optional<ProgressBar> bar;
    private final Progress.Activity activity;

    public BenchProgress(Console console) {
        bar = console.showsProgress() ? Optional.of(console.progressBar(UNKNOWN)) : Optional.empty();
        activity = console.progress().begin("preparing the runs", bar.isPresent());
    }

    @Override
    public void expectRuns(int runs) {
        bar.ifPresent(drawn -> drawn.maxHint(runs));
    }

    @Override
    public void beginRun(String what, long messages) {
        activity.describe(what + " with n = " + messages);
        bar.ifPresent(drawn -> drawn.setExtraMessage(" " + what + ", " + messages));
    }

    @Override
    public void endRun() {
        bar.ifPresent(ProgressBar::step);
    }

    @Override
    public void close() {
        activity.close();
        bar.ifPresent(ProgressBar::close);
    }
}
