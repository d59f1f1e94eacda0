package dev.postage.junit;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the baseline entries whose test was renamed, moved or deleted. In doubt, an entry is not obsolete. Not thread-safe. */
final class ObsoleteEntries {
    private final Class<?> anyTest;
    private final SourceClasses sources = new SourceClasses();

    /** @param anyTest a test class that is running */
    ObsoleteEntries(Class<?> anyTest) {
        this.anyTest = anyTest;
    }

    /** @throws IOException if the project's sources cannot be read */
    List<String> among(List<String> entries) throws IOException {
        List<String> obsolete = new ArrayList<>();
        for (String entry : entries) {
            if (isObsolete(entry)) {
                obsolete.add(entry);
            }
        }
        return obsolete;
    }

    private boolean isObsolete(String entry) throws IOException {
        String className = entry.substring(0, entry.indexOf('#'));
        if (ClassPath.load(topLevel(className), anyTest.getClassLoader()).isEmpty()) {
            // It may belong to another source set, or not be compiled. The running test shows whether sources are here
            // at all.
            return !sources.declare(topLevel(className)) && sources.declare(topLevel(anyTest.getName()));
        }
        try {
            return find(className)
                    .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                    .map(TestName::methodsOf)
                    .orElse(List.of())
                    .stream()
                    .noneMatch(method -> TestName.isOf(entry, className + "#" + method));
        } catch (LinkageError e) {
            // the class is there, but needs something that this class path lacks
            return false;
        }
    }

    /** Follows nested classes, which may be inherited. */
    private Optional<Class<?>> find(String className) {
        Optional<Class<?>> loaded = ClassPath.load(className, anyTest.getClassLoader());
        int dollar = className.lastIndexOf('$');
        if (loaded.isPresent() || dollar < 0) {
            return loaded;
        }
        return find(className.substring(0, dollar)).stream()
                .flatMap(ObsoleteEntries::members)
                .filter(member -> member.getSimpleName().equals(className.substring(dollar + 1)))
                .findFirst();
    }

    private static Stream<Class<?>> members(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type.getDeclaredClasses()), parents.flatMap(ObsoleteEntries::members));
    }

    private static String topLevel(String className) {
        return className.replaceFirst("\\$.*", "");
    }
}
