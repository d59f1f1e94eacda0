package dev.postage.agent.it;

import dev.postage.agent.flags.FastMode;
import dev.postage.agent.flags.Flag;
import dev.postage.agent.flags.InterpreterOnlyException;
import dev.postage.agent.flags.MeasuredJvmFlags;
import java.util.List;
import java.util.TreeSet;

/** How the JVM executes bytecode; in both ways each executed instruction passes the agent's counters. */
enum Mode {
    /** The reference: nothing but the interpreter. */
    INTERPRETER {
        @Override
        List<String> flags(int feature) {
            return words(MeasuredJvmFlags.interpreted());
        }

        @Override
        String compiler() {
            return "none";
        }

        @Override
        String intrinsicsOff(int feature) {
            return "";
        }
    },

    /** The first compiler only, and no method body replaced by one the compiler knows itself. */
    FIRST_COMPILER {
        @Override
        List<String> flags(int feature) {
            return words(fast(feature).flags());
        }

        @Override
        String compiler() {
            return "C1";
        }

        @Override
        String intrinsicsOff(int feature) {
            return String.join(",", new TreeSet<>(fast(feature).intrinsics()));
        }

        private static FastMode fast(int feature) {
            try {
                return FastMode.of(TestJdk.of(feature).home(), feature);
            } catch (InterpreterOnlyException e) {
                throw new AssertionError("JDK " + feature + " has no fast mode", e);
            }
        }
    };

    abstract List<String> flags(int feature);

    /** How the agent names the compiler. */
    abstract String compiler();

    /** How the agent names the intrinsics that are off. */
    abstract String intrinsicsOff(int feature);

    /** The flags as they stand on a command line. */
    static List<String> words(List<Flag> flags) {
        return flags.stream().map(Flag::word).toList();
    }
}
