package dev.postage.junit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** The other templates that a test with {@link MessageCost} runs in, such as {@code @ParameterizedTest} and {@code @ParameterizedClass}. */
final class TestTemplates {
    private static final String CLASS_INVOCATION = "org.junit.jupiter.api.extension.ClassTemplateInvocationContext";

    private TestTemplates() {}

    static boolean isParameterized(Method method) {
        return !providers(method).isEmpty();
    }

    /** Asks the other templates for their invocations again, which creates fresh arguments. The caller closes the stream. */
    static Stream<TestTemplateInvocationContext> invocations(ExtensionContext template) {
        return providers(template.getRequiredTestMethod()).stream()
                .<TestTemplateInvocationContextProvider>map(ReflectionSupport::newInstance)
                .filter(provider -> provider.supportsTestTemplate(template))
                .flatMap(provider -> provider.provideTestTemplateInvocationContexts(template));
    }

    /**
     * All invocations of a parameterized test or class, including those that this run leaves out.
     *
     * @param template its context
     */
    static List<Invocation> all(ExtensionContext template) {
        List<Invocation> all = new ArrayList<>();
        if (template.getTestMethod().isPresent()) {
            try (Stream<TestTemplateInvocationContext> invocations = invocations(template)) {
                invocations.forEachOrdered(
                        each -> all.add(Invocation.of(all.size() + 1, each.getDisplayName(all.size() + 1), template)));
            }
        } else {
            extensions(template.getRequiredTestClass()).forEach(type -> addClassInvocations(type, template, all));
        }
        return all;
    }

    /** By reflection, because class templates are newer than the JUnit that this is compiled against. */
    private static void addClassInvocations(Class<?> extension, ExtensionContext template, List<Invocation> all) {
        ClassLoader loader = ExtensionContext.class.getClassLoader();
        Class<?> context = ClassPath.load(CLASS_INVOCATION, loader).orElseThrow();
        Class<?> api = ClassPath.load(CLASS_INVOCATION + "Provider", loader).orElseThrow();
        if (!api.isAssignableFrom(extension)) {
            return;
        }
        Object provider = ReflectionSupport.newInstance(extension);
        if (Boolean.TRUE.equals(call(api, provider, "supportsClassTemplate", ExtensionContext.class, template))) {
            try (Stream<?> invocations = (Stream<?>)
                    call(api, provider, "provideClassTemplateInvocationContexts", ExtensionContext.class, template)) {
                invocations.forEachOrdered(each -> {
                    String name = (String) call(context, each, "getDisplayName", int.class, all.size() + 1);
                    all.add(Invocation.of(all.size() + 1, name, template));
                });
            }
        }
    }

    private static Object call(Class<?> type, Object target, String name, Class<?> parameter, Object argument) {
        return ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(type, name, parameter).orElseThrow(), target, argument);
    }

    private static Stream<Class<?>> extensions(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
                .<Class<?>>flatMap(annotation -> Stream.of(annotation.value()))
                .distinct();
    }

    private static List<Class<? extends TestTemplateInvocationContextProvider>> providers(Method method) {
        return extensions(method)
                .filter(TestTemplateInvocationContextProvider.class::isAssignableFrom)
                .filter(type -> !type.getName().equals(MessageCostExtension.class.getName()))
                .<Class<? extends TestTemplateInvocationContextProvider>>map(
                        type -> type.asSubclass(TestTemplateInvocationContextProvider.class))
                .toList();
    }
}
