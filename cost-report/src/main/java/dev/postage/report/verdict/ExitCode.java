package dev.postage.report.verdict;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The exit codes of the command line. */
public enum ExitCode {
    /** All limits are met. */
    WITHIN_LIMITS(0),
    /** A broker, a scenario or the agent failed. */
    FAILED(1),
    /** The command line or the configuration is invalid. */
    WRONG_USAGE(2),
    /** A limit is broken. */
    LIMIT_BREACHED(3),
    /** A limit could not be checked: the counts are not comparable or not exact, or a baseline is missing. */
    NOT_COMPARABLE(4),
    /** With {@code --ratchet}: a cost fell and none grew. */
    IMPROVED(5);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    /** The process's exit status. */
    public int code() {
        return code;
    }

    /** The code with this status, which is not negative. An unknown one is a failure. */
    public static ExitCode of(int code) {
        return code < values().length ? values()[code] : FAILED;
    }

    /**
     * The exit code of a report. A failure takes precedence, then a broken limit, then one that could not be
     * checked.
     *
     * @param results every scenario's result
     * @param ratchet whether improvements have their own exit code
     */
    public static ExitCode of(List<ScenarioResult> results, boolean ratchet) {
        List<ExitCode> codes = results.stream().map(ExitCode::of).toList();
        ExitCode code = codes.contains(FAILED) ? FAILED : mostSevere(codes);
        return code == IMPROVED && !ratchet ? WITHIN_LIMITS : code;
    }

    /** The most severe of several verdicts' exit codes. */
    public static ExitCode mostSevere(Collection<ExitCode> codes) {
        return Stream.of(LIMIT_BREACHED, NOT_COMPARABLE, FAILED, IMPROVED)
                .filter(codes::contains)
                .findFirst()
                .orElse(WITHIN_LIMITS);
    }

    private static ExitCode of(ScenarioResult result) {
        return switch (result) {
            case Failed _ -> FAILED;
            case Judged judged -> of(judged.verdict());
        };
    }

    private static ExitCode of(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Pass _ -> WITHIN_LIMITS;
            case Verdict.Improved _ -> IMPROVED;
            case Verdict.Breach _ -> LIMIT_BREACHED;
            case Verdict.NotComparable _, Verdict.NotExact _, Verdict.Undecided _, Verdict.NoBaseline _ ->
                NOT_COMPARABLE;
        };
    }
}
