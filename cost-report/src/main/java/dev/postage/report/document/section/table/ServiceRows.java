package dev.postage.report.document.section.table;

import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.ServiceRow;
import java.util.Optional;

/** Relates the results of a service that was measured under load. */
public final class ServiceRows {
    private ServiceRows() {}

    public static boolean isWhole(Result report, Measured row) {
        return service(report, row).equals(Optional.of(row.name()));
    }

    /** Whether a row is a whole service that also has rows for its parts. */
    public static boolean sumsUpRows(Result report, Measured row) {
        return isWhole(report, row)
                && report.measured().stream()
                        .anyMatch(part -> wholeOf(report, part)
                                .filter(whole -> whole.name().equals(row.name()))
                                .isPresent());
    }

    /** Whether a row is a service's background, or the whole service. */
    public static boolean hasBackground(Result report, Measured row) {
        return service(report, row)
                .filter(service ->
                        row.name().equals(service) || row.name().equals(service + " " + ServiceRow.BACKGROUND))
                .isPresent();
    }

    /** The result of the whole service, if this one is a part of it. */
    public static Optional<Measured> wholeOf(Result report, Measured row) {
        return service(report, row)
                .filter(service -> !service.equals(row.name()))
                .flatMap(report::measured);
    }

    private static Optional<String> service(Result report, Measured row) {
        return report.rows().metadata(row).serviceRow().map(ServiceRow::service);
    }
}
