package dev.postage.report.document.text;

import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Unit;
import java.util.ArrayList;
import java.util.List;

/** Notes on the unit of instruction counts, which excludes intrinsics if the JIT compiler was on. */
public final class UnitNotes {
    private UnitNotes() {}

    /** The suffix for the title of the cost table; empty if nothing was measured. */
    public static String title(Result report) {
        List<Unit> units =
                report.measured().stream().map(UnitNotes::of).distinct().toList();
        if (units.isEmpty()) {
            return "";
        }
        return units.size() == 1 ? " (unit: " + units.getFirst().label() + ")" : " (units differ)";
    }

    /** All notes on what the unit leaves out, one line each. */
    public static List<String> notes(Result report) {
        List<String> notes = new ArrayList<>();
        List<String> outside = report.measured().stream()
                .filter(measured -> of(measured) == Unit.OUTSIDE_INTRINSICS)
                .map(Measured::name)
                .toList();
        if (!outside.isEmpty() && outside.size() < report.measured().size()) {
            notes.add("Counted in " + Unit.OUTSIDE_INTRINSICS.label()
                    + ", and therefore not compared with the other scenarios: " + String.join(", ", outside) + ".");
        }
        for (Measured measured : report.measured()) {
            List<String> calls = measured.causes().uncountedCalls();
            if (!calls.isEmpty()) {
                notes.add(measured.name() + " has calls to " + String.join(", ", calls)
                        + ". The JVM always runs these as machine code, so their instructions are not counted.");
            }
        }
        return notes;
    }

    /** Says what the unit in the table's title leaves out; empty unless that is the intrinsics. */
    public static List<String> explanation(Result report) {
        return report.measured().stream().noneMatch(measured -> of(measured) == Unit.OUTSIDE_INTRINSICS)
                ? List.of()
                : List.of(Unit.OUTSIDE_INTRINSICS.label()
                        + ": methods that the JIT may replace with intrinsics are not counted, nor is anything that"
                        + " they call, but the objects that they return are. Without the program's own JIT flags,"
                        + " nearly all of them are counted.");
    }

    private static Unit of(Measured measured) {
        return measured.costs().unit();
    }
}
