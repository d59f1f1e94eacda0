package dev.postage.report.runs;

import dev.postage.agent.counts.Handovers;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the threads of one run did, besides the counts of the selected ones by method.
 *
 * @param totals every thread by name, selected or not
 * @param paths the counts of the selected threads by call path; empty unless they were requested
 * @param handovers work handed to other threads and not followed, by the number of deliveries that had ended
 * @param elsewhere the methods of the threads that are not selected, over the whole run
 * @param peers the measured time that the selected threads waited for peers
 * @param iterations empty with a delivery point, and if the agent found no loop
 * @param messages empty if the agent could not tell single messages apart
 */
public record ThreadActivity(
        SortedMap<String, ThreadTotals> totals,
        CallPaths paths,
        SortedMap<Long, Handovers> handovers,
        UncountedMethods elsewhere,
        Peers peers,
        Optional<LoopIterations> iterations,
        Optional<SteadyMessages> messages) {

    public ThreadActivity {
        totals = Collections.unmodifiableSortedMap(new TreeMap<>(totals));
        handovers = Collections.unmodifiableSortedMap(new TreeMap<>(handovers));
    }
}
