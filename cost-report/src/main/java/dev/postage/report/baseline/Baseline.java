package dev.postage.report.baseline;

import java.util.Optional;

/** The result of looking up a scenario in a baseline file. */
public sealed interface Baseline {

    /** Name of the baseline file. */
    String name();

    /** The scenario's entry; empty if the baseline has none. */
    default Optional<Recorded> entry() {
        return switch (this) {
            case Present present -> Optional.of(present.recorded());
            case Absent _ -> Optional.empty();
        };
    }

    /**
     * The file has an entry for the scenario.
     *
     * @param name of the baseline file
     * @param recorded the entry
     */
    record Present(String name, Recorded recorded) implements Baseline {}

    /**
     * There is no entry for the scenario.
     *
     * @param name of the baseline file
     * @param missing whether the file is missing or only the scenario in it
     */
    record Absent(String name, Missing missing) implements Baseline {}

    /** What is missing. */
    enum Missing {
        /** There is no such file. */
        FILE,
        /** The file exists, but lacks the scenario. */
        SCENARIO
    }
}
