package dev.postage.agent.flags;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which intrinsics have to be off so that compiled code runs the bytecode that the interpreter runs: all but those in whose
 * place the interpreter runs code of its own as well, and but native methods that programs call often.
 */
final class DisabledIntrinsics {
    /** Without bytecode, or with a single {@code return} that is counted where it is called. The VM needs some of them. */
    private static final Pattern NOT_COUNTED =
            Pattern.compile("_arraycopy|_currentThread|_Object_init|_Continuation_.*|_(Phantom)?Reference_.*");

    /** Ways of the interpreter to run methods of a shape, whose bytecode is counted or which have none. */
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

    /** The class and the method of another kind, such as {@code java_lang_math_sin}. */
    private static final Pattern METHOD = Pattern.compile("java_(?:lang|util_zip)_([A-Za-z0-9]+)_(\\w+)");

    private DisabledIntrinsics() {}

    /**
     * The names in the order of the alphabet.
     *
     * @throws InterpreterOnlyException when the interpreter replaces a method for which no intrinsic is found: a new
     *     release needs a look, and an addition here
     */
    static List<String> of(LibJvm vm) throws InterpreterOnlyException {
        if (vm.entries().isEmpty()) {
            throw new InterpreterOnlyException("its library does not say what the interpreter replaces");
        }
        Set<String> off = new TreeSet<>(vm.intrinsics());
        off.removeIf(name -> NOT_COUNTED.matcher(name).matches());
        for (String entry : vm.entries()) {
            if (!SHAPES.contains(entry) && !NATIVE.matcher(entry).matches() && !off.removeAll(replaced(entry))) {
                throw new InterpreterOnlyException(
                        "its interpreter replaces " + entry + ", which Postage does not know");
            }
        }
        return List.copyOf(off);
    }

    /** What the intrinsic may be called: {@code _dsin}, {@code _fmaD} or {@code _updateBytesCRC32C}. */
    private static Set<String> replaced(String entry) {
        Matcher method = METHOD.matcher(entry);
        if (!method.matches()) {
            return Set.of();
        }
        String name = method.group(2);
        return Set.of("_d" + name, "_" + name, "_" + name + method.group(1));
    }
}
