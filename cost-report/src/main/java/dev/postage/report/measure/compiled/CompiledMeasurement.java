package dev.postage.report.measure.compiled;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.ExecutedCodeDigest;
import dev.postage.report.code.classes.MethodLengths;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricType;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.CompiledCode.Stored;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadTotals;
import dev.postage.report.verdict.CompiledChange;
import dev.postage.report.verdict.Judged;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Decides whether a scenario's compiled code is measured, taken from its baseline or left unknown, and does that.
 *
 * @param runner has made the scenario's counted runs
 * @param judged the verdict on the counts alone
 * @param announce is told how many messages a JVM is about to handle
 */
public record CompiledMeasurement(ScenarioRunner runner, ScenarioPlan plan, Judged judged, LongConsumer announce) {
    /** Compiled code runs these in a few seconds. */
    private static final long MOST_INSTRUCTIONS = 5_000_000_000L;

    /** The program waits for each compilation, which takes some seconds for this many methods. */
    private static final int MOST_METHODS = 1_500;

    /** With any of these, a message is more than one thread's work, or takes real time. */
    private static final Set<MetricType> BEYOND_ONE_THREAD =
            Set.of(MetricType.HANDOFFS, MetricType.THREADS_STARTED, MetricType.WAITS, MetricType.BACKGROUND);

    /**
     * What is known about the compiled code; empty if nothing depends on it.
     *
     * @param afresh whether the user wants it measured in any case, as for a new baseline
     */
    public Optional<Compilation> result(boolean afresh) throws InterruptedException {
        boolean limited = plan.rules().metrics().contains(Compilation.BYTES.label());
        if (plan.isTest() || BenchmarkCase.isOne(plan)) {
            return Optional.<Compilation>of(new Compilation.Unknown("it is a test or a benchmark"))
                    .filter(_ -> limited);
        }
        Optional<Stored> saved = CompiledChange.savedFor(judged).flatMap(entry -> Stored.in(entry.fingerprint()));
        if (!afresh && !limited && saved.isEmpty()) {
            return CompiledChange.couldWaive(judged)
                    ? Optional.of(
                            new Compilation.Unknown(obstacle().orElse("the baseline has no figure to compare with")))
                    : Optional.empty();
        }
        return Optional.of(
                obstacle().isPresent() ? new Compilation.Unknown(obstacle().get()) : known(saved.filter(_ -> !afresh)));
    }

    /** Why the program cannot be measured, as a clause; empty if it can. */
    private Optional<String> obstacle() {
        Cost cost = judged.cost();
        Counts steady = cost.figures().steady();
        long perMessage = steady.instructions() / cost.figures().messages();
        if (plan.needsBroker() || runner.hasReachedOut(plan)) {
            return Optional.of("it writes files or talks to other processes");
        }
        if (runner.hasDrawnRandomNumbers(plan)) {
            return Optional.of("it draws random numbers without a seed");
        }
        if (!cost.exact()) {
            return Optional.of("its counts are not exact");
        }
        if (BEYOND_ONE_THREAD.stream().anyMatch(metric -> steady.extra(metric.key()) > 0)
                || busyThreads(cost.runs()) > 1) {
            return Optional.of("its messages wait, or use several threads");
        }
        if (perMessage > MOST_INSTRUCTIONS / CompiledJvm.messages(cost)
                || cost.methods().size() > MOST_METHODS) {
            return Optional.of("warming it up would take too long");
        }
        return Optional.empty();
    }

    private static long busyThreads(RunSet runs) {
        Map<String, ThreadTotals> earlier = runs.lower().activity().totals();
        return runs.upper().activity().totals().entrySet().stream()
                .filter(thread -> thread.getValue().included())
                .filter(thread -> !earlier.containsKey(thread.getKey())
                        || earlier.get(thread.getKey()).counts().blocks() + runs.messages() / 100
                                < thread.getValue().counts().blocks())
                .count();
    }

    private Compilation known(Optional<Stored> saved) throws InterruptedException {
        Cost cost = judged.cost();
        ClassFiles classes = new ClassFiles(
                plan.program().classPath(), cost.runs().fingerprint().javaRelease());
        Set<MethodKey> executed = cost.methods().keySet();
        // other data can lead the same code along other paths
        Counts steady = cost.figures().steady();
        String digest = ExecutedCodeDigest.of(executed, classes.declaring(executed))
                .add(steady.instructions())
                .add(steady.blocks())
                .add(steady.bytes())
                .hex();
        if (saved.isPresent() && saved.get().digest().equals(digest)) {
            Recorded entry = CompiledChange.savedFor(judged).orElseThrow();
            return new Compilation.Known(CompiledCode.unchanged(Compilation.BYTES.of(entry.asSaved()), saved.get()));
        }
        try {
            CompiledJvm jvm = jvm(classes);
            announce.accept(CompiledJvm.messages(cost));
            CompiledJvm.Outcome outcome = jvm.run();
            Set<MethodKey> own = executed.stream()
                    .filter(OwnCode.of(cost.runs().fingerprint())::declares)
                    .collect(Collectors.toSet());
            Set<MethodKey> longMethods =
                    classes.longerThan(MethodLengths.LONGEST_INLINED, own).keySet();
            CompiledCode code =
                    CompiledCode.of(outcome.bytes(), outcome.refusals(), outcome.survivors(), digest, longMethods);
            return new Compilation.Known(
                    CompiledChange.needsUnoptimisedBytes(judged, code.bytes())
                            ? code.withUnoptimisedBytes(jvm.unoptimisedBytes())
                            : code);
        } catch (LaunchException e) {
            return new Compilation.Unknown(e.getMessage());
        }
    }

    private CompiledJvm jvm(ClassFiles classes) throws LaunchException {
        Optional<MessageMarker> marker = MessageMarker.of(plan.rules(), judged.cost());
        Optional<ClassFile> file = marker.flatMap(at -> classes.read(at.method().className()));
        if (file.isEmpty()) {
            throw new LaunchException("its messages do not begin in one known method. Name that with --delivery");
        }
        ClassFile marked =
                ClassFile.of(marker.get().insertedInto(file.get().bytes())).orElseThrow();
        return new CompiledJvm(runner.uncounted(), plan, judged.cost(), marked);
    }
}
