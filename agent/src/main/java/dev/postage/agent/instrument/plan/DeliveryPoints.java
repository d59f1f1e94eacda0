package dev.postage.agent.instrument.plan;

import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.library.Jmh;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.library.handler.OwnCode;
import dev.postage.agent.library.handler.WatchedCode;
import dev.postage.agent.library.request.Hooks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Decides which methods are delivery points (each call handles one message), tests, or named by the option
 * {@code inside}.
 */
public final class DeliveryPoints {

    private static final int[] NO_HOOKS = {};

    private volatile List<DeliveryPoint> deliveryPoints;
    private volatile List<DeliveryPoint> inside;
    private volatile List<String> replacedClasses = List.of();
    private volatile Set<String> loopClasses = Set.of();
    private final TestMethods tests;
    private final Optional<Hooks> hooks;
    private final Optional<OwnCode> own;
    private final WatchedCode watched;

    /**
     * @param deliveryPoints the delivery points that the user named; if empty, methods with a known listener annotation
     *     are used
     * @param inside count only these methods and what they call; empty to count everything
     * @param tests recognises tests
     * @param hooks empty unless requests are tracked
     * @param own the code in which handlers are looked for; empty if there is none
     */
    public DeliveryPoints(
            List<DeliveryPoint> deliveryPoints,
            List<DeliveryPoint> inside,
            TestMethods tests,
            Optional<Hooks> hooks,
            Optional<OwnCode> own,
            WatchedCode watched) {
        this.watched = watched;
        this.hooks = hooks;
        this.own = own;
        this.deliveryPoints = List.copyOf(deliveryPoints);
        this.inside = List.copyOf(inside);
        this.tests = tests;
    }

    /** Names other methods. Classes that are already loaded keep the old ones until they are instrumented again. */
    public void replace(List<DeliveryPoint> otherDeliveryPoints, List<DeliveryPoint> otherInside) {
        deliveryPoints = List.copyOf(otherDeliveryPoints);
        inside = List.copyOf(otherInside);
        List<String> names = new ArrayList<>();
        for (List<DeliveryPoint> named : List.of(deliveryPoints, inside)) {
            for (DeliveryPoint deliveryPoint : named) {
                names.add(deliveryPoint.internalName().replace('/', '.'));
            }
        }
        replacedClasses = List.copyOf(names);
    }

    /** The binary names of the classes that the last {@link #replace} named; empty if there was none. */
    public List<String> replacedClasses() {
        return replacedClasses;
    }

    /** Names the classes without {@code main} whose loops may be the message loop, before any is instrumented. */
    public void lookForLoopsIn(List<String> binaryNames) {
        Set<String> names = new HashSet<>();
        for (String name : binaryNames) {
            names.add(name.replace('.', '/'));
        }
        loopClasses = names;
    }

    boolean mayHaveMessageLoop(String className) {
        return loopClasses.contains(className);
    }

    /** The named methods that may be in this class, as text for its cache key; empty for most classes. */
    public String namedIn(ClassReader type) {
        boolean hooked = hooksIn(type.getClassName(), type.getSuperName()).length > 0;
        return namedIn(deliveryPoints, type, " delivery ")
                .concat(namedIn(inside, type, " inside "))
                .concat(hooked ? hookKey() : "")
                .concat(mayHaveHandlers(type.getClassName()) ? " handlers" : "")
                .concat(watched.contains(type.getClassName()) ? " inner handlers" : "")
                .concat(mayHaveMessageLoop(type.getClassName()) ? " loops" : "");
    }

    WatchedCode watched() {
        return watched;
    }

    boolean mayHaveHandlers(String className) {
        return own.isPresent() && own.get().contains(className);
    }

    private String hookKey() {
        return hooks().includesListeners() ? " hooks with listeners" : " hooks";
    }

    /** The numbers of the hooks that may match in a class. */
    int[] hooksIn(String className, String superName) {
        return hooks.isEmpty() ? NO_HOOKS : hooks.get().in(className, superName);
    }

    Hooks hooks() {
        return hooks.orElseThrow();
    }

    private static String namedIn(List<DeliveryPoint> named, ClassReader type, String role) {
        String found = "";
        for (int i = 0; i < named.size(); i++) {
            if (isOrExtends(type, named.get(i).internalName())) {
                found = found.concat(role).concat(named.get(i).text());
            }
        }
        return found;
    }

    private static boolean isOrExtends(ClassReader type, String internalName) {
        for (String implemented : type.getInterfaces()) {
            if (implemented.equals(internalName)) {
                return true;
            }
        }
        return internalName.equals(type.getClassName()) || internalName.equals(type.getSuperName());
    }

    boolean match(ClassContext context, int access, String name, String descriptor, MethodFacts facts) {
        // in a service, a named method gets a row next to those of the listeners
        boolean listeners = hooks.isEmpty() ? deliveryPoints.isEmpty() : !hooks().includesListeners();
        return (listeners && !isBridge(access) && Libraries.isListener(facts.annotations))
                || matches(deliveryPoints, context, access, name, descriptor, facts);
    }

    /** Whether the calls of a JMH benchmark are counted. */
    public boolean countsBenchmark() {
        return has(inside, Jmh.CALL);
    }

    /** Whether each of that benchmark's batches is a delivery. */
    public boolean deliversBatches() {
        return has(deliveryPoints, Jmh.BATCH);
    }

    private static boolean has(List<DeliveryPoint> named, String annotation) {
        return named.size() == 1 && named.get(0).internalName().equals(annotation);
    }

    boolean findsTests() {
        return tests.wanted();
    }

    boolean matchTest(ClassContext context, int access, String name, String descriptor, MethodFacts facts) {
        return tests.match(context, access, name, descriptor, facts);
    }

    boolean namesTest(ClassContext context, String name, String descriptor) {
        return tests.names(context, name, descriptor);
    }

    boolean matchInside(ClassContext context, int access, String name, String descriptor, MethodFacts facts) {
        return matches(inside, context, access, name, descriptor, facts);
    }

    private static boolean isBridge(int access) {
        return (access & (Opcodes.ACC_BRIDGE | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_BRIDGE + Opcodes.ACC_SYNTHETIC;
    }

    static boolean matches(
            List<DeliveryPoint> named,
            ClassContext context,
            int access,
            String name,
            String descriptor,
            MethodFacts facts) {
        for (DeliveryPoint deliveryPoint : named) {
            boolean matches = deliveryPoint.isAnnotation()
                    ? facts.annotations.contains("L" + deliveryPoint.internalName() + ";")
                    : deliveryPoint.names(name, descriptor) && context.is(deliveryPoint.internalName());
            if (matches && !isBridge(access)) {
                return true;
            }
        }
        return false;
    }
}
