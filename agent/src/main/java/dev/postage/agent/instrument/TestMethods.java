package dev.postage.agent.instrument;

import dev.postage.agent.library.Libraries;
import java.util.List;

/** The methods that test frameworks run as tests. */
public final class TestMethods {
    /** For a JVM whose tests are no delivery points. */
    public static final TestMethods NONE = new TestMethods(false, List.of());

    private final boolean wanted;
    private final List<DeliveryPoint> named;

    /**
     * @param wanted whether tests are delivery points
     * @param named what the user named besides the known annotations
     */
    public TestMethods(boolean wanted, List<DeliveryPoint> named) {
        this.wanted = wanted;
        this.named = List.copyOf(named);
    }

    boolean wanted() {
        return wanted;
    }

    boolean match(ClassContext context, int access, String name, String descriptor, MethodFacts facts) {
        return wanted
                && (Libraries.isTest(context.annotations(), facts.annotations, access, name, descriptor)
                        || DeliveryPoints.matches(named, context, access, name, descriptor, facts));
    }
}
