package dev.postage.report.runs;

/**
 * Which instructions a run counted: all of them, or only those outside intrinsics. Counts in different units are never
 * compared.
 */
public enum Unit {
    /** Every bytecode instruction that the interpreter runs: only the few methods that it replaces itself are left out. */
    INSTRUCTIONS("instructions"),
    /** Bytecode instructions but those of bodies in whose place a compiler may put machine code, and of all they call. */
    OUTSIDE_INTRINSICS("instructions outside intrinsics");

    private final String label;

    Unit(String label) {
        this.label = label;
    }

    /** The unit in words, as it stands in fingerprints and results. */
    public String label() {
        return label;
    }
}
