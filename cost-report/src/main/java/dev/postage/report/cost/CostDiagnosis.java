package dev.postage.report.cost;

import dev.postage.report.runs.SteadyMessages;
import java.util.List;
import java.util.Optional;

/**
 * What further runs and the class files have shown about a {@link Cost}.
 *
 * @param uncountedCalls JDK methods that the counted code calls, but whose bytecode the JVM never runs
 * @param lines the steady cost by source line, if that was measured
 * @param sizes the steady cost at each size, if the scenario has sizes; all other numbers are then those of the largest
 * @param peak the peak memory, if it was asked for
 * @param messages the steady messages one by one, if the agent could tell them apart
 * @param compilation present if a verdict, a baseline or the user needs to know about the compiled code
 */
public record CostDiagnosis(
        List<String> uncountedCalls,
        LineCosts lines,
        SizeCosts sizes,
        Optional<Peak> peak,
        Optional<SteadyMessages> messages,
        Optional<Compilation> compilation) {
    /** Nothing further is known. */
    public static final CostDiagnosis NONE = new CostDiagnosis(
            List.of(), LineCosts.NONE, SizeCosts.NONE, Optional.empty(), Optional.empty(), Optional.empty());

    public CostDiagnosis {
        uncountedCalls = List.copyOf(uncountedCalls);
    }
}
