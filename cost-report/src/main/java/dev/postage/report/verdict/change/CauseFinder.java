package dev.postage.report.verdict.change;

import dev.postage.report.verdict.JudgedSuite;

/** Applies rules to each row that has grown, and either waives its default limits or lists it under a change. */
public interface CauseFinder {
    /** The same suite with causes and waivers. A row stays as it is if its entry is too old to tell own cost from one-time work. */
    JudgedSuite explain(JudgedSuite checked, GrowthSize size);
}
