package dev.postage.report.measure.compiled;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ProbeJar;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.recording.AsyncProfilerLibrary;
import dev.postage.report.measure.recording.Recording;
import dev.postage.report.runs.CompiledCode.Refusal;
import dev.postage.report.runs.CompiledCode.Survivor;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.timing.CompiledProbe;
import dev.postage.timing.ContactGuard;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;

/**
 * Runs a counted program once more, with the optimising compiler and {@link CompiledProbe}. Each method waits for its
 * compilation, so that the JVM makes the same decisions however busy the machine is.
 *
 * @param runner has a folder of its own
 * @param marked the class that calls the probe
 */
record CompiledJvm(PlainRunner runner, ScenarioPlan plan, Cost cost, ClassFile marked) {
    /** The compiler takes a method after 5,000 calls, and recompiles it after a few surprises. */
    private static final long LEAST_WINDOW = 10_000;

    /** Recording an allocation takes a few microseconds. */
    private static final long MOST_PROFILED_OBJECTS = 500_000;

    private static final String INCOMPLETE = "its JVM ended without a complete result";

    private static final List<String> PROBE = List.of(
            CompiledProbe.class.getName(),
            ContactGuard.class.getName(),
            "one.profiler.AsyncProfiler",
            "one.profiler.AsyncProfilerMXBean",
            "one.profiler.Counter");

    /**
     * What the JVM has shown.
     *
     * @param bytes a total over the messages of the steady cost
     */
    record Outcome(long bytes, Set<Refusal> refusals, Optional<List<Survivor>> survivors) {}

    /** @param profiledBytes what the profiled messages allocated; negative if there is no profile */
    private record Reading(long bytes, long profiledBytes) {}

    /** How many messages it handles: two windows, then those for the profile, and as many again for that to end in. */
    static long messages(Cost cost) {
        return 2 * window(cost) + 2 * cost.figures().messages();
    }

    /** A multiple of the steady messages, and so of a replayed file. */
    private static long window(Cost cost) {
        long steady = cost.figures().messages();
        return Math.ceilDiv(LEAST_WINDOW, steady) * steady;
    }

    /**
     * Runs the JVM.
     *
     * @throws LaunchException if the program fails, or did not handle the messages as planned
     */
    Outcome run() throws LaunchException, InterruptedException {
        try {
            Optional<Path> profiler = cost.figures().steady().blocks() <= MOST_PROFILED_OBJECTS
                    ? AsyncProfilerLibrary.ofThisMachine().unpacked(runner.folder())
                    : Optional.empty();
            Reading reading = probed(
                    profiler,
                    List.of(
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:+LogCompilation",
                            "-XX:LogFile=" + log(),
                            // exact lines for the profiler, which is loaded when the code has been compiled
                            "-XX:+DebugNonSafepoints",
                            "--enable-native-access=ALL-UNNAMED"));
            return new Outcome(
                    reading.bytes,
                    refusals(),
                    reading.profiledBytes < 0 ? Optional.empty() : survivors(reading.profiledBytes));
        } catch (IOException | XMLStreamException _) {
            throw new LaunchException(INCOMPLETE);
        } finally {
            // it has the program's command line
            TempFolder.removeAll(log());
        }
    }

    /**
     * What the same messages allocate in a JVM that removes no object, as a total over the messages of the steady cost.
     *
     * @throws LaunchException as {@link #run}
     */
    long unoptimisedBytes() throws LaunchException, InterruptedException {
        try {
            return probed(Optional.empty(), PlainJvm.SHORT_LIVED).bytes;
        } catch (IOException _) {
            throw new LaunchException(INCOMPLETE);
        }
    }

    private Reading probed(Optional<Path> profiler, List<String> flags)
            throws IOException, LaunchException, InterruptedException {
        writeSettings(profiler);
        Files.deleteIfExists(file(CompiledProbe.RESULT));
        List<String> options = options(flags);
        try {
            runner.run(plan, messages(cost), options);
        } catch (LaunchException _) {
            String event = Files.exists(file(ContactGuard.HALTED))
                    ? "was stopped before it wrote a file or reached another process"
                    : "failed or timed out";
            throw new LaunchException("the program " + event + " when it was given " + messages(cost) + " messages");
        }
        return reading();
    }

    private void writeSettings(Optional<Path> library) throws IOException {
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file(CompiledProbe.SETTINGS)))) {
            out.writeUTF(marked.name().replace('.', '/'));
            out.writeInt(marked.bytes().length);
            out.write(marked.bytes());
            out.writeLong(window(cost));
            out.writeLong(library.isPresent() ? cost.figures().messages() : 0);
            out.writeUTF(library.map(Path::toString).orElse(""));
            out.writeUTF("start,alloc=1,jfr," + AsyncProfilerLibrary.NO_SECRETS + ",file=" + recording());
            GuardedJdk.write(runner.java().home(), out);
        }
    }

    private List<String> options(List<String> flags) throws LaunchException {
        List<String> options = new ArrayList<>(List.of(
                "-Xbatch",
                "-XX:CompileCommand=quiet",
                // its rare branches would otherwise discard the compiled code of its caller
                "-XX:CompileCommand=dontinline," + CompiledProbe.class.getName() + "::*"));
        options.addAll(flags);
        // a JVM would choose its collector by the size of the machine
        if (plan.program().words().stream().noneMatch(word -> word.matches("-XX:\\+Use\\w+GC"))) {
            options.add("-XX:+UseG1GC");
        }
        options.addAll(ProbeJar.options(runner.folder(), PROBE, runner.folder().toString()));
        return options;
    }

    private Reading reading() throws IOException, LaunchException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file(CompiledProbe.RESULT)))) {
            long handled = in.readLong();
            // a loop passes its head once more when it ends
            if (handled != messages(cost) && handled != messages(cost) + 1) {
                throw new LaunchException("it began " + handled + " messages when it was asked for " + messages(cost));
            }
            if (!in.readBoolean()) {
                throw new LaunchException("its messages do not all run on one platform thread");
            }
            long bytes =
                    Math.ceilDiv(in.readLong(), window(cost) / cost.figures().messages());
            return new Reading(bytes, in.readLong());
        }
    }

    private Set<Refusal> refusals() throws IOException, XMLStreamException {
        // the log has the command line in the platform's encoding, which this reader replaces where it is no UTF-8
        try (Reader log = new InputStreamReader(Files.newInputStream(log()), StandardCharsets.UTF_8)) {
            return CompilationLog.refusals(log, ranAndIsOwn());
        }
    }

    private Optional<List<Survivor>> survivors(long bytes) throws IOException {
        return AllocationProfile.survivors(Recording.read(recording()), bytes, ranAndIsOwn());
    }

    /** Whether a method has the name of an own method that the messages ran. */
    private Predicate<MethodKey> ranAndIsOwn() {
        OwnCode own = OwnCode.of(cost.runs().fingerprint());
        Set<String> names = cost.methods().keySet().stream()
                .filter(method -> own.declares(method) && !method.className().contains("$$Lambda"))
                .map(MethodKey::qualifiedName)
                .collect(Collectors.toSet());
        return method -> names.contains(method.qualifiedName());
    }

    private Path log() {
        return file("compilation.log");
    }

    private Path recording() {
        return file("allocations.jfr");
    }

    private Path file(String name) {
        return runner.folder().resolve(name);
    }
}
