package dev.postage.report.cost;

/**
 * A likely reason why the same program gives different counts. It is guessed from the name of a method and never
 * proven.
 */
public enum Cause {
    /** The program does something else when it is told another number of messages. */
    NUMBER_OF_MESSAGES(
            "number of messages",
            "The program uses the number it is given while it handles messages: read it once, before."),
    /** Order or collisions in a hash table with salted or changing hash codes. */
    HASH_ORDER(
            "hash order",
            "A table's order follows from hash codes that differ in each JVM: give keys a hashCode of their own, or take a"
                    + " LinkedHashMap."),
    /** Hash codes made from object identity. */
    IDENTITY_HASH(
            "identity hash",
            "Threads that start together get identity hash codes in another order each time: give keys a hashCode of their own,"
                    + " or start the threads one after the other."),
    /** The time, as a number or as a seed. */
    CLOCK(
            "clock",
            "The program looks at the time while it handles messages: give it a java.time.Clock that stands still."),
    /** Work done when time has passed. */
    TIMER(
            "timers",
            "Work is due when time has passed: switch the timer off for the measurement, or make its interval long."),
    /** References that a collection clears, and how much memory is free. */
    COLLECTION(
            "garbage collection",
            "Work follows a collection of garbage: take fewer messages, so that none is needed, or replace weak and soft"
                    + " references."),
    /** The number of the process. */
    PROCESS(
            "process number",
            "The process's number is in the work: leave it out, as from log lines and names of files."),
    /** A port that the system has chosen. */
    PORT("port number", "A port that the system chose is in the work: give the program a fixed one."),
    /** The order in which a file system shows what is in a folder. */
    DIRECTORY("order of a folder", "A folder is listed, whose order is the file system's: sort what is found."),
    /** Random numbers, or seeds taken from the clock. */
    RANDOM("random", "Random numbers are drawn while messages are handled: give the generator a fixed seed."),
    /** Work done once, at the first use, whenever that is. */
    LAZY_INITIALISATION(
            "lazy initialisation",
            "Something is made at its first use, sooner or later: use it once before the first message, or take more messages."),
    /** Classes looked for and defined, which falls to whichever thread comes first. */
    CLASS_LOADING(
            "class loading",
            "Classes are loaded while messages are handled, by whichever thread comes first: handle some messages before those"
                    + " that count."),
    /** Threads that wait for each other, retry, or hand over work. */
    CONTENTION(
            "contention",
            "Threads race for a value or wait for each other, and whoever comes second does more: handle messages on one"
                    + " thread, and leave their hand-over out with --inside your handler or with --threads."),
    /** Threads that are started, and what a thread does first. */
    THREAD_START(
            "thread start",
            "Threads are started while messages are handled: let the pool start them before, with a fixed size."),
    /** Input that arrives in pieces of changing size. */
    INPUT_ARRIVAL(
            "arrival of input",
            "Input arrives in pieces of changing size: let all of it wait before the program starts, or read it from a file."),
    /** A hash table that is made larger, or whose chains have become longer or shorter. */
    TABLE_GROWTH(
            "hash table growth",
            "A table grows with the messages: make it as large as it will be, or let entries go; a limit has to allow for it"
                    + " otherwise."),
    /** An array, or a list or buffer on one, that is made larger. */
    ARRAY_GROWTH(
            "array growth",
            "A list or buffer grows with the messages: make it as large as it will be, or empty it after each."),
    /** Work that becomes more with each message, as walking over all that were handled. */
    GROWTH(
            "growth with N",
            "A message costs more the more came before: look for a list of all messages that is walked through or never"
                    + " emptied."),
    /** Work that only some messages cause, as when a buffer is full. */
    NOW_AND_THEN(
            "work now and then",
            "Some messages do more, as when a buffer is full: take a number of messages that such work divides."),
    /** No known cause. */
    UNKNOWN(
            "unknown",
            "Look at what the method does that could differ between two JVMs; --repeat 5 shows how often it does, and postage"
                    + " flame who calls it.");

    private final String label;
    private final String remedy;

    Cause(String label, String remedy) {
        this.label = label;
        this.remedy = remedy;
    }

    /** The cause in words. */
    public String label() {
        return label;
    }

    /** What to do about it in a test with {@code @MessageCost}, in a sentence. */
    public String remedyInTest() {
        return switch (this) {
            case CONTENTION ->
                "Threads race for a value or wait for each other: handle messages on one thread, or name the"
                        + " handler with inside in @MessageCost, which leaves the handover out.";
            case UNKNOWN -> "Look at what the method does that could differ between two JVMs.";
            default -> remedy;
        };
    }

    /** What to do about it, in a sentence. */
    public String remedy() {
        return remedy;
    }
}
