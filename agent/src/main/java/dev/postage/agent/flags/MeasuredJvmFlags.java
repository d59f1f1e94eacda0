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
        return List.of(new Flag("-Xint", "the interpreter runs each bytecode of each method as it stands"));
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
            new Flag(
                    "-Xshare:off",
                    "not every installation has a class archive, and one may fail to map: then start-up differs"),
            new Flag("-XX:ActiveProcessorCount=4", "pools and striped counters take their size from the processors"),
            new Flag("-XX:+UnlockExperimentalVMOptions", "the next flag is an experimental one in JDK 17 to 25"),
            // the default, 5, draws from a generator that other VM threads draw from too: 1 start in 5 differs on 17
            new Flag(
                    "-XX:hashCode=3",
                    "identity hash codes are 1, 2, 3 and so on: hash tables of objects look the same"),
            new Flag(
                    "-Xbatch",
                    "background compilation changes the addresses of symbols, and with them the order of class loading"),
            new Flag("-XX:-UseDynamicNumberOfCompilerThreads", "compiler threads come and go as the machine allows"),
            new Flag(
                    "-XX:SymbolTableSize=1048576",
                    "a symbol table that never has to be resized by a background thread"),
            new Flag("-XX:StringTableSize=1048576", "the same for the table of strings"),
            new Flag("-XX:-MethodFlushing", "what is thrown out of the code cache depends on time"),
            new Flag(
                    "-XX:SweeperThreshold=100",
                    "from JDK 20 on, so much new code in the cache, in per cent, has the collector run: it clears"
                            + " references"),
            new Flag("-da", "assertions count as work; JDK ones are off with the next flag"),
            new Flag("-dsa", "the JDK's own assertions count as work"));

    /** Avoids garbage collections, because they clear soft and weak references. */
    private static final List<Flag> COLLECTION = List.of(
            new Flag("-XX:+UseSerialGC", "the VM picks a collector by the machine's size"),
            new Flag(
                    "-XX:MetaspaceSize=512m",
                    "no collection for the sake of class metadata either: it clears what refers weakly to classes"),
            new Flag("-Xss4m", "instrumented methods need up to four times the stack"));

    /** Formatting, collation and encoding run different code in different locales. */
    private static final List<Flag> LANGUAGE = List.of(
            new Flag("-Duser.language=en", "the default locale"),
            new Flag("-Duser.country=US", "the default locale"),
            new Flag("-Duser.timezone=UTC", "the default time zone, and when daylight saving begins"),
            new Flag("-Dfile.encoding=UTF-8", "the default charset"),
            new Flag("-Dsun.jnu.encoding=UTF-8", "how file names become strings"),
            new Flag("-Dstdout.encoding=UTF-8", "how printed text is encoded, from JDK 19 on"),
            new Flag("-Dstderr.encoding=UTF-8", "how printed text is encoded, from JDK 19 on"));

    private static final List<Flag> NOTHING_LEFT = List.of(
            new Flag("-XX:-UsePerfData", "no file for monitoring tools, which a killed JVM would leave behind"),
            new Flag("-XX:+DisableAttachMechanism", "no other tool joins in the middle of a run"),
            new Flag("-XX:+ErrorFileToStderr", "a crash report is part of the captured output, not a file"),
            new Flag("-XX:-CreateCoredumpOnCrash", "no core file"));
}
