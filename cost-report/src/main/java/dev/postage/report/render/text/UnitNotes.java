package dev.postage.report.render.text;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Unit;
import java.util.ArrayList;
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
        return units.size() == 1 ? ", unit: " + units.get(0).label() : ", units differ";
    }

    /** All notes on what the unit leaves out, one line each. */
    public static List<String> notes(ReportDocument report) {
        return Stream.concat(outsideIntrinsics(report).stream(), uncountedCalls(report).stream())
                .toList();
    }

    /** A line for each scenario that calls JDK methods whose bytecode never runs. */
    public static List<String> uncountedCalls(ReportDocument report) {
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
        if (outside.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        if (outside.size() < report.measured().size()) {
            lines.add("In " + Unit.OUTSIDE_INTRINSICS.label() + ": " + names(outside)
                    + "; in another unit than the others and not compared with them.");
        }
        lines.add(Unit.OUTSIDE_INTRINSICS.label()
                + ": methods in whose place a compiler may put machine code are not counted, nor what they call, but what they"
                + " hand out is; without JIT flags of the program's own nearly all are.");
        return lines;
    }

    private static String names(List<Measured> measured) {
        return measured.stream().map(Measured::name).collect(Collectors.joining(", "));
    }

    private static Unit of(Measured measured) {
        return measured.costs().unit();
    }
}
