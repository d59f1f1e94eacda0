package dev.postage.agent.instrument.plan;

import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.library.Libraries;
import java.util.List;

/** Recognises test methods: those that {@link Libraries} knows, and those that the user has named. */
public final class TestMethods {
    /** For a JVM in which tests are not counted separately. */
    public static final TestMethods NONE = new TestMethods(false, List.of());

    private final boolean wanted;
    private final List<DeliveryPoint> named;

    /**
     * @param wanted whether tests are counted separately
     * @param named further test methods or annotations
     */
    public TestMethods(boolean wanted, List<DeliveryPoint> named) {
        this.wanted = wanted;
        this.named = List.copyOf(named);
    }

    boolean wanted() {
        return wanted;
    }

    /** Whether the user has named the method itself, rather than one of its annotations. */
    boolean names(ClassContext context, String name, String descriptor) {
        for (DeliveryPoint test : named) {
            if (!test.isAnnotation() && test.names(name, descriptor) && context.is(test.internalName())) {
                return true;
            }
        }
        return false;
    }

    boolean match(ClassContext context, int access, String name, String descriptor, MethodFacts facts) {
        return wanted
                && (Libraries.isTest(context.annotations(), facts.annotations, access, name, descriptor)
                        || DeliveryPoints.matches(named, context, access, name, descriptor, facts));
    }
}
