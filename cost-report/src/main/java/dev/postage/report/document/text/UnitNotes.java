package dev.postage.report.document.text;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Unit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notes on the unit of instruction counts, which excludes intrinsics if the JIT compiler was on. */
public final class UnitNotes {
    private UnitNotes() {}

    /** The suffix for the title of the cost table; empty if nothing was measured. */
    public static String title(ReportDocument report) {
        List<Unit> units =
                report.measured().stream().map(UnitNotes::of).distinct().toList();
        if (units.isEmpty()) {
            return "";
        }
        return units.size() == 1 ? " (unit: " + units.get(0).label() + ")" : " (units differ)";
    }

    /** All notes on what the unit leaves out, one line each. */
    public static List<String> notes(ReportDocument report) {
        return Stream.concat(outsideIntrinsics(report).stream(), uncountedCalls(report).stream())
                .toList();
    }

    /** A line for each scenario that calls JDK methods whose bytecode never runs. */
    private static List<String> uncountedCalls(ReportDocument report) {
        return report.measured().stream()
                .filter(measured -> !measured.causes().uncountedCalls().isEmpty())
                .map(measured -> measured.name() + " has calls to "
                        + String.join(", ", measured.causes().uncountedCalls())
                        + ". The JVM always runs these as machine code, so their instructions are not counted.")
                .toList();
    }

    private static List<String> outsideIntrinsics(ReportDocument report) {
        List<Measured> outside = report.measured().stream()
                .filter(measured -> of(measured) == Unit.OUTSIDE_INTRINSICS)
                .toList();
        return outside.isEmpty() || outside.size() == report.measured().size()
                ? List.of()
                : List.of("Counted in " + Unit.OUTSIDE_INTRINSICS.label()
                        + ", and therefore not compared with the other scenarios: " + names(outside) + ".");
    }

    /** Says what the unit in the table's title leaves out; empty unless that is the intrinsics. */
    public static List<String> explanation(ReportDocument report) {
        return report.measured().stream().noneMatch(measured -> of(measured) == Unit.OUTSIDE_INTRINSICS)
                ? List.of()
                : List.of(Unit.OUTSIDE_INTRINSICS.label()
                        + ": methods that the JIT may replace with intrinsics are not counted, nor is anything that"
                        + " they call, but the objects that they return are. Without the program's own JIT flags,"
                        + " nearly all of them are counted.");
    }

    private static String names(List<Measured> measured) {
        return measured.stream().map(Measured::name).collect(Collectors.joining(", "));
    }

    private static Unit of(Measured measured) {
        return measured.costs().unit();
    }
}
