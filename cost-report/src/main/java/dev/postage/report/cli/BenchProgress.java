package dev.postage.report.cli;

import dev.postage.report.bench.ProgressListener;
import dev.postage.report.console.Console;
import me.tongfei.progressbar.ProgressBar;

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
        private final ProgressBar bar;

        private Bar(Console console) {
            bar = console.progressBar(-1);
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
