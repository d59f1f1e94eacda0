package dev.postage.report.launch.classpath;

import static java.util.Map.entry;

import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;

/**
 * Finds calls of the JDK methods whose bytecode never runs, because even HotSpot's interpreter replaces them with machine code.
 * The agent sees nothing of such a call, so this reads the class files of the methods that did run. {@code Reference.get} is left
 * out: it is a plain getter, and nearly every program reaches it through a {@code ThreadLocal}.
 */
public final class UncountedCalls {
    /** The first release of Java whose interpreter replaces each method. */
    private static final Map<String, Integer> REPLACED_SINCE = Map.ofEntries(
            entry("java.lang.Math.abs(D)D", 17),
            entry("java.lang.Math.cbrt(D)D", 25),
            entry("java.lang.Math.cos(D)D", 17),
            entry("java.lang.Math.exp(D)D", 17),
            entry("java.lang.Math.fma(DDD)D", 17),
            entry("java.lang.Math.fma(FFF)F", 17),
            entry("java.lang.Math.log(D)D", 17),
            entry("java.lang.Math.log10(D)D", 17),
            entry("java.lang.Math.pow(DD)D", 17),
            entry("java.lang.Math.sin(D)D", 17),
            entry("java.lang.Math.sinh(D)D", 26),
            entry("java.lang.Math.sqrt(D)D", 17),
            entry("java.lang.Math.tan(D)D", 17),
            entry("java.lang.Math.tanh(D)D", 25),
            entry("java.lang.StrictMath.sqrt(D)D", 17),
            entry("java.lang.Float.float16ToFloat(S)F", 21),
            entry("java.lang.Float.floatToFloat16(F)S", 21));

    private static final String CRC32C = "java.util.zip.CRC32C";

    private final int javaRelease;
    private final SortedSet<String> found = new TreeSet<>();

    private UncountedCalls(int javaRelease) {
        this.javaRelease = javaRelease;
    }

    /**
     * The replaced methods that these methods have a call to, sorted, as in {@code java.lang.Math.pow}. The call may be on a branch
     * that was not taken. Calls made by the JDK's own classes are not found, except for the loops of {@code CRC32C}.
     *
     * @param executed the methods that ran for each message
     * @param fingerprint of their run
     */
    public static List<String> in(Set<MethodKey> executed, ClassFiles classes, Fingerprint fingerprint) {
        UncountedCalls calls = new UncountedCalls(
                Runtime.Version.parse(fingerprint.entries().getOrDefault("java.runtime.version", "17"))
                        .feature());
        if (executed.stream().anyMatch(UncountedCalls::isBulkChecksum)) {
            calls.found.add(CRC32C + ".update");
        }
        Set<String> names = executed.stream().map(MethodKey::className).collect(Collectors.toSet());
        classes.findAll(names, calls.javaRelease).values().forEach(file -> calls.scan(file, executed));
        return List.copyOf(calls.found);
    }

    private static boolean isBulkChecksum(MethodKey method) {
        return method.className().equals(CRC32C)
                && method.name().equals("update")
                && !method.descriptor().equals("(I)V");
    }

    private void scan(byte[] classFile, Set<MethodKey> executed) {
        try {
            MethodCalls.forEach(new ClassReader(classFile), executed::contains, (caller, callee) -> add(callee));
        } catch (RuntimeException unreadable) {
            // the class file is newer than ASM, or damaged; this note is no reason to lose the measurement
            return;
        }
    }

    private void add(MethodKey callee) {
        String name = callee.className() + "." + callee.name();
        if (javaRelease >= REPLACED_SINCE.getOrDefault(name + callee.descriptor(), Integer.MAX_VALUE)) {
            found.add(name);
        }
    }
}
