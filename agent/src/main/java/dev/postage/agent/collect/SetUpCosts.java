package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.rows.CodeCountsBuilder;
import dev.postage.agent.collect.rows.InvocationStatistics;
import dev.postage.agent.collect.rows.RowRegistry;
import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.SheetPool;

/**
 * Measures the methods that run before or after tests, and the containers that are not coroutines. Their counts then
 * return to the thread, so that all other totals of a counts file still include them. Thread-safe; callers must be
 * muted.
 */
public final class SetUpCosts {
    private final CounterTotals sums;
    private final RowRegistry rowRegistry;
    private final SheetPool sheets = new SheetPool();
    private final PostageSheet drained = new PostageSheet(false);

    SetUpCosts(CounterTotals sums, RowRegistry rowRegistry) {
        this.sums = sums;
        this.rowRegistry = rowRegistry;
    }

    /** The current thread enters the method at this slot of a class's page. */
    public void enters(PostageThread state, int classNumber, int method, Object self, boolean container) {
        PostageExecution execution = new PostageExecution(
                container
                        ? rowRegistry.container(classNumber, method, self)
                        : rowRegistry.statistics(classNumber, method, self, null),
                null);
        execution.container = container;
        sheets.lend(state, execution);
        state.setUp = execution;
    }

    /** A thread leaves a set-up method. A run is left out if it throws, or does one-time work. */
    public synchronized void leaves(PostageThread state, boolean thrown) {
        PostageExecution execution = state.setUp;
        state.setUp = null;
        // a request that is still open, such as a batch of polled messages, must not return to this sheet
        PostageSheet ofRequest = state.currentInvocation == null ? null : state.sheet;
        for (PostageExecution open = state.currentInvocation; open != null; open = open.around) {
            open.outerSheet = open.around == null ? null : open.outerSheet;
        }
        PostagePages.use(state, null);
        InvocationCost cost = sums.drain(execution.sheet, drained);
        PostagePages.move(state, drained);
        PostagePages.use(state, ofRequest);
        sheets.takeBack(execution);
        if (!thrown && !execution.startsOnce) {
            ((InvocationStatistics) execution.statistics).add(InvocationCosts.observed(execution, cost, false), false);
        }
    }

    void addTo(CodeCountsBuilder code) {
        for (InvocationStatistics statistics : rowRegistry.all()) {
            statistics.addAsSetUp(code);
        }
    }
}
