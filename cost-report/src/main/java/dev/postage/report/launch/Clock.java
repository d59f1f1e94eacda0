package dev.postage.report.launch;

import java.util.Locale;

/** The clock that a measured program sees. */
public enum Clock {
    /**
     * On threads that handle deliveries, time advances with the work they do; other threads see real time. The date is
     * the same in every run, unless the program has contact with the outside world.
     */
    WORK,
    /** The machine's clock. */
    REAL;

    /** Its name on the command line, in the configuration and in results. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return word();
    }
}
