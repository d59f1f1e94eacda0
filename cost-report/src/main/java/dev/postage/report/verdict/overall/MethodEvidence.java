package dev.postage.report.verdict.overall;

import dev.postage.report.runs.MethodKey;
import java.util.Set;

/**
 * What the parts of a report know about the changed methods. Cost tests and most benchmarks give no costs of methods,
 * so those that they list or blame count as checked too.
 *
 * @param compared the methods with a cost on both sides, in most of their work
 * @param partial the methods that did most of their work, in some module or at the base, where it could not be compared
 * @param inScenarios the methods that a checked scenario lists
 * @param blamed the {@linkplain MethodKey#qualifiedName names} of the methods that were measured as a cause
 */
public record MethodEvidence(
        Set<MethodKey> compared, Set<MethodKey> partial, Set<MethodKey> inScenarios, Set<String> blamed) {
    /** Whether a method is checked, given whether the checked rows of any suite did most of its work there. */
    public boolean checks(MethodKey method, boolean inSuite) {
        return (inSuite && !partial.contains(method))
                || compared.contains(method)
                || inScenarios.contains(method)
                || blamed.contains(method.qualifiedName());
    }
}
