package dev.postage.report.verdict;

/** The result of one scenario: judged, or failed. */
public sealed interface ScenarioResult permits Judged, Failed {

    /** The scenario's name. */
    String scenario();
}
