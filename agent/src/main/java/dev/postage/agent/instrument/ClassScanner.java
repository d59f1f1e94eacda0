package dev.postage.agent.instrument;

import dev.postage.agent.instrument.clock.ClockCalls;
import dev.postage.agent.instrument.counting.CallPathEmitter;
import dev.postage.agent.instrument.jacoco.ProbeFilter;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.ProbeSlotScan;
import dev.postage.agent.instrument.plan.ClassContext;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.instrument.rewrite.MainLocalsVisitor;
import dev.postage.agent.instrument.scan.Intrinsics;
import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.instrument.scan.MethodScanner;
import dev.postage.agent.instrument.scan.MixScanner;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The first pass over a class, which collects the {@link MethodFacts} that the second pass needs. */
final class ClassScanner extends ClassVisitor {
    private final List<MethodFacts> facts = new ArrayList<>();
    private final List<String> volatileFields = new ArrayList<>();
    private final DeliveryPoints deliveries;
    private final CountingUnit unit;
    private final CounterLayout layout;
    private final ClockCalls clock;
    private final ClassReader reader;
    private final MetricEmitter[] probes;
    private ClassContext context;

    ClassScanner(
            DeliveryPoints deliveries,
            CountingUnit unit,
            CounterLayout layout,
            ClockCalls clock,
            ClassReader reader,
            MetricEmitter[] probes) {
        super(Opcodes.ASM9);
        this.deliveries = deliveries;
        this.unit = unit;
        this.layout = layout;
        this.clock = clock;
        this.reader = reader;
        this.probes = probes;
    }

    ClassContext context() {
        return context;
    }

    DeliveryPoints deliveries() {
        return deliveries;
    }

    /** The emitters of the probes that instrument the class. */
    MetricEmitter[] probes() {
        return probes;
    }

    /** Whether the method has a body. */
    static boolean hasCode(int access) {
        return (access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0;
    }

    /** The facts about each method that has code, in the order of the class file. */
    List<MethodFacts> facts() {
        return facts;
    }

    @Override
    public void visit(int version, int access, String name, String signature, String superName, String[] interfaces) {
        context = new ClassContext(
                name, superName, interfaces, version & 0xFFFF, deliveries, unit, layout, clock, reader);
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        context.annotate(descriptor);
        return null;
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        if ((access & Opcodes.ACC_VOLATILE) != 0) {
            volatileFields.add(name);
        }
        return null;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if (!hasCode(access)) {
            return null;
        }
        if (MainLocalsVisitor.isMain(name, descriptor)) {
            context.foundMain();
        }
        MethodFacts found = new MethodFacts();
        facts.add(found);
        boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        MethodVisitor scan = new MixScanner(
                new MethodScanner(found, isStatic, context.constructorScan(name)),
                found,
                context.className(),
                name,
                volatileFields);
        return new ProbeFilter(
                layout == CounterLayout.PATHS
                        ? new ProbeSlotScan(
                                new CallPathEmitter.Scan(found, scan),
                                found,
                                probes,
                                context.className(),
                                access,
                                name,
                                descriptor)
                        : scan);
    }

    @Override
    public void visitEnd() {
        for (MethodFacts found : facts) {
            if (!found.framed && !found.singlePath()) {
                context.framesLacking();
            }
            if (Intrinsics.candidate(found)) {
                context.hasCandidates();
            }
        }
    }
}
