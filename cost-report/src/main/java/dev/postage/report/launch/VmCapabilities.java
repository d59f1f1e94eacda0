package dev.postage.report.launch;

import dev.postage.agent.flags.FastMode;
import dev.postage.agent.flags.Flag;
import dev.postage.agent.flags.InterpreterOnlyException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which modes the VM of an installation can be counted in. The result is computed once for each installation.
 *
 * @param fast the fast mode; empty if it is not known to be exact on this VM
 * @param reason why it is not, as a clause; otherwise empty
 * @param name the name of the VM if it is not HotSpot, and so cannot be counted at all
 */
record VmCapabilities(Optional<FastMode> fast, String reason, Optional<String> name) {
    private static final Map<JavaHome, VmCapabilities> CACHE = new ConcurrentHashMap<>();
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<String> HOTSPOT = List.of("HotSpot", "OpenJDK");

    static VmCapabilities of(JavaHome java) {
        return CACHE.computeIfAbsent(java, VmCapabilities::detect);
    }

    private static VmCapabilities detect(JavaHome java) {
        try {
            FastMode mode = FastMode.of(java.home(), java.feature());
            // the VM is known to start with the listed intrinsics off; any other list has to be tried
            boolean listed = FastMode.knows(java.feature())
                    && FastMode.intrinsics(java.feature()).equals(mode.intrinsics());
            return listed ? exact(mode) : verify(java, mode);
        } catch (InterpreterOnlyException e) {
            return new VmCapabilities(Optional.empty(), e.getMessage(), otherName(version(java, List.of())));
        }
    }

    /** The VM's name unless it is HotSpot. Empty too if the VM did not start, for example for lack of memory. */
    private static Optional<String> otherName(PlainRunner.Attempt version) {
        if (!version.started() || version.lines().isEmpty()) {
            return Optional.empty();
        }
        String last = version.lines().getLast();
        return Optional.of(last.replaceAll(" \\(build .*", ""))
                .filter(name -> HOTSPOT.stream().noneMatch(name::contains));
    }

    private static VmCapabilities exact(FastMode mode) {
        return new VmCapabilities(Optional.of(mode), "", Optional.empty());
    }

    private static VmCapabilities verify(JavaHome java, FastMode mode) {
        PlainRunner.Attempt attempt =
                version(java, mode.flags().stream().map(Flag::word).toList());
        if (attempt.started()) {
            return exact(mode);
        }
        String output =
                FailureReason.line(attempt.lines()).map(FailureReason::quoted).orElse("it printed nothing");
        String reason = "it does not start with the flags of fast mode: " + output;
        return new VmCapabilities(Optional.empty(), reason, Optional.empty());
    }

    private static PlainRunner.Attempt version(JavaHome java, List<String> options) {
        PlainJvm jvm = new PlainJvm(java, Map.of(), Path.of(System.getProperty("java.io.tmpdir")));
        try (Cleanup cleanup = new Cleanup()) {
            return new PlainRunner(jvm, new ScenarioLauncher(Optional.empty(), LIMIT, cleanup)).attempt(options);
        } catch (LaunchException e) {
            return new PlainRunner.Attempt(false, List.of(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new PlainRunner.Attempt(false, List.of("interrupted"));
        }
    }
}
