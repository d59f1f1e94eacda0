package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.document.Costs;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Observations;
import java.util.ArrayList;
import java.util.List;

/** Names the work that the counted methods handed to other threads, and says how to count it. */
public final class HandoverNotes {
    private static final String IN_A_TEST = "set follow = true in @MessageCost";
    private static final String IN_A_COMMAND = "add --follow, or follow: true in postage.yaml";

    private HandoverNotes() {}

    /** One line for each scenario and kind of work, starting with the scenario's name; empty if nothing was handed over. */
    public static List<String> notes(ReportDocument report) {
        return report.measured().stream()
                .flatMap(measured ->
                        lines(report, measured, measured.comesFromTest() ? IN_A_TEST : IN_A_COMMAND).stream()
                                .map(line -> measured.name() + ": " + line))
                .toList();
    }

    private static List<String> lines(ReportDocument report, Measured measured, String remedy) {
        Costs.HandedOver handedOver = measured.costs().handedOver().orElse(new Costs.HandedOver(0, 0));
        List<String> lines = new ArrayList<>();
        if (handedOver.tasks() > 0) {
            lines.add(perMessage(handedOver.tasks(), measured)
                    + " tasks per message were handed over to other threads, where they are not counted. To count them, "
                    + remedy + ".");
        }
        if (handedOver.coroutineDispatches() > 0) {
            lines.add(perMessage(handedOver.coroutineDispatches(), measured)
                    + " coroutines per message were handed over to other threads. Their own code is counted, but the"
                    + " dispatcher's work there is not. To count it, " + remedy + ".");
        }
        report.condition(measured, Observations.PENDING_TASKS)
                .ifPresent(tasks -> lines.add(tasks
                        + " of the tasks that the largest run handed over never ran, so they are not counted. Unless they"
                        + " were cancelled, wait for them before the program ends."));
        return lines;
    }

    private static String perMessage(long count, Measured measured) {
        return Numbers.perMessage(new Amount(count, measured.messages()));
    }
}
