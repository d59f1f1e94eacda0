package dev.postage.report.compare.builds;

import dev.postage.report.console.Steps;
import dev.postage.report.document.text.PlainText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Shows in the terminal what failed modules and tests have said, which reports leave out. Not thread-safe. */
public final class FailureQuotes {
    /** For each run. Many failures must not bury the report. */
    private static final int MAX_QUOTES = 10;

    private static final int MAX_LENGTH = 300;

    private final Steps steps;
    private final Set<List<String>> shown = new HashSet<>();
    private int left;

    public FailureQuotes(Steps steps) {
        this.steps = steps;
    }

    /**
     * Quotes the failures of a run that no earlier run has had.
     *
     * @param withTests false if tests are expected to fail, as those of one commit do on the code of another
     */
    public void show(String commit, BuildResult result, boolean withTests) {
        left = MAX_QUOTES;
        result.failures()
                .forEach((module, failure) -> quote(
                        "The build of " + (module.isEmpty() ? "" : module + " in ") + commit + " failed:",
                        failure.output()));
        for (BuildResult.Outcome test : result.outcomes()) {
            if (withTests && test.status() == BuildResult.Status.FAILED && !test.stopped()) {
                String name = test.className() + (test.name().isEmpty() ? "" : "." + test.name());
                quote(name + " failed in " + commit + ":", test.firstLine());
            }
        }
    }

    private void quote(String heading, String text) {
        if (left > 0 && !text.isEmpty() && shown.add(List.of(heading, text))) {
            left--;
            steps.quote(heading, PlainText.truncated(text, MAX_LENGTH));
        }
    }
}
