package dev.postage.report.measure.heap;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import shark.HeapObject.HeapClass;

/** Distinguishes the fields that a developer would look for from the internals of collections and of Postage. */
final class Containers {
    private static final Pattern CONTAINER =
            Pattern.compile("java\\.(util(\\.concurrent(\\.\\w+)?|\\.function)?|lang\\.ref|nio|io|math|beans)\\.[^.]+"
                    + "|java\\.lang\\.(String|AbstractStringBuilder|ThreadLocal\\$.*|ClassValue.*)|jdk\\.internal\\.ref\\..*"
                    + "|(.*google\\.common\\.(collect|cache)|.*\\.(caffeine|jctools|fastutil|hppc)"
                    + "|(scala|kotlinx?|io\\.vavr|org\\.(eclipse|agrona|apache\\.commons))\\.collection(s4?)?)\\..*");
    private static final Set<String> COLLECTIONS = Set.of("java.util.AbstractMap", "java.util.AbstractCollection");
    private static final Pattern POSTAGE =
            Pattern.compile("java\\.lang\\.Postage|dev\\.postage\\.(agent\\.|junit\\.[A-Z])");
    private static final Pattern JDK = Pattern.compile("(java|jdk|sun|com\\.sun)\\.");

    private final Set<String> collections;

    Containers(List<HeapClass> classes) {
        collections = classes.stream()
                .filter(type -> COLLECTIONS.stream().anyMatch(name -> inherits(type, name)))
                .map(HeapClass::getName)
                .collect(Collectors.toSet());
    }

    /** Whether a class is a collection, a buffer or a wrapper, or is nested in one. */
    boolean contains(String className) {
        return CONTAINER.matcher(className).matches()
                || collections.contains(className)
                || collections.contains(className.split("\\$", 2)[0]);
    }

    /** Whether a class is the named one or extends it. A dump does not list interfaces. */
    static boolean inherits(HeapClass type, String name) {
        return type != null && (type.getName().equals(name) || inherits(type.getSuperclass(), name));
    }

    static boolean isPostage(String className) {
        return POSTAGE.matcher(className).lookingAt();
    }

    static boolean isJdk(String className) {
        return JDK.matcher(className).lookingAt();
    }
}
