package dev.postage.report.render.text;

import java.util.List;

/** What the numbers of every report mean, for readers who have seen none before. */
public final class MeaningWords {
    private MeaningWords() {}

    /** Whole sentences, a paragraph each, without names from outside. */
    public static List<String> paragraphs() {
        return List.of(
                "Instructions are bytecode instructions executed, objects are the objects and arrays allocated, bytes are their"
                        + " size as the VM lays them out. All Java code that works on a message is counted, the JDK's"
                        + " included.",
                "Steady is what one more message costs for ever: the difference of two runs in fresh JVMs, one with twice as"
                        + " many messages as the other, over that difference in messages; of numbers that vary, what a JVM"
                        + " spends on each message in the middle of its run. Cold is the whole run of one"
                        + " message: the start of the program and its first message.",
                "These numbers are work that the program asks for. They are not CPU time, and not what is left on the heap"
                        + " once a compiler has optimised the code: fewer instructions usually are faster, but a"
                        + " benchmark has to show it.",
                "An exact number is a property of the program: the same program with the same input on the same build of the"
                        + " JDK costs the same on every machine and under any load.");
    }
}
