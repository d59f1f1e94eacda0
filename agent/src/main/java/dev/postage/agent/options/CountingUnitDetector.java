package dev.postage.agent.options;

import dev.postage.agent.instrument.plan.CountingUnit;
import java.util.Locale;
import jdk.internal.misc.VM;

/**
 * Infers from the JVM's flags whether every method runs as bytecode. That is so in the interpreter, and with C1 if
 * intrinsics are disabled and no other flag enables some again. The flags are only verified at exit, because the
 * management beans that report them load a hundred classes.
 */
public final class CountingUnitDetector {
    private static final String[] STEERING = {
        "-XX:ControlIntrinsic=", "-XX:CompileCommandFile=", "-XX:CompilerDirectivesFile="
    };

    private CountingUnitDetector() {}

    public static CountingUnit of(AgentOptions options) {
        if (options.unit().isPresent()) {
            return options.unit().get();
        }
        // a JVM can also lack a compiler without any flag
        boolean noCompiler = System.getProperty("java.vm.info", "").startsWith("interpreted mode");
        return noCompiler ? CountingUnit.INSTRUCTIONS : ofFlags(VM.getRuntimeArguments());
    }

    /** @param arguments in the order in which the JVM has read them, including those from files and the environment */
    static CountingUnit ofFlags(String[] arguments) {
        boolean interpreted = last(arguments, "-Xint", "-Xmixed", "-Xcomp").equals("-Xint");
        return interpreted || (usesOnlyC1(arguments) && intrinsicsOff(arguments))
                ? CountingUnit.INSTRUCTIONS
                : CountingUnit.OUTSIDE_INTRINSICS;
    }

    private static boolean usesOnlyC1(String[] arguments) {
        String mode = last(arguments, "-XX:CompilationMode=");
        boolean tiered = !last(arguments, "-XX:+TieredCompilation", "-XX:-TieredCompilation")
                .startsWith("-XX:-");
        boolean stopsAtC1 = last(arguments, "-XX:TieredStopAtLevel=").endsWith("=1");
        return mode.endsWith("=quick-only") || (tiered && stopsAtC1 && !mode.contains("=high-only"));
    }

    /** The last argument with one of these prefixes, which overrides the earlier ones; empty if there is none. */
    private static String last(String[] arguments, String... prefixes) {
        String last = "";
        for (String argument : arguments) {
            for (String prefix : prefixes) {
                last = argument.startsWith(prefix) ? argument : last;
            }
        }
        return last;
    }

    static boolean intrinsicsOff(String[] arguments) {
        boolean off = false;
        for (String argument : arguments) {
            off |= argument.startsWith("-XX:DisableIntrinsic=");
            if (steers(argument)) {
                return false;
            }
        }
        return off;
    }

    private static boolean steers(String argument) {
        for (String option : STEERING) {
            if (argument.startsWith(option)) {
                return true;
            }
        }
        // most compile commands have nothing to do with intrinsics
        return argument.startsWith("-XX:CompileCommand=")
                && argument.toLowerCase(Locale.ROOT).contains("intrinsic");
    }
}
