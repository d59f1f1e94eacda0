package dev.postage.report.cli.options;

import picocli.CommandLine.Option;

/** The option that asks for a second opinion by the clock. */
public final class TimedOption {
    @Option(
            names = "--timed",
            description = "Also run the program for about 20 s with the full JIT and without instrumentation, and"
                    + " report the actual time and allocation per message. This never changes a verdict.")
    private boolean timed;

    public boolean isSet() {
        return timed;
    }
}
