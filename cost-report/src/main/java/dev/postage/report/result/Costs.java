package dev.postage.report.result;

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
 * The cost of a scenario, and the runs that it was computed from.
 *
 * @param unit what an instruction count counts
 * @param messages how many messages the steady cost covers, at least 1
 * @param runs two or more, by ascending size; with {@code --prove} the last one is the additional run
 * @param steady per message
 * @param cold the whole first run
 * @param owners the steady cost by owner, over all messages
 * @param coldOwners the cold cost by owner; empty in older reports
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
        Optional<HandedOver> handedOver) {
    public Costs {
        if (runs.size() < 2) {
            throw new IllegalArgumentException("at least two runs are needed, but there are " + runs.size());
        }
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
     * The totals of the counted threads in one run, which has its own JVM.
     *
     * @param counts of the whole run
     * @param window from the start of the first delivery to the end of the last; empty without a delivery point
     * @param allocatedBytes as the JVM reports them; empty if it does not
     * @param madeByVmBytes bytes that the JVM allocated on its own, not for any bytecode instruction; empty if unknown
     * @param threads every thread by name, counted or not
     */
    @JsonInclude(Include.ALWAYS)
    public record RunTotals(
            @JsonUnwrapped RunSize size,
            @JsonUnwrapped Counts counts,
            Optional<Window> window,
            OptionalLong allocatedBytes,
            OptionalLong madeByVmBytes,
            Map<String, ThreadTotals> threads) {}

    /**
     * The deliveries of one run.
     *
     * @param asked how many the program was asked for
     * @param seen how many the agent saw; empty without a delivery point
     * @param deliveries how many the counts cover
     */
    @JsonInclude(Include.ALWAYS)
    public record RunSize(long asked, OptionalLong seen, long deliveries) {}

    /**
     * The part of a run that handles messages.
     *
     * @param counts of this part
     * @param allocatedBytes as in {@link RunTotals}, for this part
     * @param madeByVmBytes as in {@link RunTotals}, for this part
     */
    @JsonInclude(Include.ALWAYS)
    public record Window(@JsonUnwrapped Counts counts, OptionalLong allocatedBytes, OptionalLong madeByVmBytes) {}
}
