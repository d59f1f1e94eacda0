package dev.postage.agent.instrument;

import dev.postage.agent.instrument.classfile.ClassFileHeader;
import dev.postage.agent.instrument.classfile.Descriptors;
import dev.postage.agent.instrument.classfile.InstrumentationException;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.clock.ClockCalls;
import dev.postage.agent.instrument.clock.ClockMethodVisitor;
import dev.postage.agent.instrument.clock.ContactCalls;
import dev.postage.agent.instrument.clock.StartupRaceCalls;
import dev.postage.agent.instrument.lines.LineScanner;
import dev.postage.agent.instrument.metric.ClassMetrics;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.instrument.metric.RepeatEmitter;
import dev.postage.agent.instrument.plan.CoroutineCalls;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.instrument.plan.Detail;
import dev.postage.agent.instrument.plan.MeteredClass;
import dev.postage.agent.instrument.rewrite.BenchmarkStubVisitor;
import dev.postage.agent.instrument.rewrite.MutingMethodVisitor;
import dev.postage.agent.library.CallEffects;
import dev.postage.agent.sites.ClassSites;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassTooLargeException;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.ConstantDynamic;
import net.bytebuddy.jar.asm.MethodTooLargeException;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.TypePath;
import net.bytebuddy.jar.asm.TypeReference;

/**
 * Adds counting code to a class file. Thread-safe.
 *
 * <p>Instrumenting can make the JVM accept a corrupted class, because ASM drops the parts that it does not read. A
 * method with unbalanced monitors, which no compiler generates, is not counted exactly.
 */
public final class ClassInstrumenter {
    private static final int VERSION = 6;

    private final DeliveryPoints deliveries;
    private final CountingUnit unit;
    private final CounterLayout layout;
    private final boolean timed;
    private final boolean tracksContacts;
    private final List<Probe> probes;

    /**
     * @param timed whether clock reads go to the virtual clock
     * @param tracksContacts whether contacts with the outside world are reported
     * @param probes what counts the built-in metrics
     */
    public ClassInstrumenter(
            DeliveryPoints deliveries,
            CountingUnit unit,
            CounterLayout layout,
            boolean timed,
            boolean tracksContacts,
            List<Probe> probes) {
        this.deliveries = deliveries;
        this.unit = unit;
        this.layout = layout;
        this.timed = timed;
        this.tracksContacts = tracksContacts;
        this.probes = List.copyOf(probes);
    }

    /**
     * Initialises the classes that only some class files need, such as records. Doing that while the program runs would use up its identity hash
     * codes, but only in a JVM that doesn't find such a class in the class cache.
     */
    public static void initializeRarelyUsed() throws ClassNotFoundException {
        for (Class<?> type : List.of(
                Descriptors.class,
                StartupRaceCalls.class,
                InstrumentedClass.Gap.class,
                CoroutineCalls.class,
                MutingMethodVisitor.class,
                BenchmarkStubVisitor.class,
                RepeatEmitter.class,
                CallEffects.class,
                TypePath.class,
                TypeReference.class,
                ConstantDynamic.class,
                MethodTooLargeException.class,
                ClassTooLargeException.class)) {
            Class.forName(type.getName());
        }
        for (String name :
                List.of(".RecordComponentWriter", ".Attribute$Set", ".CurrentFrame", ".SymbolTable$LabelEntry")) {
            Class.forName(ClassWriter.class.getPackageName().concat(name));
        }
    }

    /**
     * Instruments a class.
     *
     * @throws InstrumentationException if the class file is unreadable or would exceed a limit of the JVM
     */
    public InstrumentedClass instrument(byte[] classFile) {
        return instrument(classFile, ClassMetrics.NONE);
    }

    /** Instruments a class that also counts extra metrics. */
    public InstrumentedClass instrument(byte[] classFile, ClassMetrics metrics) {
        return instrument(classFile, metrics, Detail.NONE);
    }

    /**
     * Instruments a class in more detail. {@code LINES} needs counting by call path, and the other details need
     * buffers.
     */
    public InstrumentedClass instrument(byte[] classFile, ClassMetrics metrics, Detail detail) {
        ClassFileHeader.require(classFile);
        try {
            OffsetReader reader = new OffsetReader(classFile);
            ClockCalls clock = timed ? ClockCalls.of(reader.getClassName()) : ClockCalls.REAL;
            Optional<LineScanner> lines = detail == Detail.LINES || detail == Detail.CALLS
                    ? Optional.of(LineScanner.of(reader))
                    : Optional.empty();
            Optional<MeteredClass> meters = detail != Detail.NONE && detail != Detail.LINES
                    ? Optional.of(new MeteredClass(classFile, detail))
                    : Optional.empty();
            return instrument(reader, clock, metrics, lines, meters);
        } catch (ClassTooLargeException e) {
            throw new InstrumentationException(
                    "instrumenting it would exceed the limit of 65535 constants per class", e);
        } catch (InstrumentationException e) {
            throw e;
        } catch (RuntimeException e) {
            throw ClassFileHeader.unreadable(e);
        }
    }

    private InstrumentedClass instrument(
            OffsetReader reader,
            ClockCalls clock,
            ClassMetrics metrics,
            Optional<LineScanner> lines,
            Optional<MeteredClass> meters) {
        SizeFallback fallback = new SizeFallback(lines.isPresent() || meters.isPresent());
        Optional<InstrumentedClass> instrumented = Optional.empty();
        while (instrumented.isEmpty()) {
            instrumented = attempt(reader, clock, metrics, lines, meters, fallback);
        }
        return instrumented.get();
    }

    /** Returns empty if the result was too large, and the fallback has given something up. */
    private Optional<InstrumentedClass> attempt(
            OffsetReader reader,
            ClockCalls clock,
            ClassMetrics metrics,
            Optional<LineScanner> lines,
            Optional<MeteredClass> meters,
            SizeFallback fallback) {
        ClassScanner scan = new ClassScanner(deliveries, unit, layout, clock, reader, emitters(reader));
        // reading frames is slow, and they are optional only in class files of version 50
        boolean look = reader.readUnsignedShort(VERSION) == Opcodes.V1_6;
        reader.accept(scan, ClassReader.SKIP_DEBUG | (look ? 0 : ClassReader.SKIP_FRAMES));
        ClassWriter writer = new ClassWriter(reader, 0);
        int numberOffset = scan.facts().isEmpty() ? -1 : numberOffset(reader, writer);
        reader.accept(
                new ClassRewriter(tracked(writer), scan, metrics, lines, meters, fallback, timed),
                ClassReader.EXPAND_FRAMES);
        ClassSites sites =
                scan.context().sites().build(scan.context().className().replace('/', '.'));
        InstrumentedClass.Extent extent =
                new InstrumentedClass.Extent(sites.slots(), sites.methods().size());
        Optional<byte[]> written = write(writer, sites, fallback);
        return written.isEmpty()
                ? Optional.empty()
                : Optional.of(new InstrumentedClass(
                        written.get(), numberOffset, extent, sites, fallback.tooLarge(), fallback.gaps()));
    }

    private static Optional<byte[]> write(ClassWriter writer, ClassSites sites, SizeFallback fallback) {
        try {
            return Optional.of(writer.toByteArray());
        } catch (MethodTooLargeException e) {
            if (!fallback.shrinkMethod(e.getMethodName() + e.getDescriptor(), sites)) {
                throw e;
            }
        } catch (ClassTooLargeException e) {
            if (!fallback.shrinkClass(sites)) {
                throw e;
            }
        }
        return Optional.empty();
    }

    /**
     * Lets the probes inspect a class that is being loaded, even if it is excluded or comes from the cache.
     *
     * @param className internal name with slashes
     * @return the delivery points and {@code inside} methods that may be in the class, as text for its cache key; empty
     *     if there are none
     * @throws InstrumentationException if the class file is unreadable
     */
    public String inspect(String className, byte[] classFile) {
        ClassFileHeader.require(classFile);
        try {
            ClassReader reader = new ClassReader(classFile);
            for (int i = 0; i < probes.size(); i++) {
                probes.get(i).inspect(className, reader);
            }
            return deliveries.namedIn(reader);
        } catch (RuntimeException e) {
            throw ClassFileHeader.unreadable(e);
        }
    }

    private MetricEmitter[] emitters(ClassReader reader) {
        ProbedClass type = new ProbedClass(reader.getClassName(), reader, unit);
        List<MetricEmitter> emitters = new ArrayList<>();
        for (Probe probe : probes) {
            Optional<MetricEmitter> emitter = probe.emitterFor(type);
            if (emitter.isPresent()) {
                emitters.add(emitter.get());
            }
        }
        return emitters.toArray(new MetricEmitter[0]);
    }

    /**
     * Redirects the clock reads of an excluded class and makes it report contacts, without counting anything.
     *
     * @return the same array if there is nothing to change
     * @throws IllegalArgumentException if ASM can't read the class file, for example because its version is too new
     */
    public byte[] withoutCounting(byte[] classFile) {
        if (!tracksContacts) {
            return classFile;
        }
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        ClockCalls clock = timed ? ClockCalls.of(reader.getClassName()) : ClockCalls.REAL;
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, tracked(writer)) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        MethodVisitor written = cv.visitMethod(access, name, descriptor, signature, exceptions);
                        return new ClockMethodVisitor(written, clock);
                    }
                },
                0);
        return writer.toByteArray();
    }

    private ClassVisitor tracked(ClassVisitor writer) {
        return tracksContacts ? ContactCalls.in(writer) : writer;
    }

    /** Appends the placeholder for the class number to the constant pool, and returns the offset of its value. */
    private static int numberOffset(ClassReader reader, ClassWriter writer) {
        if (writer.newConst(CounterCalls.CLASS_NUMBER) < reader.getItemCount()) {
            throw new InstrumentationException("it contains the constant " + CounterCalls.CLASS_NUMBER
                    + ", which the agent reserves as a placeholder");
        }
        return reader.header + 1;
    }
}
