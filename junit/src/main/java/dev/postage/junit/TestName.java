package dev.postage.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * What a test is called in results and baselines, such as {@code shop.TillTest#adds[100]}. It is the same under every launcher.
 *
 * @param className the class that runs the test, followed by its {@code @Nested} classes, even if they are inherited
 * @param method the name in the source, with the parameter types if another measured test has the same name
 * @param invocations the arguments of its class and method, outermost first; empty unless it is parameterized
 */
record TestName(String className, String method, List<Invocation> invocations) {

    /** @param context of one run of a test method */
    static TestName of(ExtensionContext context, List<Invocation> invocations) {
        return new TestName(
                className(context),
                method(context.getRequiredTestMethod(), measuredMethods(context.getRequiredTestClass())),
                List.copyOf(invocations));
    }

    /** The values of {@link #method} for all tests with {@link MessageCost} that the class declares or inherits. */
    static List<String> methodsOf(Class<?> type) {
        List<Method> methods = measuredMethods(type);
        return methods.stream().map(method -> method(method, methods)).toList();
    }

    /** Whether the full name of some test is the given one, with or without labels. */
    static boolean isOf(String fullName, String withoutLabels) {
        return fullName.equals(withoutLabels) || fullName.startsWith(withoutLabels + "[");
    }

    /** The same test with its arguments known by position, for labels that differ between JVMs. */
    TestName unlabelled() {
        return new TestName(
                className,
                method,
                invocations.stream().map(Invocation::unlabelled).toList());
    }

    String withoutLabels() {
        return className + "#" + method;
    }

    /** The labels of the invocations, such as {@code [100]}; empty unless the test is parameterized. */
    String labels() {
        return invocations.stream().map(each -> "[" + each.label() + "]").collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return withoutLabels() + labels();
    }

    private static String className(ExtensionContext context) {
        List<Class<?>> inwards = Stream.iterate(
                        context, each -> each != null, each -> each.getParent().orElse(null))
                .<Class<?>>flatMap(each -> each.getTestClass().stream())
                .distinct()
                .toList();
        StringBuilder name = new StringBuilder(inwards.get(inwards.size() - 1).getName());
        for (int i = inwards.size() - 2; i >= 0; i--) {
            name.append('$').append(inwards.get(i).getSimpleName());
        }
        return name.toString();
    }

    private static List<Method> measuredMethods(Class<?> type) {
        return AnnotationSupport.findAnnotatedMethods(type, MessageCost.class, HierarchyTraversalMode.TOP_DOWN);
    }

    private static String method(Method method, List<Method> all) {
        String name = KotlinNames.of(method);
        List<Method> overloads = all.stream()
                .filter(other -> !other.equals(method) && KotlinNames.of(other).equals(name))
                .toList();
        if (overloads.isEmpty()) {
            return name;
        }
        String simple = parameters(method, Class::getSimpleName);
        boolean ambiguous = overloads.stream()
                .anyMatch(other -> parameters(other, Class::getSimpleName).equals(simple));
        return name + (ambiguous ? parameters(method, Class::getTypeName) : simple);
    }

    private static String parameters(Method method, Function<Class<?>, String> name) {
        return Stream.of(method.getParameterTypes()).map(name).collect(Collectors.joining(", ", "(", ")"));
    }
}
