package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.account.ScenarioBooks;
import java.util.List;

/** The further run that charges the cold start to source lines. */
public final class StartupLines {
    private StartupLines() {}

    /** Whether the cold start has broken a limit, or has grown enough for a notice. */
    public static boolean areNeededFor(Judged judged) {
        if (judged.cost().serviceRow().filter(ServiceRow::isEndpoint).isPresent()) {
            // its cold cost is one request, which the lines of the whole startup would not explain
            return false;
        }
        return !Culprits.brokenAtStartup(judged).isEmpty()
                || !ScenarioBooks.grownAtStartup(judged).isEmpty();
    }

    /**
     * The lines that a cost has, and those of its cold start unless that run fails.
     *
     * @param classes the packages and classes whose lines are charged; empty for the program's own code
     */
    public static LineCosts measure(
            Engine engine, ScenarioPlan plan, Cost cost, List<String> classes, Listener listener)
            throws InterruptedException {
        return engine.explaining(listener)
                .coldLines(plan, cost, classes.isEmpty() ? LineMeasurement.ownCode(cost) : classes);
    }
}
