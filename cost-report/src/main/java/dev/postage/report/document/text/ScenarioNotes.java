package dev.postage.report.document.text;

import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the notes on single scenarios for a whole report. */
public final class ScenarioNotes {
    private ScenarioNotes() {}

    /** The note on each scenario that has one, after its name and a colon. */
    public static List<String> named(Result report, Function<Measured, Optional<String>> note) {
        List<String> notes = new ArrayList<>();
        for (Measured measured : report.measured()) {
            note.apply(measured).ifPresent(text -> notes.add(measured.name() + ": " + text));
        }
        return notes;
    }

    /**
     * The names of the scenarios by each value that they have, so that one note can cover them. Both are in the order
     * of the report.
     */
    public static Map<String, List<String>> namesByValue(Result report, Function<Measured, Stream<String>> values) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (Measured measured : report.measured()) {
            for (String value : values.apply(measured).toList()) {
                names.computeIfAbsent(value, _ -> new ArrayList<>()).add(measured.name());
            }
        }
        return names;
    }

    /** Like {@link #named}, but without the name if the report has only one scenario. */
    static List<String> namedIfSeveral(Result report, Function<Measured, Optional<String>> note) {
        return report.scenarios().size() == 1
                ? report.measured().stream().map(note).flatMap(Optional::stream).toList()
                : named(report, note);
    }
}
