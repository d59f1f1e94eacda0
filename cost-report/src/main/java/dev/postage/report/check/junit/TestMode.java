package dev.postage.report.check.junit;

/** What a build asks of its tests through the system property {@code postage.cost}. */
public enum TestMode {
    /** The default: compare with the baseline, and save a missing one unless this is a build server. */
    CHECK,
    /** Like {@link #CHECK}, but save a missing baseline on a build server too. */
    RECORD,
    /** Like {@link #CHECK}, but record the causes of broken limits on growth as intended. */
    ACCEPT,

    /** Replace the baseline. */
    SAVE_BASELINE,
    /** Like {@link #RECORD}, but never in a shared JVM. For {@code postage upgrade}. */
    COMPARE,
    /** Like {@link #CHECK}, with a separate JVM for each number of messages. */
    PROVE;

    boolean savesOnBuildServers() {
        return this == RECORD || this == SAVE_BASELINE || this == COMPARE;
    }
}
