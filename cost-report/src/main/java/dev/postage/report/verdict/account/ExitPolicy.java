package dev.postage.report.verdict.account;

import dev.postage.report.verdict.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Settles the exit code of a report whose rows have been judged.
 *
 * @param allChanges whether the user requires every changed method to be checked
 * @param lacksModules whether the tests of a module are missing, so that the others must check the whole change
 * @param missingTests those of the modules that were compared
 * @param otherLibraries whether the two sides differ in a library
 */
public record ExitPolicy(
        boolean allChanges, boolean lacksModules, List<MissingTests> missingTests, boolean otherLibraries) {
    /** Whether a changed method that was not checked keeps the report from passing. */
    public boolean requiresAllChanges() {
        return allChanges || lacksModules || missingTestsMatter();
    }

    private boolean missingTestsMatter() {
        return missingTests.stream().anyMatch(tests -> tests.mayHaveRunChange() || otherLibraries);
    }

    /** The exit code that replaces a pass if too little was checked; empty if the outcome stands. */
    public Optional<ExitCode> overrule(ExitCode outcome, boolean checkedNothing, boolean missedChanges) {
        boolean gaps = checkedNothing
                || (requiresAllChanges() && missedChanges)
                || (lacksModules && otherLibraries)
                || missingTestsMatter();
        return gaps && outcome == ExitCode.WITHIN_LIMITS ? Optional.of(ExitCode.NOT_COMPARABLE) : Optional.empty();
    }

    /** The exit code of a suite or scenario after some of its broken limits have been accepted. */
    public static ExitCode afterWaivers(ExitCode before, boolean stillBroken, boolean incomplete) {
        ExitCode otherwise = incomplete ? ExitCode.NOT_COMPARABLE : ExitCode.WITHIN_LIMITS;
        return stillBroken ? before : otherwise;
    }

    /** The exit code of a changed method, given whether its doubling fails. */
    public static ExitCode ofMethod(boolean fails) {
        return fails ? ExitCode.LIMIT_BREACHED : ExitCode.WITHIN_LIMITS;
    }

    /** Combines the exit codes of several reports and of the scenarios and suites that are their parts. */
    public static ExitCode merged(Stream<ExitCode> reports, Stream<ExitCode> parts, boolean failed) {
        // No part shows that its report was made with --ratchet, or that it checked nothing.
        Stream<ExitCode> own = reports.filter(code -> code == ExitCode.IMPROVED || code == ExitCode.NOT_COMPARABLE);
        return failed
                ? ExitCode.FAILED
                : ExitCode.mostSevere(Stream.concat(own, parts).toList());
    }
}
