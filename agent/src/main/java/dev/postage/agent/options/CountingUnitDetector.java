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
        String how = System.getProperty("java.vm.info", "");
        if (how.startsWith("interpreted mode")) {
            return CountingUnit.INSTRUCTIONS;
        }
        return how.contains("emulated-client") && intrinsicsOff(VM.getRuntimeArguments())
                ? CountingUnit.INSTRUCTIONS
                : CountingUnit.OUTSIDE_INTRINSICS;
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
