package dev.postage.report.verdict;

/** Why a test's growth does not break its default limits. */
public enum Waiver {
    SMALL("only a strict gate fails on such growth"),
    PASSED_RERUN("it kept its limit when it ran again"),
    BUYS_SPEED("it trades memory for fewer instructions"),
    OUTWEIGHED("the extra bytes are few compared with the instructions that it runs or saves"),
    SAME_CODE("none of the code that it ran has changed"),
    UNKNOWN_CODE("it ran code that the baseline does not list, which may or may not be new"),
    OTHER_REQUESTS("its requests may not be the same as in the baseline"),
    POLLING("it had to wait longer for a server or another thread"),
    OTHER_TEST("the test itself has changed"),
    OTHER_DATA("its test data has changed"),
    REPAIRED("it failed when the baseline was saved"),
    OUTLIER("it is the only one that grew among many tests that ran no changed code"),
    UNEXPLAINED("the changed code that it ran allocates nothing and calls nothing"),
    UNCONFIRMED("it ran changed code, but its growth is within the noise of this run");

    private final String reason;

    Waiver(String reason) {
        this.reason = reason;
    }

    /** As a clause. */
    public String reason() {
        return reason;
    }
}
