package dev.postage.report.bench.run;

import dev.postage.report.bench.ProgressListener;
import dev.postage.report.console.Console;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;

/** A progress bar for throughput runs, which is drawn only on a terminal. */
final class BenchProgress implements ProgressListener, AutoCloseable {
    private static final int UNKNOWN = -1;

    private final Optional<ProgressBar> bar;

    BenchProgress(Console console) {
        bar = console.showsProgress() ? Optional.of(console.progressBar(UNKNOWN)) : Optional.empty();
    }

    @Override
    public void expects(int runs) {
        bar.ifPresent(drawn -> drawn.maxHint(runs));
    }

    @Override
    public void begins(String what, long messages) {
        bar.ifPresent(drawn -> drawn.setExtraMessage(" " + what + ", " + messages));
    }

    @Override
    public void ends() {
        bar.ifPresent(ProgressBar::step);
    }

    @Override
    public void close() {
        bar.ifPresent(ProgressBar::close);
    }
}
