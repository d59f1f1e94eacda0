package dev.postage.report.document.section.scenario;

import static dev.postage.report.runs.NoiseThresholds.DOMINANT_BACKGROUND_FACTOR;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Optional;

/** Says what the rows of a service under load leave out. */
public final class ServiceNotes {
    private ServiceNotes() {}

    public static List<String> of(Result report, Measured row) {
        Optional<String> service = report.rows().metadata(row).serviceRow().map(ServiceRow::service);
        if (service.isEmpty()) {
            return List.of();
        }
        Optional<String> note = ServiceRows.isWhole(report, row) ? withoutRows(report, row) : outsideRows(report, row);
        return note.stream().map(text -> service.get() + ": " + text).toList();
    }

    private static Optional<String> withoutRows(Result report, Measured whole) {
        return report.rows()
                .metadata(whole)
                .observations()
                .consumers()
                .map(methods ->
                        "no endpoint or listener was recognised, so this is the cost of the whole service for each {n}. "
                                + advice(methods));
    }

    private static Optional<String> outsideRows(Result report, Measured row) {
        Optional<Measured> whole = ServiceRows.wholeOf(report, row)
                .filter(total -> row.name().equals(new ServiceRow(total.name(), ServiceRow.BACKGROUND).scenario()));
        if (whole.isEmpty()) {
            return Optional.empty();
        }
        Optional<List<String>> consumers =
                report.rows().metadata(row).observations().consumers();
        long all = instructions(whole.get());
        long inRows = Math.max(0, all - instructions(row));
        boolean sliver = inRows < all / DOMINANT_BACKGROUND_FACTOR;
        // a loop without a method to suggest may do no more than pass its messages on to the rows
        boolean missesWork = consumers.isPresent() && (!consumers.get().isEmpty() || inRows < all / 2);
        if (!sliver && !missesWork) {
            return Optional.empty();
        }
        long percent = 100 * inRows / Math.max(1, all);
        String finding = sliver
                ? "its rows cover " + (percent == 0 ? "less than 1" : "only " + percent)
                        + " % of its instructions. The rest is"
                : "some of your code runs for every message, but in no row. It is";
        return Optional.of(finding + " in " + ServiceRow.BACKGROUND + ", whose default limits are loose."
                + consumers.map(methods -> " " + advice(methods)).orElse(""));
    }

    private static long instructions(Measured row) {
        return row.steady().of(Metric.INSTRUCTIONS).difference();
    }

    private static String advice(List<String> names) {
        if (names.isEmpty()) {
            return "For a row with tighter limits, name a method that handles one message with --delivery.";
        }

        return String.join(" and ", names) + " ran once per message. For a row with tighter limits, add --delivery '"
                + names.getFirst() + "'.";
    }
}
