package dev.postage.report.cli;

import picocli.CommandLine.Option;

/** The option that asks for a second opinion by the clock. */
final class TimedOption {
    @Option(
            names = "--timed",
            description = "Also run the program uncounted with the full JIT, for about 20 s, and show the time and the"
                    + " bytes that a message really takes. This never changes a verdict.")
    private boolean timed;

    boolean isSet() {
        return timed;
    }
}
