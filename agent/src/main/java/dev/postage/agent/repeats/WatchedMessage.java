package dev.postage.agent.repeats;

import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.repeats.WatchedCall.Outcome;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Compares the calls of one message. A call has changed nothing if it had no known effect, and its operands and the
 * static objects that it read have the same digests afterwards. Callers must be muted.
 *
 * <p>Advice to drop a needed call breaks the program, and watching must not break it either. The hazards are these:
 *
 * <ul>
 *   <li>A digest leaves out what lies beyond its limits, in skipped fields or outside the heap. That may have changed,
 *       so one omission during a call disqualifies its site.
 *   <li>Any object may hold much memory, or come to hold it later. Soft references are not cleared when direct memory
 *       runs out, so all references to the program's objects are weak. An object that has been collected proves
 *       nothing.
 *   <li>The caller may change a result, which could then not be shared. {@link #close} checks each one again.
 * </ul>
 *
 * <p>It assumes that digests do not collide, that the messages which are not watched resemble the others, and that a
 * library changes its static state only in static methods without a result, or through the objects that it hands out.
 */
final class WatchedMessage {
    private static final int MOST_CALLS = 2_000;

    final StateDigest digest = new StateDigest();

    /** The innermost open call, or null. */
    WatchedCall open;

    /** A digest of the arguments of the message's outermost method. */
    long input;

    /** Whether the message has waited or changed a file, so that what it read may not be constant. */
    boolean interrupted;

    // running totals
    int effects;
    int methods;
    long statics;

    /** The calls that changed nothing; those before {@link #valid} are outdated. */
    private WatchedCall[] ended = new WatchedCall[16];

    private int size;
    private int valid;
    private int calls;

    /** The JDBC connection that the user's code has used last, or null. */
    private WeakReference<Object> connection;

    private final StringBuilder payload = new StringBuilder();
    private final List<Query> queries = new ArrayList<>();
    private final List<Shared> shared = new ArrayList<>();

    record Query(long text, long parameters, WatchedCall call) {}

    /** An object from a static field, with its digest when it was read. */
    record Shared(WeakReference<Object> value, long state) {}

    /**
     * Whether the limit on watched calls is reached. An inner call gets only part of its caller's remaining budget, so
     * that a large call cannot use up the budget for its own repeat.
     */
    boolean isFull() {
        return calls >= (open == null ? MOST_CALLS : open.lastCall);
    }

    /** Records an argument of the message's outermost method, which is either an object or a number. */
    void takes(Object argument, long number) {
        digest.texts = payload;
        input = StateDigest.mix(input, digest.of(argument) + number);
        digest.texts = null;
    }

    /** Called when the {@link #open} call has all its operands. */
    void begin() {
        WatchedCall call = open;
        int first = call.site.has(RepeatedCall.RECEIVER) ? 1 : 0;
        if (first < call.operands.length && call.operands[first] instanceof String text) {
            boolean fillsCache = call.caller != null && call.caller.site.name.endsWith("#computeIfAbsent");
            call.parses = !call.inRepeat && !fillsCache && call.site.mayParse(text, payload);
        }
        call.lastCall = (calls + (call.caller == null ? MOST_CALLS : call.caller.lastCall) * 3) / 4;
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
        if (call.compared || call.parses) {
            long steps = digest.steps;
            call.input = call.digestOf(call.operands, digest);
            call.site.steps += digest.steps - steps;
        }
        if (call.compared) {
            findOriginal(call);
        }
        call.release();
    }

    /**
     * Forgets the earlier queries if the connection changes, since two open connections may lead to different
     * databases.
     */
    private void noteConnection(WatchedCall call) {
        if (call.site.connects) {
            connection = null;
        } else if (call.site.usesConnection) {
            if (connection != null && !connection.refersTo(call.operands[0])) {
                queries.clear();
            }
            connection = new WeakReference<>(call.operands[0]);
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

    /** Called when the {@link #open} call has returned and its cost is known. */
    void end(Object result, long number) {
        WatchedCall call = open;
        call.statics = statics - call.statics;
        call.site.costs(call.cost);
        if (call.parses && result != null && call.files == 0 && effects == call.effects && methods == call.methods) {
            call.site.hasParsed(call, input);
        }
        if (call.query != null) {
            call.query.instructions += call.cost;
        }
        if (call.compared && call.site.has(RepeatedCall.OPENS) && call.site.has(RepeatedCall.FIXED)) {
            call.site.spoilt |= interrupted;
            // a stream is never the same twice
            call.site.runsWithFixedOperands(call.input, 0, input, call.fixedCaller());
        } else if (call.compared) {
            examine(call, result, number);
        }
        if (call.site.has(RepeatedCall.FIXED) && !call.site.has(RepeatedCall.VOID)) {
            call.site.reads(
                    interrupted || methods != call.methods ? 0 : call.files, call.cost, input, call.fixedCaller());
        }
        open = call.caller;
        noteLibraryState(call, result);
    }

    /**
     * Accounts for state that the operands of the enclosing calls cannot reach: a logger's output, and a library's
     * static fields.
     */
    private void noteLibraryState(WatchedCall call, Object result) {
        boolean isVoid = call.site.has(RepeatedCall.VOID);
        if (call.site.has(RepeatedCall.LOGS)) {
            effects += isVoid && call.cost >= WatchedSite.CHEAP ? 1 : 0;
        } else if (call.site.has(RepeatedCall.GLOBAL) && methods == call.methods) {
            effects += isVoid ? 1 : 0;
            share(result);
        }
    }

    private void examine(WatchedCall call, Object result, long number) {
        long steps = digest.steps;
        Object[] operands = call.survivingOperands();
        call.keep(result);
        call.output = digest.of(result) + number;
        call.site.spoilt |= hasChangedSomething(call)
                || (operands != null && call.digestOf(operands, digest) != call.input)
                || digest.omissions != call.omissions;
        call.site.steps += digest.steps - steps;
        if (operands != null) {
            compare(call);
        }
    }

    private boolean hasChangedSomething(WatchedCall call) {
        // a library's method without a result is only called for its effect
        boolean changed = effects != call.effects || (call.site.has(RepeatedCall.VOID) && methods == call.methods);
        for (int i = call.shared; !changed && i < shared.size(); i++) {
            changed = digest.of(shared.get(i).value.get()) != shared.get(i).state;
        }
        return changed;
    }

    private void compare(WatchedCall call) {
        WatchedSite site = call.site;
        WatchedCall original = call.original;
        site.spoilt |= original != null && (original.output != call.output || original.statics != call.statics);
        if (site.spoilt) {
            return;
        }
        if (original != null && WatchedSite.isSameCost(original.cost, call.cost)) {
            site.repeats.add(original.site == site ? original.divergingFrom(call).site : original.site, call.cost);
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
        boolean known = call == null || value == null || value instanceof String;
        for (int i = shared.size() - 1; !known && i >= call.shared; i--) {
            known = shared.get(i).value.refersTo(value);
        }
        if (!known) {
            shared.add(new Shared(new WeakReference<>(value), digest.of(value)));
            calls++;
        }
    }

    /** Records a query of the {@link #open} call, given the digests of its text and parameters. */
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
            WatchedSite.Tally tally = open.divergingFrom(earlier.call).site.queries;
            tally.chances++;
            if (earlier.parameters == parameters) {
                tally.add(earlier.call.divergingFrom(open).site, 0);
                open.query = earlier.call == open ? open.query : tally;
            }
        }
    }

    /** Records that a file is opened. Its version is a number that changes with its content. */
    void opens(String name, long version) {
        if (open != null) {
            open.files = StateDigest.mix(open.files, digest.of(name) + version) | 1;
        }
    }

    /** Invalidates the earlier calls when a lock is taken, because checking again under a lock is not redundant. */
    void locks() {
        valid = size;
    }

    /** Invalidates all earlier calls and queries, whose results may be out of date. */
    void forget() {
        valid = size;
        queries.clear();
    }

    /**
     * Checks whether the calls' results have been modified since they were returned.
     *
     * @param atEnd false if the message continues, but is no longer watched
     */
    void close(boolean atEnd) {
        for (int i = 0; i < size; i++) {
            WatchedCall call = ended[i];
            if (call.original != null || call.site.has(RepeatedCall.FIXED)) {
                Outcome own = call.checkResult(digest, atEnd);
                Outcome first = call.original == null ? own : call.original.checkResult(digest, atEnd);
                call.site.resultChanged |=
                        (interrupted && call.original == null) || own == Outcome.CHANGED || first == Outcome.CHANGED;
                call.site.resultLasted |= own == Outcome.UNCHANGED && first == Outcome.UNCHANGED;
            }
        }
    }
}
