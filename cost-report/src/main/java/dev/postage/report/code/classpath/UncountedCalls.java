package dev.postage.report.code.classpath;

import static java.util.Map.entry;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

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

    private UncountedCalls() {}

    /**
     * The replaced methods that these methods have a call to, sorted, as in {@code java.lang.Math.pow}. The call may be on a branch
     * that was not taken. Calls made by the JDK's own classes are not found, except for the loops of {@code CRC32C}.
     *
     * @param executed the methods that ran for each message
     */
    public static List<String> in(Set<MethodKey> executed, ClassFiles classes) {
        int javaRelease = classes.javaRelease();
        SortedSet<String> found = new TreeSet<>();
        if (executed.stream().anyMatch(UncountedCalls::isBulkChecksum)) {
            found.add(CRC32C + ".update");
        }
        for (ClassFile file : classes.declaring(executed)) {
            for (ClassFile.Call call : file.callsOf(executed::contains)) {
                String name = call.callee().className() + "." + call.callee().name();
                if (javaRelease
                        >= REPLACED_SINCE.getOrDefault(name + call.callee().descriptor(), Integer.MAX_VALUE)) {
                    found.add(name);
                }
            }
        }
        return List.copyOf(found);
    }

    private static boolean isBulkChecksum(MethodKey method) {
        return method.className().equals(CRC32C)
                && method.name().equals("update")
                && !method.descriptor().equals("(I)V");
    }
}
