package dev.postage.agent.instrument;

import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.Opcodes;

/** The methods that test frameworks run as tests. */
public final class TestMethods {
    /** For a JVM whose tests are no delivery points. */
    public static final TestMethods NONE = new TestMethods(false, List.of());

    private static final Set<String> KNOWN = Set.of(
            "Lorg/junit/jupiter/api/Test;",
            "Lorg/junit/jupiter/api/RepeatedTest;",
            "Lorg/junit/jupiter/api/TestTemplate;",
            "Lorg/junit/jupiter/params/ParameterizedTest;",
            "Lorg/junitpioneer/jupiter/RetryingTest;",
            "Lorg/junitpioneer/jupiter/cartesian/CartesianTest;",
            "Ldev/postage/junit/MessageCost;",
            "Lorg/junit/Test;",
            "Lorg/junit/experimental/theories/Theory;",
            "Lorg/testng/annotations/Test;",
            SourceNames.SPOCK_FEATURE,
            "Lio/kotest/core/spec/style/AnnotationSpec$Test;",
            "Lnet/jqwik/api/Property;",
            "Lnet/jqwik/api/Example;");

    /** On a class it makes tests of all its public methods but those that have another annotation of TestNG. */
    private static final String TESTNG = "Lorg/testng/annotations/";

    private static final String TESTNG_TEST = TESTNG + "Test;";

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
                && (annotated(facts)
                        || DeliveryPoints.matches(named, context, access, name, descriptor, facts)
                        || (context.annotated(TESTNG_TEST) && ofTestNg(access, name, descriptor, facts)));
    }

    private static boolean annotated(MethodFacts facts) {
        for (String annotation : facts.annotations) {
            if (KNOWN.contains(annotation)) {
                return true;
            }
        }
        return false;
    }

    private static boolean ofTestNg(int access, String name, String descriptor, MethodFacts facts) {
        for (String annotation : facts.annotations) {
            if (annotation.startsWith(TESTNG)) {
                return false;
            }
        }
        return (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_PUBLIC
                && descriptor.endsWith(")V")
                && !name.equals("<init>");
    }
}
