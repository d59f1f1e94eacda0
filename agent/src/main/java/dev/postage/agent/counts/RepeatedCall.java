package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the agent saw of one call in the messages that it watched. It holds no value, and no digest of one. A call is
 * named as by {@link InclusiveCost#join}, with the callee's descriptor and a {@link SourceSite}.
 *
 * @param other the call that first did the work, or for a constant input the enclosing call; empty if there is none
 * @param calls how many of its calls were watched
 * @param chances how many of those could have been of this kind, as by following another call of the same method
 * @param times how many were
 * @param instructions what those cost
 */
public record RepeatedCall(
        Kind kind, String call, String other, long calls, long chances, long times, long instructions) {
    /** The entry of the fingerprint that has a {@link #line} for each. */
    public static final String ENTRY = "program.repeats";

    /** A trait of a call: its operands come from constants and fields alone. */
    public static final int FIXED = 1;

    /** Some of those depend on {@code this} or on a local variable. */
    public static final int OF_THIS = 2;

    public static final int VOID = 4;
    public static final int RECEIVER = 8;

    /** The call opens a file or a resource. */
    public static final int OPENS = 16;

    /** The call goes to a logger. */
    public static final int LOGS = 32;

    /** The call is static, and may use the static state of a library. */
    public static final int GLOBAL = 64;

    private static final String SEPARATOR = "\u0002";

    /** What was the same. */
    public enum Kind {
        /** Its input, result and cost, in one message. */
        REPEAT,

        /** A query with its parameters, in one message. */
        QUERY,

        /** Its input, result and cost, in all messages. */
        CONSTANT,

        /** The file or resource that it opens, in all messages. */
        FILE,

        /** A text that it parses, and its other input, in different messages that do not contain that text. */
        SAME_TEXT,

        /** Nothing: it only gives the cost of a call that may be an argument of a logger. */
        SAMPLE
    }

    public String line() {
        return String.join(SEPARATOR, kind.name(), call, other, "" + calls, "" + chances, "" + times, "" + instructions)
                + "\n";
    }

    /** Reads those of a fingerprint. Lines that a later release may have written are left out. */
    public static List<RepeatedCall> in(Map<String, String> fingerprint) {
        List<RepeatedCall> all = new ArrayList<>();
        for (String line : fingerprint.getOrDefault(ENTRY, "").split("\n", -1)) {
            String[] fields = line.split(SEPARATOR, -1);
            if (line.matches("(REPEAT|QUERY|CONSTANT|FILE|SAME_TEXT|SAMPLE)(\\x02[^\\x02]*){2}(\\x02\\d{1,18}){4}")) {
                all.add(new RepeatedCall(
                        Kind.valueOf(fields[0]),
                        fields[1],
                        fields[2],
                        Long.parseLong(fields[3]),
                        Long.parseLong(fields[4]),
                        Long.parseLong(fields[5]),
                        Long.parseLong(fields[6])));
            }
        }
        return all;
    }
}
