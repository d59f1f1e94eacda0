package dev.postage.agent.instrument.plan;

/** Which bytecode instructions are counted. */
public enum CountingUnit {
    /** All of them. Requires a JVM that replaces no method with an intrinsic. */
    INSTRUCTIONS("instructions"),
    /** All except those of methods that the JIT compiler may replace with intrinsics, and of their callees. */
    OUTSIDE_INTRINSICS("outside-intrinsics");

    private final String word;

    CountingUnit(String word) {
        this.word = word;
    }

    /** The word for it in the agent's options and in the counts file. */
    public String word() {
        return word;
    }
}
