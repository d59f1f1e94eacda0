package dev.postage.report.document.text;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Observations;
import java.util.ArrayList;
import java.util.List;

/** Names the tasks that the counted methods handed to other threads, and that never ran. */
public final class HandoverNotes {
    private HandoverNotes() {}

    /** One line for each scenario that has such tasks, starting with its name. */
    public static List<String> notes(ReportDocument report) {
        List<String> lines = new ArrayList<>();
        for (Measured measured : report.measured()) {
            report.condition(measured, Observations.PENDING_TASKS)
                    .ifPresent(tasks -> lines.add(measured.name() + ": " + tasks
                            + " of the tasks that the largest run handed over never ran, so they are not counted."
                            + " Unless they were cancelled, wait for them before the program ends."));
        }
        return lines;
    }
}
