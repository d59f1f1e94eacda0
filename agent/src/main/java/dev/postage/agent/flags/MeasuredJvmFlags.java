package dev.postage.agent.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The flags that every measured JVM gets. A program's own flags come after them and take precedence. The independent
 * count that tests compare the agent with uses the same flags.
 */
public final class MeasuredJvmFlags {
    /** Maps a flag of ours to the program's flags that the JVM would refuse to combine it with. */
    private static final Map<String, Pattern> REFUSED = Map.of(
            "-XX:+UseSerialGC",
            Pattern.compile("-XX:\\+Use\\w+GC"),
            "-Xshare:off",
            Pattern.compile("-XX:AOT\\w+=.*"),
            "-XX:CICompilerCount=1",
            Pattern.compile("-XX:(TieredStopAtLevel=|CICompilerCount=|-TieredCompilation|CompilationMode=).*"));

    private MeasuredJvmFlags() {}

    /** Returns the flag for interpreter-only mode, which is the reference for all counts. */
    public static List<Flag> interpreted() {
        return List.of(new Flag("-Xint", "the interpreter executes every bytecode instruction, without optimising"));
    }

    /**
     * Returns the flags for a program, without those that conflict with its own.
     *
     * @param mode how bytecode is run: {@link #interpreted}, or {@link FastMode#flags}
     * @param options the program's own options
     */
    public static List<Flag> of(List<Flag> mode, List<String> options) {
        return all(mode, HeapFlags.beside(options)).stream()
                .filter(flag -> options.stream().noneMatch(option -> refused(flag, option)))
                .toList();
    }

    private static boolean refused(Flag flag, String option) {
        Pattern others = REFUSED.get(flag.word());
        return others != null && others.matcher(option).matches();
    }

    private static List<Flag> all(List<Flag> mode, HeapFlags heap) {
        List<Flag> flags = new ArrayList<>(mode);
        flags.addAll(MACHINE);
        flags.addAll(COLLECTION);
        flags.addAll(heap.flags());
        flags.addAll(LANGUAGE);
        flags.addAll(NOTHING_LEFT);
        return List.copyOf(flags);
    }

    /** Settings that would otherwise depend on the machine or on timing. */
    private static final List<Flag> MACHINE = List.of(
            new Flag("-Xshare:off", "start-up would depend on whether the JDK has a CDS archive and can map it"),
            new Flag(
                    "-XX:ActiveProcessorCount=4",
                    "thread pools and striped counters are sized by the number of processors"),
            new Flag(
                    "-XX:+UnlockExperimentalVMOptions", "unlocks the next flag, which is experimental in JDK 17 to 25"),
            // the default, 5, draws from a generator that other VM threads draw from too: 1 start in 5 differs on 17
            new Flag(
                    "-XX:hashCode=3",
                    "identity hash codes are 1, 2, 3 and so on, so hash tables have the same layout in every run"),
            new Flag(
                    "-Xbatch",
                    "background compilation changes the addresses of symbols, and with them the order of class loading"),
            new Flag(
                    "-XX:-UseDynamicNumberOfCompilerThreads",
                    "the number of compiler threads would depend on the machine"),
            new Flag(
                    "-XX:SymbolTableSize=1048576",
                    "a symbol table that never has to be resized by a background thread"),
            new Flag("-XX:StringTableSize=1048576", "the same for the string table"),
            new Flag("-XX:-MethodFlushing", "eviction from the code cache depends on timing"),
            new Flag(
                    "-XX:SweeperThreshold=100",
                    "since JDK 20, growth of the code cache by this percentage triggers a collection, which clears"
                            + " references"),
            new Flag("-da", "assertions would count as work; the next flag disables the JDK's"),
            new Flag("-dsa", "the JDK's own assertions count as work"));

    /** Avoids garbage collections, because they clear soft and weak references. */
    private static final List<Flag> COLLECTION = List.of(
            new Flag("-XX:+UseSerialGC", "the default collector depends on the size of the machine"),
            new Flag(
                    "-XX:MetaspaceSize=512m",
                    "avoids collections triggered by class metadata, which clear weak references to classes"),
            new Flag("-Xss4m", "instrumented methods need up to four times the stack"));

    /** Formatting, collation and encoding run different code in different locales. */
    private static final List<Flag> LANGUAGE = List.of(
            new Flag("-Duser.language=en", "the default locale"),
            new Flag("-Duser.country=US", "the default locale"),
            new Flag("-Duser.timezone=UTC", "the default time zone, and when daylight saving begins"),
            new Flag("-Dfile.encoding=UTF-8", "the default charset"),
            new Flag("-Dsun.jnu.encoding=UTF-8", "the encoding of file names"),
            new Flag("-Dstdout.encoding=UTF-8", "the encoding of console output, since JDK 19"),
            new Flag("-Dstderr.encoding=UTF-8", "the encoding of console output, since JDK 19"));

    private static final List<Flag> NOTHING_LEFT = List.of(
            new Flag("-XX:-UsePerfData", "no file for monitoring tools, which a killed JVM would leave behind"),
            new Flag("-XX:+DisableAttachMechanism", "no other tool can attach, unless a later flag allows it"),
            new Flag("-XX:+ErrorFileToStderr", "a crash report goes to the captured output instead of a file"),
            new Flag("-XX:-CreateCoredumpOnCrash", "no core file"));
}
