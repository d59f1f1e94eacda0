package dev.postage.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import java.util.HashMap;
import java.util.Map;

/** The rows that a test expects. */
public final class Rows {

    private final Map<String, Row> rows = new HashMap<>();

    /** Adds rows of {@link Clients#TIMES} requests, each with that many units of work. */
    public Rows with(long units, String... names) {
        for (String name : names) {
            rows.put(name, Row.each(Clients.TIMES, units));
        }
        return this;
    }

    /** Adds any other row. */
    public Rows with(String name, Row row) {
        rows.put(name, row);
        return this;
    }

    /** Also asserts that every request has ended, and that no request has kept a thread that it started. */
    public void assertIn(RawCounts counts) {
        assertThat(ServiceRun.rows(counts)).containsExactlyInAnyOrderEntriesOf(rows);
        ServiceCounts service = counts.service().orElseThrow();
        assertThat(service.busyThreads()).isZero();
        assertThat(service.background())
                .noneMatch(row -> row.name().equals(ServiceCounts.INCOMPLETE)
                        && row.cost().instructions() > 0);
    }
}
