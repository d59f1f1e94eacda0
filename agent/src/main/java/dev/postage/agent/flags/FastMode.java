package dev.postage.agent.flags;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Flags under which the first compiler counts what the interpreter counts.
 *
 * <p>An intrinsic replaces a counted body by machine code, so the count would depend on when the method was compiled.
 * Which intrinsics there are differs with each release, and the JVM refuses to start with a name it does not know: the
 * names are read from the JVM's own library. Those of two releases stand in a file beside this class, one a line, and hold
 * for every update that accepts them: flags are part of the baselines that were recorded with them, and what updates add is
 * for the second compiler.
 *
 * @param intrinsics the names of those that are off, in the order of the flag
 */
public record FastMode(List<String> intrinsics) {
    public FastMode {
        intrinsics = List.copyOf(intrinsics);
    }

    /**
     * The mode for an installation, the library of which is read: this takes some 40 ms.
     *
     * @param home its folder
     * @param feature its feature version
     * @throws InterpreterOnlyException when the mode is not known to be exact there
     */
    public static FastMode of(Path home, int feature) throws InterpreterOnlyException {
        if (!knows(feature)) {
            return new FastMode(DisabledIntrinsics.of(LibJvm.in(home)));
        }
        List<String> listed = intrinsics(feature);
        try {
            LibJvm vm = LibJvm.in(home);
            return new FastMode(vm.intrinsics().containsAll(listed) ? listed : DisabledIntrinsics.of(vm));
        } catch (InterpreterOnlyException unreadable) {
            return new FastMode(listed);
        }
    }

    /** Whether the names for this feature version stand in a file. */
    public static boolean knows(int feature) {
        return FastMode.class.getResource(file(feature)) != null;
    }

    /**
     * The flags for a feature version whose names stand in a file.
     *
     * @throws IllegalArgumentException when they do not
     */
    public static List<Flag> flags(int feature) {
        return new FastMode(intrinsics(feature)).flags();
    }

    /**
     * The names for a feature version that stand in a file.
     *
     * @throws IllegalArgumentException when they do not
     */
    public static List<String> intrinsics(int feature) {
        try (InputStream names = FastMode.class.getResourceAsStream(file(feature))) {
            if (names == null) {
                throw new IllegalArgumentException("no intrinsics listed for feature version " + feature);
            }
            return new String(names.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String file(int feature) {
        return "intrinsics-" + feature + ".txt";
    }

    /** The flags for its JVM. */
    public List<Flag> flags() {
        return List.of(
                new Flag(
                        "-XX:TieredStopAtLevel=1",
                        "the second compiler removes allocations and merges work, the first does not"),
                new Flag(
                        "-XX:CICompilerCount=1",
                        "of several compiler threads any may be the one, and each leaves other gaps in memory behind"),
                new Flag(
                        "-XX:ReservedCodeCacheSize=240m",
                        "the first compiler alone gets 48 MB, which woven code may fill: then compiling ends for good"),
                new Flag(
                        "-XX:C1MaxInlineSize=77",
                        "counting makes a method longer: those of 35 bytes, the default, are still inlined"),
                new Flag("-XX:C1InlineStackLimit=16", "and some 8 stack slots, where the default allows 5"),
                new Flag("-XX:C1MaxInlineLevel=2", "deeper, the compiler takes longer than what runs gains by it"),
                new Flag("-XX:+UnlockDiagnosticVMOptions", "the next flag is a diagnostic one"),
                new Flag(
                        "-XX:DisableIntrinsic=" + String.join(",", intrinsics),
                        "a method whose body is replaced runs uncounted once it is compiled"));
    }
}
