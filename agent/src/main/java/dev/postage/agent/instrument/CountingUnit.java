package dev.postage.agent.instrument;

/** What an instruction count counts. */
public enum CountingUnit {
    /** Every bytecode instruction: no body is replaced while the program runs. */
    INSTRUCTIONS("instructions"),
    /** Bytecode instructions but those of bodies that a compiler may replace by machine code, and of all they call. */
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
