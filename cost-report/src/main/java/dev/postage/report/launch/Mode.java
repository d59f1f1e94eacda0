package dev.postage.report.launch;

import dev.postage.agent.flags.FastMode;
import dev.postage.agent.flags.Flag;
import dev.postage.agent.flags.MeasuredJvmFlags;
import java.util.List;
import java.util.Locale;

/** The two ways to run a measured JVM so that no method is replaced by an intrinsic, which could not be counted. */
public enum Mode {
    /** Interpreter only: the reference. */
    XINT {
        @Override
        List<Flag> flags(JavaHome java) {
            return MeasuredJvmFlags.interpreted();
        }

        @Override
        List<String> intrinsics(JavaHome java) {
            return FastMode.knows(java.feature()) ? FastMode.intrinsics(java.feature()) : List.of();
        }
    },
    /** The C1 compiler with every intrinsic off: several times faster, with the same counts. */
    FAST {
        @Override
        List<Flag> flags(JavaHome java) {
            return fast(java).flags();
        }

        @Override
        List<String> intrinsics(JavaHome java) {
            return fast(java).intrinsics();
        }

        private static FastMode fast(JavaHome java) {
            VmCapabilities check = VmCapabilities.of(java);
            return check.fast().orElseThrow(() -> new IllegalStateException(check.reason()));
        }
    };

    abstract List<Flag> flags(JavaHome java);

    /** The intrinsics that a run in this mode reports as on or off; empty if they are not known for this release. */
    abstract List<String> intrinsics(JavaHome java);

    /** The quickest mode that is exact on this installation. */
    public static Mode quickest(JavaHome java) {
        return FAST.exactOn(java) ? FAST : XINT;
    }

    /** Whether it is exact on this installation. */
    public boolean exactOn(JavaHome java) {
        return this == XINT || VmCapabilities.of(java).fast().isPresent();
    }

    /** Why {@link #FAST} is not exact on this installation, as a clause; empty when it is. */
    public static String whyNotFast(JavaHome java) {
        return VmCapabilities.of(java).reason();
    }

    /** Its name on the command line and in results. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return word();
    }
}
