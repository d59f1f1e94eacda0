package dev.postage.report.cli;

import dev.postage.report.bench.ProgressListener;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** Tells a person how far throughput runs are, and how much time is left; nothing where nobody looks. */
interface BenchProgress extends ProgressListener, AutoCloseable {

    @Override
    void close();

    static BenchProgress of(Console console) {
        return console.showsProgress() ? new Bar(console) : new Silent();
    }

    /** Says nothing. */
    final class Silent implements BenchProgress {
        @Override
        public void expects(int runs) {}

        @Override
        public void begins(String what, long messages) {}

        @Override
        public void ends() {}

        @Override
        public void close() {}
    }

    /** Draws. */
    final class Bar implements BenchProgress {
        private static final int REDRAWN_EVERY_MS = 500;
        private final ProgressBar bar;

        private Bar(Console console) {
            bar = new ProgressBarBuilder()
                    .setTaskName("runs")
                    .setStyle(ProgressBarStyle.ASCII)
                    .setUpdateIntervalMillis(REDRAWN_EVERY_MS)
                    .clearDisplayOnFinish()
                    .setConsumer(new ConsoleProgressBarConsumer(console.err(), console.width()))
                    .build();
        }

        @Override
        public void expects(int runs) {
            bar.maxHint(runs);
        }

        @Override
        public void begins(String what, long messages) {
            bar.setExtraMessage(" " + what + ", " + messages);
        }

        @Override
        public void ends() {
            bar.step();
        }

        @Override
        public void close() {
            bar.close();
        }
    }
}
