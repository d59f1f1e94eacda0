package dev.postage.agent.counts;

/**
 * The name of the row that a handler has inside another row: {@code GET /orders > shop.Orders.list}. It repeats a part
 * of that row's work, so totals leave it out.
 */
public final class HandlerRow {

    /** Precedes the handler. In the name of a thread, it precedes each handler for which the work counts. */
    public static final String SEPARATOR = " > ";

    private HandlerRow() {}

    /** Whether a row of requests with this name is one. */
    public static boolean is(String row) {
        return row.contains(SEPARATOR) && !row.endsWith(ServiceCounts.FAILED);
    }

    /** The row that includes this one, or else the same name. */
    public static String parent(String row) {
        return is(row) ? row.substring(0, row.indexOf(SEPARATOR)) : row;
    }

    /** Whether a thread of a snapshot holds work of a row, which may be of any kind. */
    public static boolean includes(String row, String thread) {
        String parent = parent(row);
        return parent(thread).equals(ServiceCounts.THREAD_PREFIX + parent)
                && (thread + SEPARATOR).contains(row.substring(parent.length()) + SEPARATOR);
    }
}
