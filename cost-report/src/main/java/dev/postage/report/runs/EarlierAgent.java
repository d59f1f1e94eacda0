package dev.postage.report.runs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the baselines of agents that counted less. They lost the instructions of methods that never returned,
 * followed the tasks of {@code inside} methods only on request, and measured what those methods retain only at exit.
 */
public final class EarlierAgent {
    /** Ends the value of {@link Fingerprint#INSIDE} if such an agent was asked to follow tasks. */
    public static final String FOLLOWING = " and the tasks they hand over";

    private static final Pattern REVISION = Pattern.compile(".*\\+(\\d{1,9})");
    private static final int FIRST_COMPLETE_REVISION = 3;

    private EarlierAgent() {}

    /** Whether the baseline comes from such an agent, and the new measurement does not. */
    public static boolean saved(Fingerprint baseline, Fingerprint now) {
        return !isComplete(baseline) && isComplete(now);
    }

    /** Whether such a baseline lacks tasks that the new measurement has counted. */
    public static boolean missedTasks(Fingerprint baseline, Fingerprint now) {
        return saved(baseline, now)
                && !baseline.entries().getOrDefault(Fingerprint.INSIDE, "").endsWith(FOLLOWING)
                && now.entries().containsKey(Observations.FOLLOWED_TASKS);
    }

    private static boolean isComplete(Fingerprint conditions) {
        Matcher revision = REVISION.matcher(conditions.entries().getOrDefault(Fingerprint.AGENT_VERSION, ""));
        return revision.matches() && Integer.parseInt(revision.group(1)) >= FIRST_COMPLETE_REVISION;
    }
}
