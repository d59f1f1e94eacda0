package dev.postage.report.measure;

import dev.postage.report.verdict.Report;

/** A measurement was interrupted after some of its scenarios had finished. */
public final class StoppedException extends InterruptedException {
    private static final long serialVersionUID = 1L;

    private final transient Report report;

    StoppedException(Report report) {
        super("some scenarios have not been measured");
        this.report = report;
    }

    /** The results so far. Scenarios that were not measured appear as failed, with that as the reason. */
    public Report report() {
        return report;
    }
}
