package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Gain;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioOnPlatform;
import dev.postage.report.verdict.overall.ScenarioNotices;
import java.util.function.Function;

/** When a scenario gets the additional run that charges its cost to source lines. */
public enum LineRun {
    /** Never. */
    NEVER,
    /**
     * After a limit is broken or a notable gain, if the cost grows faster than the size of a message, if another
     * platform may have moved it, or if a notice depends on the lines.
     */
    AFTER_FAILURE,
    /** Whatever the verdict, as for a baseline. */
    ALWAYS;

    boolean isFor(Judged judged) {
        return this == ALWAYS
                || (this == AFTER_FAILURE
                        && (needsExplaining(judged)
                                || ScenarioOnPlatform.needsLines(judged)
                                || ScenarioNotices.needsLines(judged)
                                || explainsGain(judged)));
    }

    private static boolean explainsGain(Judged judged) {
        return Gain.metric(judged).isPresent()
                && !judged.comparable().orElseThrow().breakdown().lines().isEmpty();
    }

    /**
     * Adds the lines to a result. They distinguish the program's growth from a difference between platforms, so the
     * cost may be judged again.
     */
    static Judged apply(LineCosts lines, Judged judged, Function<Cost, Judged> judge) {
        return judged.build().isPresent() ? judge.apply(judged.cost().withLines(lines)) : judged.withLines(lines);
    }

    /** Whether the report will name lines. Only then are they measured at every size. */
    static boolean needsExplaining(Judged judged) {
        return Culprits.mayExplain(judged) || judged.cost().diagnosis().sizes().isSuperlinear();
    }

    /** Whether the cold start gets such a run too. */
    boolean isForColdStartOf(Judged judged) {
        return this != NEVER && coldStartNeedsExplaining(judged);
    }

    /** Whether the cold start has broken a limit, or has grown enough for a notice. */
    public static boolean coldStartNeedsExplaining(Judged judged) {
        if (judged.cost().serviceRow().filter(ServiceRow::isEndpoint).isPresent()) {
            // its cold cost is one request, which the lines of the whole startup would not explain
            return false;
        }
        return !Culprits.brokenAtStartup(judged).isEmpty()
                || !ScenarioNotices.grownAtStartup(judged).isEmpty();
    }
}
