package dev.postage.report.runs;

import dev.postage.agent.counts.ServiceCounts;

/**
 * Identifies one result of a service that was measured under load.
 *
 * @param service the name of the scenario
 * @param name the name of an endpoint or listener, {@link #BACKGROUND} or {@link #TOTAL}
 */
public record ServiceRow(String service, String name) {

    /** The row of the whole process. No other has retained memory. */
    public static final String TOTAL = "(total)";

    /** The row of the work that belongs to no other, such as the startup, timers and scheduled jobs. */
    public static final String BACKGROUND = "(background)";

    /** What reports, baselines and limits call the result. */
    public String scenario() {
        return isTotal() ? service : service + " " + name;
    }

    /** Whether it covers the whole process. */
    public boolean isTotal() {
        return name.equals(TOTAL);
    }

    /** Whether it is an endpoint or a listener. The other rows include work that grows with the time that the load takes. */
    public boolean isEndpoint() {
        return !isTotal() && !name.equals(BACKGROUND);
    }

    /** Whether it holds the requests of an endpoint that failed. */
    public boolean isFailed() {
        return name.endsWith(ServiceCounts.FAILED);
    }
}
