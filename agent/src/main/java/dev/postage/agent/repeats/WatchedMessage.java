package dev.postage.agent.repeats;

import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.counts.RepeatedCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Compares the calls of one message. A call has changed nothing if it had no known effect, and its operands and the
 * static objects that it read have the same digests afterwards. Callers must be muted.
 */
final class WatchedMessage {
    private static final int MOST_CALLS = 2_000;

    final StateDigest digest = new StateDigest();

    /** The innermost open call, or null. */
    WatchedCall open;

    /** A digest of the arguments of its outermost method. */
    long input;

    /** Whether it has waited or changed a file, so that what it read need not be constant. */
    boolean interrupted;

    // running totals
    int writes;
    int effects;
    int methods;
    long statics;

    /** The calls that changed nothing; those before {@link #valid} are outdated. */
    private WatchedCall[] ended = new WatchedCall[16];

    private int size;
    private int valid;
    private int calls;

    /** The JDBC connection that the user's code has used last, or null. */
    private Object connection;

    private final List<Query> queries = new ArrayList<>();
    private final List<Shared> shared = new ArrayList<>();

    record Query(long text, long parameters, WatchedCall call) {}

    /** An object from a static field, with its digest when it was read. */
    record Shared(Object value, long state) {}

    /** An inner call gets only part of what its caller has left, so that a large call cannot hide its own repeat. */
    boolean isFull() {
        return calls >= (open == null ? MOST_CALLS : open.lastCall);
    }

    /** The {@link #open} call has all its operands. */
    void begin() {
        WatchedCall call = open;
        int first = call.site.has(RepeatedCall.RECEIVER) ? 1 : 0;
        if (first < call.operands.length && call.operands[first] instanceof String text) {
            call.site.takesText(digest.of(text));
        }
        call.lastCall = (calls + (call.caller == null ? MOST_CALLS : call.caller.lastCall) * 3) / 4;
        call.writes = writes;
        call.effects = effects;
        call.methods = methods;
        call.statics = statics;
        call.omissions = digest.omissions;
        call.shared = shared.size();
        call.site.inRepeats += call.inRepeat && call.site.isWorthDigests() ? 1 : 0;
        noteConnection(call);
        call.compared = call.site.isWorthDigests() && !call.inRepeat;
        call.site.calls += call.site.isWorthDigests() || call.site.spoilt ? 1 : 0;
        calls++;
        if (call.compared) {
            long steps = digest.steps;
            call.input = call.digestOfInput(digest);
            call.site.steps += digest.steps - steps;
            findOriginal(call);
        }
    }

    /** Connections that are open side by side may lead to different databases. */
    private void noteConnection(WatchedCall call) {
        if (call.site.connects) {
            connection = null;
        } else if (call.site.usesConnection) {
            if (connection != null && connection != call.operands[0]) {
                queries.clear();
            }
            connection = call.operands[0];
        }
    }

    private void findOriginal(WatchedCall call) {
        boolean follows = false;
        for (int i = valid; i < size && call.original == null; i++) {
            if (ended[i].site.callee == call.site.callee) {
                follows = true;
                call.original = call.hasInputOf(ended[i]) ? ended[i] : null;
            }
        }
        call.site.repeats.chances += follows ? 1 : 0;
        call.inRepeat = call.original != null;
    }

    /** The {@link #open} call has returned, and has its cost. */
    void end(Object result, long number) {
        WatchedCall call = open;
        call.statics = statics - call.statics;
        call.site.costs(call.cost);
        if (call.query != null) {
            call.query.instructions += call.cost;
        }
        if (call.compared && call.site.has(RepeatedCall.OPENS) && call.site.has(RepeatedCall.FIXED)) {
            call.site.spoilt |= interrupted;
            // a stream is never the same twice
            call.site.runsWithFixedOperands(call.input, 0, input, call.fixedCaller());
        } else if (call.compared) {
            long steps = digest.steps;
            call.site.spoilt |= hasChangedSomething(call);
            call.keep(result);
            call.output = digest.of(result) + number;
            call.site.steps += digest.steps - steps;
            compare(call);
        }
        open = call.leave();
    }

    private boolean hasChangedSomething(WatchedCall call) {
        // a library's method without a result is only called for its effect
        if (effects != call.effects || (call.site.has(RepeatedCall.VOID) && methods == call.methods)) {
            return true;
        }
        for (int i = call.shared; i < shared.size(); i++) {
            if (digest.of(shared.get(i).value) != shared.get(i).state) {
                return true;
            }
        }
        // with meters that are not by line, only the changed files report their writes
        boolean mayHaveWritten = writes != call.writes || (PostageMethodCosts.on && !PostageMethodCosts.byLine);
        return call.digestOfInput(digest) != call.input || (mayHaveWritten && digest.omissions != call.omissions);
    }

    private void compare(WatchedCall call) {
        WatchedSite site = call.site;
        WatchedCall original = call.original;
        site.spoilt |= original != null && (original.output != call.output || original.statics != call.statics);
        // a check has no result that would show a change beyond the digest
        site.spoilt |= original != null
                && site.has(RepeatedCall.VOID)
                && original.writes != call.writes
                && digest.omissions != call.omissions;
        if (site.spoilt) {
            return;
        }
        if (original != null && WatchedSite.isSameCost(original.cost, call.cost)) {
            site.repeats.add(original.site == site ? original.apartFrom(call).site : original.site, call.cost);
        } else if (original == null && site.has(RepeatedCall.FIXED) && !site.has(RepeatedCall.VOID)) {
            site.runsWithFixedOperands(
                    StateDigest.mix(call.input, call.output) + call.statics, call.cost, input, call.fixedCaller());
        }
        ended = size < ended.length ? ended : Arrays.copyOf(ended, 2 * size);
        ended[size++] = call;
    }

    void share(Object value) {
        WatchedCall call = open;
        while (call != null && !call.compared) {
            call = call.caller;
        }
        boolean known = call == null;
        for (int i = shared.size() - 1; !known && i >= call.shared; i--) {
            known = shared.get(i).value == value;
        }
        if (!known) {
            shared.add(new Shared(value, digest.of(value)));
            calls++;
        }
    }

    /** The {@link #open} call runs a query, given as the digests of its text and parameters. */
    void query(long[] digests) {
        long parameters = 0;
        for (long each : digests) {
            // a parameter that was not seen differs from all others
            parameters = StateDigest.mix(parameters, each == 0 ? effects : each);
        }
        Query earlier = null;
        for (Query each : queries) {
            if (each.text == digests[0] && (earlier == null || earlier.parameters != parameters)) {
                earlier = each;
            }
        }
        queries.add(new Query(digests[0], parameters, open));
        calls++;
        if (earlier != null) {
            WatchedSite.Tally tally = open.apartFrom(earlier.call).site.queries;
            tally.chances++;
            if (earlier.parameters == parameters) {
                tally.add(earlier.call.apartFrom(open).site, 0);
                open.query = earlier.call == open ? open.query : tally;
            }
        }
    }

    /** A check that is made again under a lock is no repeat. */
    void locks() {
        valid = size;
    }

    /** No earlier result need still be valid. */
    void forget() {
        valid = size;
        queries.clear();
    }

    /** Rules out the calls whose results have been changed since. */
    void close() {
        for (int i = 0; i < size; i++) {
            WatchedCall call = ended[i];
            if (call.original != null || call.site.has(RepeatedCall.FIXED)) {
                call.site.resultChanged |=
                        (interrupted && call.original == null) || hasOtherResult(call) || hasOtherResult(call.original);
            }
        }
    }

    private boolean hasOtherResult(WatchedCall call) {
        return call != null && call.hasOtherResult(digest);
    }
}
