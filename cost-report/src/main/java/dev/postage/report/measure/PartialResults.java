package dev.postage.report.measure;

import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The scenarios of a request that are measured, for the case that the others never will be. Threads: any. */
final class PartialResults {
    private final Request request;
    private final Map<String, ScenarioResult> results = new ConcurrentHashMap<>();

    PartialResults(Request request) {
        this.request = request;
    }

    /** Keeps a result. */
    ScenarioResult add(ScenarioResult result) {
        results.put(result.scenario(), result);
        return result;
    }

    /** What to throw when the measurement is interrupted. */
    InterruptedException interrupted(InterruptedException cause) {
        return results.isEmpty() ? cause : new StoppedException(report());
    }

    private Report report() {
        return new Report(
                request.scenarios().stream()
                        .map(planned -> planned.scenario().name())
                        .map(name -> results.getOrDefault(name, missing(name)))
                        .toList(),
                request.ratchet());
    }

    private static ScenarioResult missing(String name) {
        return new Failed(name, "not measured, because the command was stopped before: measure it again");
    }
}
