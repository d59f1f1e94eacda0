package dev.postage.agent.collect.rows;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.MethodName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rows of the handlers inside one row. They are only reported if it mixes different handlers. Thread-safe. */
final class RowSplit {

    private final Map<String, InvocationStatistics> rows = new TreeMap<>();
    private final List<InvocationStatistics> named = new ArrayList<>();

    /** How many requests have entered any handler. */
    private long requests;

    private boolean hasBatches;

    /**
     * Returns a handler's row for one more request. The caller must hold this object's lock until it has added the
     * request to the rows of all its handlers.
     *
     * @param first whether this is the request's first handler
     * @param delivery whether the user has named the handler
     */
    InvocationStatistics row(InvocationStatistics parent, String handler, boolean first, boolean delivery) {
        requests += first ? 1 : 0;
        InvocationStatistics row = rows.get(handler);
        if (row == null) {
            String name = parent.name() + HandlerRow.SEPARATOR + handler;
            row = new InvocationStatistics("", new MethodName("", name, ""), name, parent.width());
            row.kind = parent.kind;
            row.nested = true;
            rows.put(handler, row);
            if (delivery) {
                named.add(row);
            }
        }
        return row;
    }

    /** Records that a batch was seen. Which handlers a batch enters is nondeterministic. */
    synchronized void sawBatch() {
        hasBatches = true;
    }

    /** A handler that every request enters, such as a filter, would only repeat the row. */
    synchronized List<InvocationStatistics> reported() {
        List<InvocationStatistics> some = new ArrayList<>();
        for (InvocationStatistics row : rows.values()) {
            if (row.runs() < requests || named.contains(row)) {
                some.add(row);
            }
        }
        return new ArrayList<>(some.size() > 1 && !hasBatches ? some : named);
    }
}
