package dev.postage.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Undoes the Kotlin compiler's name mangling. It appends {@code $module} to an {@code internal} function, where Maven and Gradle
 * choose different module names, and a hash to a function that takes a value class.
 */
final class KotlinNames {
    private KotlinNames() {}

    /** The name of the method in its source; for a Java method, simply its name. */
    static String of(Method method) {
        List<String> declared = strings(method.getDeclaringClass());
        String name = method.getName();
        String withoutModule = name.replaceFirst("\\$\\w+$", "");
        // a name in backticks may look mangled, so the class has to confirm the shorter one
        return Stream.of(withoutModule.replaceFirst("-[\\w-]{7}$", ""), withoutModule)
                .filter(declared::contains)
                .findFirst()
                .orElse(name);
    }

    static boolean isKotlin(Class<?> type) {
        return metadata(type).isPresent();
    }

    /** The string table of the class's metadata, which holds every declared name. */
    private static List<String> strings(Class<?> type) {
        Optional<Annotation> metadata = metadata(type);
        if (metadata.isEmpty()) {
            return List.of();
        }
        try {
            return List.of(
                    (String[]) metadata.get().annotationType().getMethod("d2").invoke(metadata.get()));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read the Kotlin metadata of " + type.getName(), e);
        }
    }

    private static Optional<Annotation> metadata(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .filter(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"))
                .findFirst();
    }
}
