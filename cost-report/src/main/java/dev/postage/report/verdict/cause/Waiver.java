package dev.postage.report.verdict.cause;

/** Why a test's growth does not break its default limits. */
enum Waiver {
    SMALL("only a strict gate fails on such growth"),
    SAME_CODE("none of the code that it ran has changed"),
    UNKNOWN_CODE("it ran code that the baseline does not list, which may or may not be new"),
    OTHER_REQUESTS("its requests may not be the same as in the baseline"),
    POLLING("it had to wait longer for a server or another thread"),
    OTHER_TEST("the test itself has changed"),
    UNEXPLAINED("the changed code that it ran allocates nothing and calls nothing"),
    UNCONFIRMED("it ran changed code, but its growth is within the noise of this run");

    private final String reason;

    Waiver(String reason) {
        this.reason = reason;
    }

    /** As a clause. */
    String reason() {
        return reason;
    }
}
