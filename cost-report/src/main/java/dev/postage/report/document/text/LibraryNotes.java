package dev.postage.report.document.text;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Observations;
import java.util.List;

/** Passes on the agent's warnings about library versions that it does not support. */
public final class LibraryNotes {
    private LibraryNotes() {}

    /** One line for each scenario with warnings, starting with its name. */
    public static List<String> notes(ReportDocument report) {
        return report.measured().stream()
                .flatMap(measured -> ofTest(report, measured).stream().map(line -> measured.name() + ": " + line))
                .toList();
    }

    /** The warnings of one scenario without its name, for the output of a test with {@code @MessageCost}. */
    public static List<String> ofTest(ReportDocument report, Measured measured) {
        return report.condition(measured, Observations.LIBRARY_WARNINGS).stream()
                .toList();
    }
}
