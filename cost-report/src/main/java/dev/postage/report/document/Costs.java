package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadTotals;
import dev.postage.report.runs.Unit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What messages cost, and the runs that say so.
 *
 * @param unit what an instruction count counts
 * @param messages that the steady differences cover, at least 1
 * @param runs ascending in deliveries, two or more; of a proof the last one is the further run
 * @param steady per message
 * @param cold the whole first run
 * @param owners who pays the steady difference, by name, over all messages
 * @param coldOwners who pays the first run; empty in reports written before it was split
 * @param handedOver work that is missing from the cost because it ran on other threads; empty if there was none
 */
public record Costs(
        Unit unit,
        @AtLeast(1) long messages,
        List<RunTotals> runs,
        Amounts steady,
        Counts cold,
        Map<String, Counts> owners,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Counts> coldOwners,
        @JsonInclude(Include.NON_ABSENT) Optional<HandedOver> handedOver) {
    public Costs {
        if (runs.size() < 2) {
            throw new IllegalArgumentException(runs.size() + " runs found, expected two or more");
        }
    }

    /** Costs of messages that handed nothing over. */
    public Costs(
            Unit unit,
            long messages,
            List<RunTotals> runs,
            Amounts steady,
            Counts cold,
            Map<String, Counts> owners,
            Map<String, Counts> coldOwners) {
        this(unit, messages, runs, steady, cold, owners, coldOwners, Optional.empty());
    }

    /**
     * What the counted methods handed to other threads without following it, over all the messages of the steady cost.
     *
     * @param tasks tasks given to executors, pools and timers, and threads started
     * @param coroutineDispatches coroutines dispatched to other threads; only the dispatcher's work there is missing
     */
    public record HandedOver(long tasks, long coroutineDispatches) {
        static Optional<HandedOver> of(RunSet runs) {
            return Optional.of(new HandedOver(runs.unfollowedTasks(), runs.unfollowedDispatches()))
                    .filter(work -> work.tasks > 0 || work.coroutineDispatches > 0);
        }
    }

    /**
     * One run in a JVM of its own, over the chosen threads.
     *
     * @param asked deliveries the program was asked for
     * @param seen deliveries the agent saw; empty without a delivery point
     * @param deliveries that the numbers are for
     * @param counts of the whole run
     * @param window from the begin of the first delivery to the end of the last; empty without a delivery point
     * @param allocatedBytes by the VM's own account; empty where it keeps none
     * @param madeByVmBytes bytes that no bytecode asked for; empty where the VM keeps no account
     * @param threads every thread by name, chosen or not
     */
    public record RunTotals(
            long asked,
            OptionalLong seen,
            long deliveries,
            @JsonUnwrapped Counts counts,
            Optional<Window> window,
            OptionalLong allocatedBytes,
            OptionalLong madeByVmBytes,
            Map<String, ThreadTotals> threads) {}

    /**
     * The part of a run that handles messages.
     *
     * @param counts of this part
     * @param allocatedBytes as of the run
     * @param madeByVmBytes as of the run
     */
    public record Window(@JsonUnwrapped Counts counts, OptionalLong allocatedBytes, OptionalLong madeByVmBytes) {}
}
