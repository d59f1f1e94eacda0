package dev.postage.report.compare.costtests;

import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Failed;
import java.util.List;
import java.util.Optional;

/**
 * Checks a module's results against what the build reported, so that a test without a result is either failed or
 * skipped for a reason. Only the build can tell: a disabled test leaves no file, nor does one whose class cannot be set
 * up, and older versions of postage-junit take an aborted test for a failed one.
 *
 * @param results what the module's tests wrote, one scenario each
 * @param outcomes what the build reported for the module
 * @param breakdown why the build did not run to its end, if it did not
 */
record MissingResultCheck(List<Result> results, List<Outcome> outcomes, Optional<String> breakdown) {

    /** Why a test failed, unless its results say so already. */
    Optional<Failed> failure(CostTest test) {
        return reason(test).map(reason -> new Failed(test.name(), reason));
    }

    private Optional<String> reason(CostTest test) {
        List<Result> own = results(test);
        List<Outcome> failures = invocations(test, Status.FAILED);
        // a broken limit fails the test too
        if (failures.size()
                > own.stream().filter(MissingResultCheck::failsTheTest).count()) {
            return Optional.of(fails(failures.stream()
                    .filter(failure -> !failure.message().contains(test.name()))
                    .findFirst()
                    .orElse(failures.getFirst())));
        }
        if (!own.isEmpty()) {
            return Optional.empty();
        }
        Optional<Outcome> container = containers(test, Status.FAILED).stream().findFirst();
        if (container.isPresent()) {
            return container.map(MissingResultCheck::fails);
        }
        if (!invocations(test, Status.PASSED).isEmpty()
                || !invocations(test, Status.RETRIED).isEmpty()) {
            return Optional.of("it passed, but left no result. Check that the build neither sets postage.cost itself"
                    + " nor changes the working directory of tests");
        }
        return breakdown.filter(_ -> skipped(test).isEmpty()).map(why -> "it did not run: " + why);
    }

    /** Says that a test was skipped; empty if it has a result or has failed. */
    Optional<String> note(CostTest test) {
        if (!results(test).isEmpty() || reason(test).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(test.name() + " was not measured: "
                + (skipped(test).isPresent() ? "it is disabled or was aborted." : "the build does not run it."));
    }

    private Optional<Outcome> skipped(CostTest test) {
        return invocations(test, Status.SKIPPED).stream()
                .findFirst()
                .or(() -> containers(test, Status.SKIPPED).stream().findFirst());
    }

    private List<Result> results(CostTest test) {
        return results.stream()
                .filter(result -> result.scenarios().stream().anyMatch(entry -> test.measures(entry.name())))
                .toList();
    }

    private List<Outcome> invocations(CostTest test, Status status) {
        return outcomes.stream()
                .filter(outcome -> outcome.status() == status && test.ran(outcome))
                .distinct()
                .toList();
    }

    private List<Outcome> containers(CostTest test, Status status) {
        return outcomes.stream()
                .filter(outcome -> outcome.status() == status && test.isContainedIn(outcome))
                .toList();
    }

    private static boolean failsTheTest(Result result) {
        return result.outcome() != ExitCode.WITHIN_LIMITS && result.outcome() != ExitCode.IMPROVED;
    }

    private static String fails(Outcome outcome) {
        return "the test fails: " + outcome.description();
    }
}
