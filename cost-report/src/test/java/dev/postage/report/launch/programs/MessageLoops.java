package dev.postage.report.launch.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A scenario that has no delivery point, with the loop that its first argument selects. Its first messages cost more,
 * as in a library.
 */
public final class MessageLoops {
    private static final int WARM_UP = 7;
    private static final int MISSING_CLASSES = 2_000;

    private static final char[] PART = {'p', 'a', 'r', 't'};
    private static final StringBuilder LAST = new StringBuilder(1_000);

    private MessageLoops() {}

    public static void main(String[] arguments) {
        int messages = Integer.parseInt(arguments[1]);
        switch (arguments[0]) {
            case "inline" -> {
                for (int i = 0; i < messages; i++) {
                    LAST.setLength(0);
                    for (int part = 0; part < (i < WARM_UP ? 9 : 3); part++) {
                        LAST.append(String.valueOf(PART));
                    }
                }
            }
            case "stream" -> IntStream.range(0, messages).forEach(i -> write(i < WARM_UP ? 9 : 3));
            case "late" -> IntStream.range(0, messages).forEach(i -> write(i < WARM_UP || i == 190 ? 9 : 3));
            case "prepared" -> prepared(messages);
            case "leaking" -> LAST.append(collect(messages));
            case "summing" -> {
                for (int i = 0; i < messages; i++) {
                    write(3);
                }
                LAST.append(collect(10 + messages / 4));
            }
            case "phases" -> IntStream.range(0, messages).forEach(i -> Phases.ALL[2 * i / messages].run());
            case "hashing" -> takeHashCodes(messages);
            case "forwards", "backwards" -> lookForClasses(arguments[0].equals("forwards"));
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    /** Only a local variable holds the arrays, and it is out of scope when the method returns. */
    private static long collect(int arrays) {
        try {
            Object[] chain = {};
            for (int i = 0; i < arrays; i++) {
                chain = new Object[] {chain, new int[0], new int[0], new int[0]};
                LAST.setLength(0);
            }
            return chain.length;
        } finally {
            LAST.setLength(0);
        }
    }

    /** Two kinds of messages that cost the same, and that the agent cannot take for laps. */
    private static final class Phases {
        static final Runnable[] ALL = {Phases::buy, Phases::sell};

        static void buy() {
            LAST.setLength(0);
        }

        static void sell() {
            LAST.setLength(0);
        }
    }

    private static void prepared(int messages) {
        List<Integer> sizes = new ArrayList<>(1_000);
        for (int i = 0; i < messages; i++) {
            write(1);
            sizes.add(i < WARM_UP ? 9 : 3);
        }
        for (int size : sizes) {
            write(size);
        }
    }

    /** Fails if anything else uses up one of the sequential identity hash codes. */
    private static void takeHashCodes(int messages) {
        int last = System.identityHashCode(new Object());
        for (int i = 0; i < messages; i++) {
            if (System.identityHashCode(new Object()) != ++last) {
                throw new IllegalStateException("a hash code was taken before message " + i);
            }
        }
    }

    private static void write(int parts) {
        LAST.setLength(0);
        for (int part = 0; part < parts; part++) {
            LAST.append(String.valueOf(PART));
        }
    }

    private static void lookForClasses(boolean forwards) {
        for (int i = 0; i < MISSING_CLASSES; i++) {
            try {
                Class.forName("missing.Type" + (forwards ? i : MISSING_CLASSES - 1 - i));
            } catch (ClassNotFoundException expected) {
                LAST.setLength(0);
            }
        }
    }
}
