package dev.postage.report.verdict.legacy;

/** The thresholds that only the rules of older baselines have. Changing one would change their verdicts. */
final class LegacyThresholds {
    /** A change is blamed if the probability that so many of its tests grew by chance is below this. */
    static final int SIGNIFICANCE_PERCENT = 2;

    /**
     * The share of tests assumed to grow by chance although no test became cheaper, for example because they fill the
     * caches of tests that were skipped. Observed: one of JSON-java's 529 tests has two costs, from run to run.
     */
    static final int CHANCE_GROWTH_PERCENT = 2;

    /** Large growth is only taken for work that has moved if another test's saving matches it this closely. */
    static final int MOVED_WORK_PERCENT = 25;

    /**
     * If a run has any noise, smaller growth may be part of it. Observed: shuffling jsoup's tests made three of them
     * allocate 5 to 24 % more.
     */
    static final int MODERATE_GROWTH_PERCENT = 25;

    /**
     * Growth by this multiple of a test's cost needs only weak evidence, such as a static field that the test reads.
     * Observed: chance made a test of JSON-java five times as expensive, and so did shuffling the tests of Commons
     * CSV.
     */
    static final int LARGE_GROWTH_FACTOR = 10;

    /** A change with no visible link to a test is a weak lead, so the test must have grown by this multiple. */
    static final int UNLINKED_GROWTH_FACTOR = 1;

    private LegacyThresholds() {}
}
