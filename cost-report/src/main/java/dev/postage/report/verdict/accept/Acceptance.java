package dev.postage.report.verdict.accept;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.verdict.Severity;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * One cause of growth between two commits, and whether a commit message accepts it. Each suite and scenario
 * that it affects has an equal copy.
 *
 * @param suggested a ceiling that covers all of its growth, and that of the causes which share its line
 * @param given the line that accepts it, or else the newest one, whose ceiling is too low
 * @param worst the test or scenario that grew most
 * @param partOf the cause whose line it shares, if both seem to belong to one change
 */
public record Acceptance(
        String cause,
        boolean accepted,
        String suggested,
        Optional<Given> given,
        Growth worst,
        Optional<String> partOf) {

    /** A ceiling from a commit message, with the commit's abbreviated hash. */
    public record Given(String commit, String ceiling) {}

    /** A test or scenario, with its cost in the metric that grew most. */
    public record Growth(String row, MetricId metric, Amount before, Amount now) {
        /** How many times as much it costs now. */
        public BigDecimal factor() {
            return Severity.factor(now, Optional.of(before));
        }
    }
}
