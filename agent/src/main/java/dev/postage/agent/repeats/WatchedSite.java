package dev.postage.agent.repeats;

import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.CallEffects;
import java.util.Arrays;

/** The statistics of one call site, or the number of messages that a method has begun. A race only loses a sample. */
final class WatchedSite {
    /** A call that takes fewer instructions is too cheap for its result to be worth reusing. */
    static final int CHEAP = 150;

    private static final int CALLS_UNTIL_CHEAP = 16;
    private static final int MOST_STEPS = 500_000;
    private static final int MOST_LOG_ARGUMENTS = 8;

    /** By class number and number within the class. */
    private static volatile WatchedSite[][] all = {};

    final String name;
    final int traits;

    /** A hash of the called method. */
    final int callee;

    // whether the call gets a JDBC connection, or calls a method of one
    final boolean connects;
    final boolean usesConnection;

    final Tally repeats = new Tally();
    final Tally queries = new Tally();
    long calls;

    /** How many of the {@link #calls} were inside a repeated call, whose saving includes them. */
    long inRepeats;

    /** The number of steps spent on this site's digests. */
    long steps;

    /** Whether a call has had a side effect, or a different result for the same input. */
    boolean spoilt;

    /** Whether a result was changed later, and so could not have been shared. */
    boolean resultChanged;

    /** Whether a result has been seen unchanged at the end of its message. */
    boolean resultLasted;

    private final Tally constant = new Tally();
    private final Tally text = new Tally();
    private final Tally sample = new Tally();
    private final Tally reads = new Tally();

    /**
     * A hash table of the digests of parsed inputs, each followed by the digest of its message's input; null if the
     * call parses nothing.
     */
    private final long[] parsed;

    private boolean costly;
    private long firstFiles;
    private long firstReader;
    private boolean readerVaried;
    private long firstOutcome;
    private boolean parserVaried;
    private long firstInput;
    private boolean inputVaried;
    private boolean outcomeVaried;
    private long latestCost;

    /** The numbers of a {@link RepeatedCall}. */
    static final class Tally {
        long chances;
        long times;
        long instructions;
        WatchedSite other;

        void add(WatchedSite first, long cost) {
            other = other == null ? first : other;
            times++;
            instructions += cost;
        }
    }

    private WatchedSite(String name, int traits) {
        this.name = name;
        this.traits = traits;
        this.callee = name.isEmpty()
                ? 0
                : (name.substring(name.lastIndexOf(SourceSite.SEPARATOR))
                                + name.substring(name.indexOf('('), name.indexOf(SourceSite.SEPARATOR)))
                        .hashCode();
        this.parsed = CallEffects.parses(name.substring(name.lastIndexOf('#') + 1)) ? new long[64] : null;
        this.connects = name.endsWith("#getConnection");
        this.usesConnection = name.contains("java.sql.Connection#") && has(RepeatedCall.RECEIVER);
        this.costly = has(RepeatedCall.OPENS) || connects;
    }

    /**
     * Finds or creates a site; the caller need not be muted. The name is empty if the site is a method rather than a
     * call.
     */
    static WatchedSite of(int classNumber, int number, String name, int traits) {
        WatchedSite known = find(classNumber, number);
        if (known != null) {
            return known;
        }
        PostageThread muted = PostageThreads.mute();
        try {
            return add(classNumber, number, new WatchedSite(name, traits));
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    static WatchedSite find(int classNumber, int number) {
        WatchedSite[] ofClass = classNumber < all.length ? all[classNumber] : null;
        return ofClass == null || number >= ofClass.length ? null : ofClass[number];
    }

    private static synchronized WatchedSite add(int classNumber, int number, WatchedSite site) {
        all = classNumber < all.length ? all : Arrays.copyOf(all, 2 * classNumber + 1);
        WatchedSite[] ofClass = all[classNumber] == null ? new WatchedSite[0] : all[classNumber];
        all[classNumber] = number < ofClass.length ? ofClass : Arrays.copyOf(ofClass, 2 * number + 1);
        if (all[classNumber][number] == null) {
            all[classNumber][number] = site;
        }
        return all[classNumber][number];
    }

    boolean has(int trait) {
        return (traits & trait) != 0;
    }

    boolean isCheap() {
        return !costly && calls >= CALLS_UNTIL_CHEAP;
    }

    boolean isWorthDigests() {
        return !spoilt && steps < MOST_STEPS;
    }

    void costs(long instructions) {
        costly |= instructions >= CHEAP;
        sample.add(null, instructions);
    }

    /** Whether two costs are within 5 %, since hash tables and filled caches make equal work differ a little. */
    static boolean isSameCost(long one, long other) {
        return 20 * Math.abs(one - other) <= one;
    }

    /**
     * Whether a call may be parsing a text needlessly. Tests reuse sample payloads, so a text that came with the
     * message only counts if the call compiles it.
     */
    boolean mayParse(String text, StringBuilder payload) {
        // look only for the start of the text, because the rest may be encoded or missing from the payload
        return parsed != null
                && steps < MOST_STEPS
                && (name.contains("#compile")
                        || name.endsWith("Expression")
                        || payload.indexOf(text.substring(0, Math.min(text.length(), 32))) < 0);
    }

    /** Notes that a library has made an object from a text, given a digest of the message's own input. */
    void hasParsed(WatchedCall call, long input) {
        int place = (int) call.input & (parsed.length - 2);
        text.chances++;
        if (parsed[place] == call.input) {
            parserVaried |= parsed[place + 1] != input;
            text.add(call.fixedCaller(), call.cost);
        }
        parsed[place] = call.input;
        parsed[place + 1] = input;
    }

    /**
     * Notes a call whose operands are fixed.
     *
     * @param outcome a digest of its input and result
     * @param input a digest of the message's own input
     */
    void runsWithFixedOperands(long outcome, long cost, long input, WatchedSite enclosing) {
        if (constant.chances++ == 0) {
            firstOutcome = outcome;
            firstInput = input;
        }
        inputVaried |= input != firstInput;
        outcomeVaried |= outcome != firstOutcome;
        if (isSameCost(cost, latestCost)) {
            constant.add(enclosing, cost);
        }
        latestCost = cost;
    }

    /**
     * Notes which files a library has opened for a call whose operands are fixed.
     *
     * @param files a digest of their names and versions; 0 if there were none, or if they may have changed
     * @param input a digest of the message's own input
     */
    void reads(long files, long cost, long input, WatchedSite enclosing) {
        if (reads.chances++ == 0) {
            firstFiles = files;
            firstReader = input;
        }
        readerVaried |= input != firstReader;
        if (files != 0 && files == firstFiles) {
            reads.add(enclosing, cost);
        }
    }

    static synchronized String findings() {
        StringBuilder lines = new StringBuilder();
        for (WatchedSite[] ofClass : all) {
            // calls are numbered in the order of the code, so the arguments of a logger come just before it
            int nextLog = Integer.MAX_VALUE;
            for (int i = ofClass == null ? -1 : ofClass.length - 1; i >= 0; i--) {
                WatchedSite site = ofClass[i];
                if (site != null) {
                    lines.append(
                            nextLog - i <= MOST_LOG_ARGUMENTS ? site.line(RepeatedCall.Kind.SAMPLE, site.sample) : "");
                    nextLog = site.has(RepeatedCall.LOGS) ? i : nextLog;
                    site.addTo(lines);
                }
            }
        }
        return lines.toString();
    }

    private void addTo(StringBuilder lines) {
        if (!costly) {
            return;
        }
        if (has(RepeatedCall.OPENS)) {
            lines.append(inputVaried && !outcomeVaried && !spoilt ? line(RepeatedCall.Kind.FILE, constant) : "");
            return;
        }

        boolean pure = !spoilt && !resultChanged && resultLasted;
        lines.append(line(RepeatedCall.Kind.QUERY, queries));
        lines.append(pure ? line(RepeatedCall.Kind.REPEAT, repeats) : "");
        if (readerVaried && reads.times == reads.chances) {
            lines.append(line(RepeatedCall.Kind.FILE, reads));
            return;
        }
        lines.append(parserVaried ? line(RepeatedCall.Kind.SAME_TEXT, text) : "");
        // a test may well build the same object each time
        boolean fixed = !outcomeVaried && (inputVaried || !has(RepeatedCall.OF_THIS));
        lines.append(pure && fixed ? line(RepeatedCall.Kind.CONSTANT, constant) : "");
    }

    private String line(RepeatedCall.Kind kind, Tally tally) {
        String other = tally.other == null ? "" : tally.other.name;
        long watched = tally == constant ? constant.chances + inRepeats : tally == reads ? reads.chances : calls;
        return tally.times > 0
                ? new RepeatedCall(kind, name, other, watched, tally.chances, tally.times, tally.instructions).line()
                : "";
    }
}
