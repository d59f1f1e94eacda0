package dev.postage.report.verdict.legacy;

import dev.postage.report.runs.Counts;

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

    /** A count that moves by less may only have met other hash codes. */
    static final int JITTER_PERCENT = 1;

    /** If a test moves by more, it has probably swapped work with other tests. */
    static final int TEST_ORDER_PERCENT = 5;

    /** A test can inherit work from several others, so it must grow by this many times the largest saving. */
    static final int INHERITED_WORK_FACTOR = 4;

    /** Work rarely costs exactly the same in another test, so amounts within this factor may be the same work. */
    static final int SIMILAR_WORK_FACTOR = 2;

    /** Growth by this multiple is not excused by an edit of the test, nor by a saving of another size elsewhere. */
    static final int HUGE_GROWTH_FACTOR = 100;

    /** With fewer later requests than this, even the cheapest one may still have been filling caches. */
    static final int MIN_WARM_REQUESTS = 3;

    /** One in so many requests may meet a rare event on its connection. */
    static final int RARE_EVENT_DIVISOR = 10;

    /** What such an event may add. */
    static final Counts CONNECTION_EVENT = new Counts(60_000, 100, 5_000);

    /** How far timing may move even the cheapest request that uses a socket. */
    static final Counts SOCKET_JITTER = new Counts(2_000, 0, 0);

    private LegacyThresholds() {}
}
