package dev.postage.agent.flags;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which intrinsics to disable so that compiled code runs the same bytecode as the interpreter. That is all of
 * them, except those that the interpreter has too and a few frequently called native methods.
 */
final class DisabledIntrinsics {
    /**
     * The intrinsics that have no bytecode, or a single {@code return} that the caller counts. The JVM needs some of
     * them.
     */
    private static final Pattern NOT_COUNTED = Pattern.compile(
            "_arraycopy|_currentThread|_Object_init|_Continuation_.*|_(Phantom)?Reference_(?!reachabilityFence).*");

    /** The interpreter's generic method entries, which either run the method's bytecode or have none to run. */
    private static final Set<String> SHAPES = Set.of(
            "zerolocals",
            "zerolocals_synchronized",
            "native",
            "native_synchronized",
            "empty",
            "accessor",
            "getter",
            "setter",
            "abstract");

    private static final Pattern NATIVE =
            Pattern.compile("java_(util_zip_CRC32|lang_Thread|lang_ref)_.*|java_lang_(Float|Double)_.*Bits.*");

    /** Matches the class and method in a specific entry, such as {@code java_lang_math_sin}. */
    private static final Pattern METHOD = Pattern.compile("java_(?:lang|util_zip)_([A-Za-z0-9]+)_(\\w+)");

    private DisabledIntrinsics() {}

    /**
     * Returns the names in alphabetical order.
     *
     * @throws InterpreterOnlyException if the interpreter replaces a method that has no known intrinsic; this class
     *     then needs an update for the new release
     */
    static List<String> of(LibJvm vm) throws InterpreterOnlyException {
        if (vm.entries().isEmpty()) {
            throw new InterpreterOnlyException("its JVM library does not list the interpreter's intrinsics");
        }
        Set<String> off = new TreeSet<>(vm.intrinsics());
        off.removeIf(name -> NOT_COUNTED.matcher(name).matches());
        for (String entry : vm.entries()) {
            if (!SHAPES.contains(entry) && !NATIVE.matcher(entry).matches() && !off.removeAll(replaced(entry))) {
                throw new InterpreterOnlyException(
                        "its interpreter has an intrinsic that Postage does not know: " + entry);
            }
        }
        return List.copyOf(off);
    }

    /**
     * Returns the possible names of the entry's intrinsic, such as {@code _dsin}, {@code _fmaD} or
     * {@code _updateBytesCRC32C}.
     */
    private static Set<String> replaced(String entry) {
        Matcher method = METHOD.matcher(entry);
        if (!method.matches()) {
            return Set.of();
        }
        String name = method.group(2);
        return Set.of("_d" + name, "_" + name, "_" + name + method.group(1));
    }
}
