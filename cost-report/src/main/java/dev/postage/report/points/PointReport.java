package dev.postage.report.points;

import dev.postage.report.runs.Fingerprint;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Optional;

/**
 * What delivery points cost and what is to be said of it.
 *
 * @param counted the numbers
 * @param baseline what they are compared with, if that was asked for
 * @param checks every limit that applies, by delivery point
 * @param unfinished names of counts files that a JVM has begun and never written, because it was killed
 * @param saving whether the numbers are to be saved as a baseline, which needs all of them
 */
public record PointReport(
        CountedPoints counted,
        Optional<Compared> baseline,
        List<PointCheck> checks,
        List<String> unfinished,
        boolean saving) {

    public PointReport {
        checks = List.copyOf(checks);
        unfinished = List.copyOf(unfinished);
    }

    /** A report on numbers that are not to be saved. */
    public PointReport(
            CountedPoints counted, Optional<Compared> baseline, List<PointCheck> checks, List<String> unfinished) {
        this(counted, baseline, checks, unfinished, false);
    }

    /**
     * A baseline beside new numbers.
     *
     * @param name of the baseline
     * @param recorded what it holds
     * @param obstacles what forbids comparing
     */
    public record Compared(String name, PointBaseline recorded, List<Fingerprint.Difference> obstacles) {
        public Compared {
            obstacles = List.copyOf(obstacles);
        }

        /** Whether numbers may be held against it. */
        public boolean comparable() {
            return obstacles.isEmpty();
        }
    }

    /** The limits with this outcome. */
    public List<PointCheck> checks(LimitCheck.Outcome outcome) {
        return checks.stream().filter(check -> check.outcome() == outcome).toList();
    }

    /** Whether something is missing in the numbers, so that no limit can be said to hold. */
    public boolean inPart() {
        return !counted.failed().isEmpty() || !unfinished.isEmpty();
    }

    /** What the process tells its caller. A limit that a part of the work breaks is broken. */
    public ExitCode exitCode() {
        if (!checks(LimitCheck.Outcome.BROKEN).isEmpty()) {
            return ExitCode.LIMIT_BREACHED;
        }
        boolean judged = !checks.isEmpty() || baseline.isPresent() || saving;
        boolean nothingToGrowFrom = baseline.isPresent()
                && checks.stream().noneMatch(check -> check.before().isPresent());
        return judged && (inPart() || nothingToGrowFrom) ? ExitCode.NOT_COMPARABLE : ExitCode.WITHIN_LIMITS;
    }
}
