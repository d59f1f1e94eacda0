package dev.postage.report.cause;

/** Why a test's growth does not break its default limits. */
enum Waiver {
    SAME_CODE("none of the code that it ran has changed"),
    OTHER_TEST("the test itself has changed"),
    UNCONFIRMED("other tests ran the same changed code without growing");

    private final String reason;

    Waiver(String reason) {
        this.reason = reason;
    }

    /** As a clause. */
    String reason() {
        return reason;
    }
}
