package dev.postage.report.cost;

/** Whether the user declared a scenario's numbers to be exact or to vary. */
public enum Expectation {
    /** The same program gives the same integers every time; anything else is a finding. */
    EXACT,
    /** Numbers move from run to run; they are reported and never compared with exact ones. */
    VARIES,
    /** Nothing: numbers are exact where fresh JVMs agree, and otherwise judged by how far they are apart. */
    OPEN
}
