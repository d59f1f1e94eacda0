package dev.postage.report.compare.sides;

import dev.postage.report.console.Console;
import dev.postage.report.console.JobAnnotations;
import dev.postage.report.document.section.EarlyVerdict;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Result;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Prints verdicts while a comparison is still running. They go to standard error, because the final report repeats
 * them. Not thread-safe.
 */
public final class EarlyVerdicts implements Findings.Verdicts {
    private static final int MAX_AT_ONCE = 3;

    private final Console console;
    private final Set<String> printed = new HashSet<>();

    public EarlyVerdicts(Console console) {
        this.console = console;
    }

    @Override
    public void checked(String part, Result soFar) {
        print("after the " + part + ": " + EarlyVerdict.summary(soFar));
        counted(soFar);
    }

    @Override
    public void counted(Result cases) {
        List<String> unprinted =
                EarlyVerdict.findings(cases).stream().filter(printed::add).toList();
        unprinted.stream().limit(MAX_AT_ONCE).forEach(this::print);
        if (unprinted.size() > MAX_AT_ONCE) {
            print("and " + PlainText.counted(unprinted.size() - MAX_AT_ONCE, "more finding"));
        }
    }

    private void print(String sentence) {
        console.note(new JobAnnotations(console).plain(PlainText.printable(sentence)));
    }
}
