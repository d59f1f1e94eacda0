package dev.postage.report.runs;

import dev.postage.agent.counts.ServiceCounts;
import java.util.Map;
import java.util.Optional;

/**
 * Identifies one result of a service that was measured under load.
 *
 * @param service the name of the scenario
 * @param name that of an endpoint or listener, {@link #BACKGROUND} or {@link #TOTAL}
 */
public record ServiceRow(String service, String name) {

    /** The row of the whole process. No other has retained memory. */
    public static final String TOTAL = "(total)";

    /** The row of the work that belongs to no other, such as the startup, timers and scheduled jobs. */
    public static final String BACKGROUND = "(background)";

    /** Name of the fingerprint's entry for the service. */
    public static final String SERVICE_ENTRY = "service";

    /**
     * Name of the entry that marks a row as holding the work of messages that have no row of their own: the background, or the total of a
     * service without other rows. It lists the methods to suggest as delivery points, separated by spaces.
     */
    public static final String CONSUMERS_ENTRY = Fingerprint.PROGRAM + "consumers";

    private static final String ROW_ENTRY = "service.row";

    /** Empty unless the fingerprint is that of such a result. */
    public static Optional<ServiceRow> of(Fingerprint fingerprint) {
        Map<String, String> entries = fingerprint.entries();
        return Optional.ofNullable(entries.get(SERVICE_ENTRY))
                .map(service -> new ServiceRow(service, entries.getOrDefault(ROW_ENTRY, TOTAL)));
    }

    Map<String, String> entries() {
        return Map.of(SERVICE_ENTRY, service, ROW_ENTRY, name);
    }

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
