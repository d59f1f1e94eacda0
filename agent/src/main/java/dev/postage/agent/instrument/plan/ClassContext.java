package dev.postage.agent.instrument.plan;

import dev.postage.agent.instrument.classfile.SuperCallDetector;
import dev.postage.agent.instrument.clock.ClockCalls;
import dev.postage.agent.instrument.scan.ConstructorScanner;
import dev.postage.agent.instrument.scan.Intrinsics;
import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.library.GeneratedTests;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.library.handler.HandlerShape;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;

/** The settings and state that the methods of a class share while it is being instrumented. */
public final class ClassContext {
    private final String className;
    private final String superName;
    private final String[] interfaces;
    private final int version;
    private final DeliveryPoints deliveries;
    private final CountingUnit unit;
    private final CounterLayout layout;
    private final boolean buffered;
    private final ClockCalls clock;
    private final SlotAllocator sites;
    private final ClassReader reader;
    private final int[] hooks;
    private final boolean mayHaveHandlers;
    private final boolean watched;
    private int handlers;

    /** Null until a test needs them. */
    private Map<String, String> sourceNames;

    private Set<String> annotations = Set.of();
    private boolean framesLacking;
    private boolean candidates;
    private boolean hasMain;
    private int loopCandidates;

    public ClassContext(
            String className,
            String superName,
            String[] interfaces,
            int version,
            DeliveryPoints deliveries,
            CountingUnit unit,
            CounterLayout layout,
            ClockCalls clock,
            ClassReader reader) {
        this.reader = reader;
        this.className = className;
        this.superName = superName;
        this.interfaces = interfaces;
        this.version = version;
        this.deliveries = deliveries;
        this.unit = unit;
        this.layout = layout;
        this.clock = clock;
        this.hooks = deliveries.hooksIn(className, superName);
        this.mayHaveHandlers = deliveries.mayHaveHandlers(className);
        this.watched = deliveries.watched().contains(className);
        this.sites = new SlotAllocator(layout == CounterLayout.PATHS);
        // these two change the current thread in mid-method, and the thread that entered pays
        this.buffered = layout == CounterLayout.BUFFERS
                && !className.equals("java/lang/VirtualThread")
                && !className.equals("jdk/internal/vm/Continuation");
        if (layout == CounterLayout.BUFFERS) {
            sites.reserveMask();
        }
    }

    /** Internal name with slashes. */
    public String className() {
        return className;
    }

    /** Major version of the class file. */
    int version() {
        return version;
    }

    /** Whether there are stack map frames (JVMS 4.10.1: from version 51; version 50 may go without). */
    boolean framed() {
        return version > Opcodes.V1_6 || (version == Opcodes.V1_6 && !framesLacking);
    }

    /** Notes that a method has jumps but no stack map frames. */
    public void framesLacking() {
        framesLacking = true;
    }

    /** Whether methods that the JIT compiler may replace are left uncounted. */
    boolean outsideIntrinsics() {
        return unit == CountingUnit.OUTSIDE_INTRINSICS;
    }

    /** Whether the methods add to their thread's buffer rather than to a page. */
    boolean buffered() {
        return buffered;
    }

    /** Whether counters are kept by call path. */
    boolean byPath() {
        return layout == CounterLayout.PATHS;
    }

    /** Returns the emitter for the class's clock reads and waits. */
    public ClockCalls clock() {
        return clock;
    }

    /** Decides how much of a method is counted. */
    public Intrinsics.Body body(String method, MethodFacts facts) {
        return outsideIntrinsics() ? Intrinsics.body(className, method, facts, candidates) : Intrinsics.Body.COUNTED;
    }

    /** Records an annotation of the class. */
    public void annotate(String descriptor) {
        Set<String> more = new HashSet<>(annotations);
        more.add(descriptor);
        annotations = more;
    }

    /** The descriptors of the annotations of the class itself. */
    Set<String> annotations() {
        return annotations;
    }

    /** Notes that the class has an intrinsic candidate. */
    public void hasCandidates() {
        candidates = true;
    }

    /** Notes that the class has a method that can start a program. */
    public void foundMain() {
        hasMain = true;
    }

    /** Whether the class has a {@code main} method. */
    public boolean hasMain() {
        return hasMain;
    }

    /** Whether one of its loops may be the program's message loop. */
    public boolean mayHaveMessageLoop() {
        return hasMain || deliveries.mayHaveMessageLoop(className);
    }

    /**
     * Numbers a method or loop whose iterations are counted. The numbers depend on the class alone, so that it can be
     * cached.
     */
    public int nextLoopCandidate() {
        return (className.hashCode() + loopCandidates++) & Short.MAX_VALUE;
    }

    public SlotAllocator sites() {
        return sites;
    }

    SuperCallDetector superCall(String method) {
        return new SuperCallDetector(method.equals("<init>"), className, superName);
    }

    public Optional<ConstructorScanner> constructorScan(String method) {
        return method.equals("<init>") ? Optional.of(new ConstructorScanner(className, superName)) : Optional.empty();
    }

    boolean delivers(int access, String name, String descriptor, MethodFacts facts) {
        return deliveries.match(this, access, name, descriptor, facts);
    }

    /** Whether the method is a test and tests are counted separately. */
    boolean tests(int access, String name, String descriptor, MethodFacts facts) {
        return deliveries.matchTest(this, access, name, descriptor, facts);
    }

    /** Whether the option {@code test} names the method itself, rather than one of its annotations. */
    boolean isNamedTest(String name, String descriptor) {
        return deliveries.namesTest(this, name, descriptor);
    }

    /** Whether the method may be the body of a test that is not an annotated method, and tests are counted separately. */
    boolean mayRunGeneratedTest(int access, String name, String descriptor) {
        return findsTests() && GeneratedTests.mayRun(className, superName, access, name, descriptor);
    }

    /** Whether the class directly extends a framework's style of lambda tests, which its constructor may declare. */
    public boolean isSpec() {
        return superName != null && Libraries.LAMBDA_TESTS.isSpecStyle(superName);
    }

    /** The calls that track requests in a method; empty for most. */
    Optional<RequestCalls> requestCalls(MethodPlan method, boolean startsRow) {
        return hooks.length == 0 ? Optional.empty() : RequestCalls.of(method, startsRow, deliveries.hooks(), hooks);
    }

    /** Numbers a method that could be a handler, from 0 in each class; -1 for any other. */
    int handlerNumber(MethodPlan method) {
        if (!mayHaveHandlers || !HandlerShape.fits(method.access(), method.name(), method.descriptor())) {
            return -1;
        }
        return numberIfKnown(method);
    }

    /** Numbers a method that could be a handler inside a request; -1 for any other. */
    int innerHandlerNumber(MethodPlan method) {
        boolean fits = watched
                && HandlerShape.fitsInRequest(
                        method.access(), method.name(), method.descriptor(), method.facts().annotations);
        return fits ? numberIfKnown(method) : -1;
    }

    private int numberIfKnown(MethodPlan method) {
        boolean knownToLibraries = interfaces.length > 0
                || !"java/lang/Object".equals(superName)
                || !annotations.isEmpty()
                || !method.facts().annotations.isEmpty();
        return knownToLibraries ? handlers++ : -1;
    }

    boolean findsTests() {
        return deliveries.findsTests();
    }

    /** The name that a method has in its source code. */
    String sourceName(String method) {
        if (sourceNames == null) {
            sourceNames = Libraries.sourceNames(reader);
        }
        return sourceNames.getOrDefault(method, method);
    }

    /** Whether the option {@code inside} names the method. */
    boolean countsInside(int access, String name, String descriptor, MethodFacts facts) {
        return deliveries.matchInside(this, access, name, descriptor, facts);
    }

    /** Whether the class is the state machine of a suspend function or lambda. */
    boolean isContinuation() {
        return Libraries.COROUTINES.isContinuation(superName);
    }

    /** Whether the class is the one named, or directly extends or implements it. */
    boolean is(String internalName) {
        if (className.equals(internalName) || internalName.equals(superName)) {
            return true;
        }
        for (String implemented : interfaces) {
            if (implemented.equals(internalName)) {
                return true;
            }
        }
        return false;
    }
}
