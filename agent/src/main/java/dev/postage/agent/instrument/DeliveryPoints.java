package dev.postage.agent.instrument;

import dev.postage.agent.library.Libraries;
import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Decides which methods are delivery points (each call handles one message), tests, or named by the option
 * {@code inside}.
 */
public final class DeliveryPoints {

    private final List<DeliveryPoint> points;
    private final List<DeliveryPoint> inside;
    private final TestMethods tests;

    /**
     * @param points the delivery points that the user named; if empty, methods with a known listener annotation are
     *     used
     * @param inside count only these methods and what they call; empty to count everything
     * @param tests recognises tests
     */
    public DeliveryPoints(List<DeliveryPoint> points, List<DeliveryPoint> inside, TestMethods tests) {
        this.points = List.copyOf(points);
        this.inside = List.copyOf(inside);
        this.tests = tests;
    }

    boolean match(ClassContext context, int access, String name, String descriptor, MethodFacts facts) {
        return points.isEmpty()
                ? !isBridge(access) && Libraries.isListener(facts.annotations)
                : matches(points, context, access, name, descriptor, facts);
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
        for (DeliveryPoint point : named) {
            boolean matches = point.isAnnotation()
                    ? facts.annotations.contains("L" + point.internalName() + ";")
                    : point.names(name, descriptor) && context.is(point.internalName());
            if (matches && !isBridge(access)) {
                return true;
            }
        }
        return false;
    }
}
