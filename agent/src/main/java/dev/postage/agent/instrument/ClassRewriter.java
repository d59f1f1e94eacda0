package dev.postage.agent.instrument;

import dev.postage.agent.instrument.clock.ClockMethodVisitor;
import dev.postage.agent.instrument.jacoco.ProbeFilter;
import dev.postage.agent.instrument.lines.LineDigests;
import dev.postage.agent.instrument.lines.LineScanner;
import dev.postage.agent.instrument.lines.LineSplitter;
import dev.postage.agent.instrument.metric.ClassMetrics;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.RepeatEmitter;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.JdkHooks;
import dev.postage.agent.instrument.plan.MeteredClass;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.rewrite.BenchmarkStubVisitor;
import dev.postage.agent.instrument.rewrite.CountingMethodVisitor;
import dev.postage.agent.instrument.rewrite.IterationVisitor;
import dev.postage.agent.instrument.rewrite.MainLocalsVisitor;
import dev.postage.agent.instrument.rewrite.MutingMethodVisitor;
import dev.postage.agent.instrument.scan.Intrinsics;
import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.library.Jmh;
import dev.postage.agent.library.Libraries;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The second pass over a class, which chooses how to rewrite each method that the {@link ClassScanner} has examined. */
final class ClassRewriter extends ClassVisitor {
    private final ClassScanner scan;
    private final ClassMetrics metrics;
    private final Optional<LineScanner> lines;
    private final Optional<MeteredClass> meters;
    private final SizeFallback fallback;
    private final boolean timed;
    private int bodies;
    private final RepeatEmitter.Numbers watched = new RepeatEmitter.Numbers();

    ClassRewriter(
            ClassVisitor next,
            ClassScanner scan,
            ClassMetrics metrics,
            Optional<LineScanner> lines,
            Optional<MeteredClass> meters,
            SizeFallback fallback,
            boolean timed) {
        super(Opcodes.ASM9, next);
        this.scan = scan;
        this.metrics = metrics;
        this.lines = lines;
        this.meters = meters;
        this.fallback = fallback;
        this.timed = timed;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor written = cv.visitMethod(access, name, descriptor, signature, exceptions);
        MethodVisitor rewriter = ClassScanner.hasCode(access) ? rewriter(written, access, name, descriptor) : written;
        return rewriter == written ? written : new ProbeFilter(rewriter, written);
    }

    private MethodVisitor rewriter(MethodVisitor written, int access, String name, String descriptor) {
        MethodVisitor next =
                timed ? new ClockMethodVisitor(written, scan.context().clock()) : written;
        MethodFacts facts = scan.facts().get(bodies++);
        if (!fallback.counts(name, descriptor)
                || ClassFilter.skipsBody(scan.context().className(), name, descriptor, facts)) {
            return next;
        }
        if (SizeFallback.hasNoRoom(facts)) {
            fallback.giveUp(name + descriptor);
            return next;
        }
        if (JdkHooks.followsAgent(scan.context().className(), name, descriptor)) {
            return new MutingMethodVisitor(next, CounterCalls.FOR_AGENT);
        }
        if (JdkHooks.freesBuffers(scan.context().className(), name)) {
            return new MutingMethodVisitor(next, CounterCalls.COUNTERS);
        }
        if (scan.deliveries().countsBenchmark()) {
            if (Jmh.isStub(scan.context().className(), name)) {
                return new BenchmarkStubVisitor(next, name, scan.deliveries().deliversBatches(), facts.nanoTimeCalls);
            }
            if (Jmh.isBlackhole(scan.context().className(), name)) {
                return new MutingMethodVisitor(next, CounterCalls.COUNTERS);
            }
        }
        Intrinsics.Body body = scan.context().body(name, facts);
        if (body == Intrinsics.Body.COUNTED) {
            MethodPlan plan = new MethodPlan(scan.context(), facts, access, name, descriptor, false);
            if (meters.isPresent() && fallback.splits(name, descriptor)) {
                plan.callbacks().meterIn(meters.get(), name.startsWith("<") && declaresTests());
            }
            MetricEmitter[] probes = fallback.probes(name, descriptor) ? scan.probes() : new MetricEmitter[0];
            probes = withRepeats(probes, plan);
            MethodVisitor counting = byLine(new CountingMethodVisitor(written, plan, metrics, probes), plan);
            // in this order, because an iteration decides whether the variables after it are kept
            MethodVisitor keeping = MainLocalsVisitor.around(counting, written, plan, scan.context());
            return IterationVisitor.around(keeping, written, plan, scan.context());
        }
        if (body == Intrinsics.Body.MUTED) {
            return new MutingMethodVisitor(next, CounterCalls.COUNTERS);
        }
        return facts.creating
                ? new CountingMethodVisitor(
                        written,
                        new MethodPlan(scan.context(), facts, access, name, descriptor, true),
                        ClassMetrics.NONE,
                        new MetricEmitter[0])
                : next;
    }

    /**
     * Puts a {@link RepeatEmitter} before the probes, because a call must be watched before any probe reports what it
     * does.
     */
    private MetricEmitter[] withRepeats(MetricEmitter[] probes, MethodPlan plan) {
        boolean ownCode = meters.isPresent() ? meters.get().isMainCode() : lines.isPresent();
        if (!ownCode
                || plan.direct()
                || plan.name().equals("<clinit>")
                || !fallback.splits(plan.name(), plan.descriptor())) {
            return probes;
        }
        MetricEmitter[] all = new MetricEmitter[probes.length + 1];
        all[0] = new RepeatEmitter(plan, watched, lines.isPresent());
        System.arraycopy(probes, 0, all, 1, probes.length);
        return all;
    }

    private boolean declaresTests() {
        for (MethodFacts method : scan.facts()) {
            if (Libraries.isTest(Set.of(), method.annotations, 0, "", "")) {
                return true;
            }
        }
        return scan.context().isSpec();
    }

    private MethodVisitor byLine(CountingMethodVisitor counting, MethodPlan plan) {
        Optional<LineDigests> found = lines.isPresent() && fallback.splits(plan.name(), plan.descriptor())
                ? lines.orElseThrow().linesOf(plan.name(), plan.descriptor())
                : Optional.empty();
        return found.isPresent() ? new LineSplitter(counting, found.get(), plan.facts()) : counting;
    }
}
