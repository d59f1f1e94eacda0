package dev.postage.report.measure;

import dev.postage.report.verdict.ScenarioResult;
import java.util.List;

/** A listener that also gets the results before their source lines are measured. */
public interface PreviewListener extends Listener {

    /** Called on the measuring thread, once with all programs and once with the rows of each service. */
    void counted(List<ScenarioResult> results);

    /** Passes the results on if the listener wants them. */
    static void inform(Listener listener, List<? extends ScenarioResult> results) {
        if (listener instanceof PreviewListener preview) {
            preview.counted(List.copyOf(results));
        }
    }
}
