package dev.postage.report.measure;

import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Judged;

/** When a scenario gets the additional run that charges its cost to source lines. */
public enum LineRun {
    /** Never. */
    NEVER,
    /** After a limit is broken. */
    AFTER_FAILURE,
    /** Whatever the verdict, as for a baseline. */
    ALWAYS;

    boolean isFor(Judged judged) {
        return this == ALWAYS || (this == AFTER_FAILURE && Culprits.mayExplain(judged));
    }

    /** Whether the cold start gets such a run too. */
    boolean isForColdStartOf(Judged judged) {
        return this != NEVER && Culprits.areInColdStart(judged);
    }
}
