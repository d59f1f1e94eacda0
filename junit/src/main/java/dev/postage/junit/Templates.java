package dev.postage.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** The other test templates on a method with {@link MessageCost}, such as {@code @ParameterizedTest}. */
final class Templates {
    private Templates() {}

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

    private static List<Class<? extends TestTemplateInvocationContextProvider>> providers(Method method) {
        return AnnotationSupport.findRepeatableAnnotations(method, ExtendWith.class).stream()
                .flatMap(annotation -> Stream.of(annotation.value()))
                .filter(TestTemplateInvocationContextProvider.class::isAssignableFrom)
                .filter(type -> !type.getName().equals(MessageCostExtension.class.getName()))
                .distinct()
                .<Class<? extends TestTemplateInvocationContextProvider>>map(
                        type -> type.asSubclass(TestTemplateInvocationContextProvider.class))
                .toList();
    }
}
