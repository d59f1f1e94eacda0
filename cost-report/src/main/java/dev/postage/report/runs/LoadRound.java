package dev.postage.report.runs;

import dev.postage.agent.counts.HandlerRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/** One run of a service's load, as the snapshots before and after it. */
public record LoadRound(ServiceSnapshot before, ServiceSnapshot after) {

    /** The endpoints and listeners that it reached, sorted. A listener that only requests call is part of their rows. */
    public List<String> rows() {
        return after.handled().keySet().stream()
                .filter(row -> requests(row) > 0
                        && !after.tally(row).total().equals(before.tally(row).total()))
                .toList();
    }

    /** How many requests a row handled. */
    public long requests(String row) {
        return after.handled(row).requests() - before.handled(row).requests();
    }

    /** How many of them failed. */
    public long failures(String row) {
        return after.handled(row).failures() - before.handled(row).failures();
    }

    /** The <code>{n}</code> of the load. */
    long n() {
        return after.process().n() - before.process().n();
    }

    /** Converts the counts of one of the {@link #rows} to {@link #n} requests, because a load may send it any number. */
    LongUnaryOperator scale(String row) {
        double factor = (double) n() / requests(row);
        return value -> Math.round(value * factor);
    }

    /** How long {@link #n} requests to one of the {@link #rows} waited for their {@link Peers}. */
    Counts waited(String row) {
        return after.waited(row).minus(before.waited(row)).map(scale(row));
    }

    /** The call paths of {@link #n} requests to one of the {@link #rows}. */
    public CallTree tree(String row) {
        LongUnaryOperator scale = scale(row);
        return difference(row).map((_, counts) -> counts.map(scale));
    }

    /** The call paths of all requests, each below a frame with the name of its row. */
    public CallTree tree() {
        CallTreeBuilder builder = new CallTreeBuilder();
        for (String row : disjointRows()) {
            int root = builder.call(-1, new MethodKey("request", row, ""));
            builder.addAll(
                    difference(row),
                    (caller, method) ->
                            builder.call(caller < 0 && !method.equals(CallPaths.LIMIT_REACHED) ? root : caller, method),
                    UnaryOperator.identity());
        }
        return builder.build();
    }

    /** The call paths of the whole process, if those of the background were recorded too. */
    public CallTree wholeTree() {
        return after.process()
                .activity()
                .paths()
                .whole(false)
                .minus(before.process().activity().paths().whole(false));
    }

    /** The part of the {@link #wholeTree} that is in none of the {@link #rows}. */
    public CallTree backgroundTree() {
        return disjointRows().stream().map(this::difference).reduce(wholeTree(), CallTree::minus);
    }

    /** How often the service's own methods were called outside its rows. */
    Map<MethodKey, Long> backgroundCalls() {
        Map<MethodKey, Long> calls =
                new HashMap<>(after.calls().outside(after.handled().keySet()));
        before.calls()
                .outside(after.handled().keySet())
                .forEach((method, count) -> calls.merge(method, -count, Long::sum));
        return calls;
    }

    private List<String> disjointRows() {
        return rows().stream().filter(row -> !HandlerRow.is(row)).toList();
    }

    private CallTree difference(String row) {
        return after.tree(row).minus(before.tree(row));
    }
}
