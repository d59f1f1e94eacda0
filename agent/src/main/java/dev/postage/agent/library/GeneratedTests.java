package dev.postage.agent.library;

import java.lang.reflect.Method;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Recognises JUnit's tests that are objects rather than annotated methods: the dynamic tests of a {@code @TestFactory},
 * and JUnit 3's test cases, which a suite may generate by the thousand. JUnit is not visible to the agent's class
 * loader, so their names are read by reflection. It also recognises the methods that have the user's code declare
 * tests.
 */
public final class GeneratedTests {
    /** The method of a JUnit 3 test case that runs its test. It is the body if no ordinary test method is. */
    public static final String RUN_TEST = "runTest";

    private static final String DYNAMIC = "org.junit.jupiter.engine.descriptor.DynamicTestTestDescriptor";
    private static final String DYNAMIC_INTERNAL = "org/junit/jupiter/engine/descriptor/DynamicTestTestDescriptor";
    private static final String FACTORY_INTERNAL = "org/junit/jupiter/engine/descriptor/TestFactoryTestDescriptor";
    private static final String TEST_CASE = "junit.framework.TestCase";

    private GeneratedTests() {}

    /**
     * The name under which a generated test is listed.
     *
     * @param className the binary name of the class that holds the test or its factory
     */
    public record Name(String className, String name) {}

    /** Whether a method may be the body of a generated test. Only its receiver can tell for certain. */
    public static boolean mayRun(String className, String superName, int access, String name, String descriptor) {
        if ((access & (Opcodes.ACC_STATIC | Opcodes.ACC_BRIDGE)) != 0) {
            return false;
        }
        if (descriptor.equals("()V")) {
            return (isOrdinaryTest(access, name) || name.equals(RUN_TEST)) && !"java/lang/Object".equals(superName);
        }
        // this lambda does nothing but call the test's Executable
        return descriptor.equals("()Ljava/lang/Void;")
                && name.startsWith("lambda$")
                && className.equals(DYNAMIC_INTERNAL);
    }

    /**
     * Names the test that a method is about to run; empty if this call is not a test.
     *
     * @throws IllegalStateException if JUnit lacks a getter
     */
    public static Optional<Name> name(Object receiver, String method) {
        if (receiver.getClass().getName().equals(DYNAMIC)) {
            return Optional.of(dynamic(receiver));
        }
        for (Class<?> type = receiver.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(TEST_CASE)) {
                // a generated case has its suite's name after the method's
                Object given = call(type, receiver, "getName");
                String name = given == null ? RUN_TEST : given.toString();
                boolean isBody = method.equals(RUN_TEST) ? !namesOrdinaryTest(receiver, name) : name.startsWith(method);
                return isBody ? Optional.of(new Name(receiver.getClass().getName(), name)) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Such a test is counted from its own method, which leaves out JUnit's reflection. */
    private static boolean namesOrdinaryTest(Object testCase, String name) {
        Method named = null;
        for (Method method : testCase.getClass().getMethods()) {
            if (method.getParameterCount() == 0
                    && name.startsWith(method.getName())
                    && (named == null
                            || method.getName().length() > named.getName().length())) {
                named = method;
            }
        }
        return named != null
                && named.getReturnType() == void.class
                && isOrdinaryTest(named.getModifiers(), named.getName());
    }

    private static boolean isOrdinaryTest(int access, String name) {
        return (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC && name.startsWith("test");
    }

    /**
     * Whether a framework's method runs a container: the body of a Kotest spec, or a {@code @TestFactory} together with
     * the streams that it returns, which JUnit consumes between the tests.
     */
    public static boolean runsContainer(String className, String name, String descriptor) {
        return name.equals("<init>")
                ? descriptor.equals("(Lkotlin/jvm/functions/Function1;)V")
                        && Libraries.LAMBDA_TESTS.isSpecStyle(className)
                : name.equals("invokeTestMethod") && className.equals(FACTORY_INTERNAL);
    }

    /**
     * Names the container that such a method is about to run.
     *
     * @throws IllegalStateException if JUnit lacks a getter
     */
    public static Name container(Object receiver, String method) {
        return method.equals("<init>") ? new Name(receiver.getClass().getName(), "<body>") : dynamic(receiver);
    }

    /** The factory's name, then those of the containers and the test, joined as in Kotest's test paths. */
    private static Name dynamic(Object test) {
        String path = "";
        Object node = test;
        while (node.getClass().getSimpleName().startsWith("Dynamic")) {
            path = " -- " + get(node, "getDisplayName") + path;
            node = ((Optional<?>) get(node, "getParent")).orElseThrow();
        }
        Object factory = ((Optional<?>) get(node, "getSource")).orElseThrow();
        return new Name(String.valueOf(get(factory, "getClassName")), get(factory, "getMethodName") + path);
    }

    private static Object get(Object receiver, String getter) {
        return call(receiver.getClass(), receiver, getter);
    }

    private static Object call(Class<?> type, Object receiver, String getter) {
        try {
            return type.getMethod(getter).invoke(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of JUnit is not supported: " + e, e);
        }
    }
}
