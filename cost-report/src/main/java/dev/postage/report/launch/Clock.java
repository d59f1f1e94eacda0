package dev.postage.report.launch;

import java.util.Locale;

/** The clock that a measured program sees. */
public enum Clock {
    /**
     * Threads that handle deliveries see time pass by what they do, all others see real time. The date is the same in every run,
     * unless the program has contact with the outside world: then it is the real one.
     */
    WORK,
    /** The machine's clock. */
    REAL;

    /** The word for it on the command line, in the configuration and in results. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return word();
    }
}
