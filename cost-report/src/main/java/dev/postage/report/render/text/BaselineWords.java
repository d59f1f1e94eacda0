package dev.postage.report.render.text;

import dev.postage.report.document.Fresh;
import dev.postage.report.document.Measured;

/** What to do about a baseline that is missing. */
public final class BaselineWords {
    private BaselineWords() {}

    /** What is missing and how to get it. */
    public static String missing(Measured measured) {
        if (measured.comesFromTest()) {
            return "run the test on your own machine and commit the file that it writes to src/test/postage";
        }
        String name = measured.judgement().baselineName();
        boolean file = measured.fresh().map(Fresh::baselineFile).orElse(true);
        return (file ? "baseline " + name + " does not know it" : "there is no baseline " + name)
                + "; save one with --save-baseline " + name;
    }
}
