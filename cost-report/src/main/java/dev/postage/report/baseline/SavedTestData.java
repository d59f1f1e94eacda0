package dev.postage.report.baseline;

import dev.postage.report.code.changes.TestDataDigest;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;

/** Decides whether a test ran with the same data as when its baseline was saved. */
public record SavedTestData(SavedSuite saved) {
    /** Ends the data of an entry whose test was failing, and so did only a part of its work. */
    static final String FAILED = "_failed";

    /** Begins a digest that may not cover all of a test's data, so that it can differ although the data is the same. */
    static final String PARTIAL = "~";

    /**
     * Whether a test of this suite ran with other data than in the baseline, or got further, so that its cost says
     * nothing about the code.
     */
    public boolean hasOtherData(TestCost test, SuiteCost suite) {
        if (test.isSetUp()) {
            // one more test only repeats it, but a parameterised class may give it other input
            return hasOtherSources(test, suite)
                    || declaresNewTests(test, suite)
                    || (hasOtherRuns(test)
                            && suite.tests().stream().filter(test::prepares).allMatch(this::hasOtherRuns));
        }
        return test.row().kind() == RowKind.TEST
                && (hasOtherRuns(test) || hasOtherSources(test, suite) || isRepaired(test));
    }

    /**
     * Whether a container declares tests that the baseline lacks. A container may compute each of its tests from a
     * file.
     */
    private boolean declaresNewTests(TestCost container, SuiteCost suite) {
        return container.isContainer()
                && suite.tests().stream()
                        .filter(container::contains)
                        .anyMatch(test -> saved.findAsWritten(test, Phase.COLD).isEmpty());
    }

    /** Whether a test failed when its entry was saved, and no longer does. */
    public boolean isRepaired(TestCost test) {
        return wasFailing(test) && !test.isFailing();
    }

    boolean wasFailing(TestCost test) {
        return digestOf(test).endsWith(FAILED);
    }

    /** The digest of a test's saved data, including {@link #PARTIAL} and {@link #FAILED}; empty if there is none. */
    private String digestOf(TestCost test) {
        return saved.findAsWritten(test, Phase.COLD)
                .flatMap(SavedSuite.Entry::details)
                .flatMap(details -> details.input().data())
                .orElse("");
    }

    /** Whether the files and providers that a test takes its data from have changed. */
    public boolean hasOtherSources(TestCost test, SuiteCost suite) {
        TestDataDigest now = suite.code().files().data().get(test.method());
        String before = digestOf(test).replace(FAILED, "").replace(PARTIAL, "");
        return !before.isEmpty() && now != null && now.differFrom(before, saved.code());
    }

    /** Whether a test seems to have other data, which may only be because its entry knows a part of it. */
    public boolean hasUnknownSources(TestCost test, SuiteCost suite) {
        return digestOf(test).startsWith(PARTIAL) && hasOtherSources(test, suite);
    }

    /**
     * Whether a test ran a different number of times than in the baseline. The same runs may be spread over more JVMs,
     * or be repeated in each.
     */
    private boolean hasOtherRuns(TestCost test) {
        long jvms = runs(test, Phase.COLD);
        long before = jvms + runs(test, Phase.STEADY);
        long now = test.allRuns().runs();
        return now != before && now * jvms != before * test.first().runs();
    }

    private long runs(TestCost test, Phase phase) {
        return saved.findAsWritten(test, phase).map(SavedSuite.Entry::runs).orElse(0L);
    }
}
