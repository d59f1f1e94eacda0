package dev.postage.report.launch;

import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.code.classpath.DeclaredMethods;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains what is wrong with a {@code delivery} or {@code inside} method that never ran. It searches the class path,
 * because the counts contain nothing that ran outside those methods.
 */
public final class MethodNameHint {
    private static final int MAX_NAMED = 5;

    /** Damaged class files may extend each other. */
    private static final int MAX_PARENTS = 50;

    private final ClassFiles classes;

    public MethodNameHint(ClassPath classPath) {
        this.classes = new ClassFiles(classPath.locations());
    }

    /**
     * A warning for each wrong name among several {@code inside} methods. Such a name fails no run, because the others
     * are still counted and a method may be renamed from one release to the next.
     */
    public List<String> warnings(String scenario, List<String> inside) {
        if (inside.size() < 2) {
            return List.of();
        }
        return inside.stream()
                .flatMap(method -> of("inside", List.of(method)).stream())
                .map(mistake -> "'" + scenario + "' may count too little: " + mistake)
                .toList();
    }

    /**
     * Describes the first wrong name and how to correct it; empty if all may be right.
     *
     * @param option the option that the names were given with
     */
    public Optional<String> of(String option, List<String> deliveryPoints) {
        for (String deliveryPoint : deliveryPoints) {
            Optional<String> mistake = mistake(deliveryPoint);
            if (mistake.isPresent()) {
                return Optional.of(option + " '" + deliveryPoint + "' matches nothing: " + mistake.get());
            }
        }
        return Optional.empty();
    }

    /** Whether the class or annotation that a name refers to is on the class path or in the JDK. */
    public boolean findsClassOf(String deliveryPoint) {
        return classes.find(typeOf(deliveryPoint)).isPresent() || isInJdk(typeOf(deliveryPoint));
    }

    private static String typeOf(String deliveryPoint) {
        return deliveryPoint.replaceAll("^@|#.*", "").replace('/', '.');
    }

    private static boolean isInJdk(String type) {
        return ClassLoader.getPlatformClassLoader().getResource(type.replace('.', '/') + ".class") != null;
    }

    private Optional<String> mistake(String deliveryPoint) {
        int hash = deliveryPoint.indexOf('#');
        String sign = deliveryPoint.startsWith("@") ? "@" : "";
        String type = typeOf(deliveryPoint);
        String member = hash < 0 ? "" : deliveryPoint.substring(hash);
        if (classes.find(type).isPresent()) {
            return hash < 0
                    ? Optional.empty()
                    : declarations(type).flatMap(known -> ofMethod(type, known, member.substring(1)));
        }
        return isInJdk(type) ? Optional.empty() : ofClass(sign, type, member);
    }

    /**
     * Empty without a similar name, because the program's own class loaders may find classes outside the class path.
     */
    private Optional<String> ofClass(String sign, String type, String member) {
        List<String> near = SimilarNames.to(type, classes.names());
        if (near.isEmpty()) {
            return Optional.empty();
        }
        String method = name(member.replace("#", ""));
        List<String> declaring = near.stream()
                .filter(name -> declarations(name)
                        .filter(known -> !known.called(method).isEmpty())
                        .isPresent())
                .toList();
        List<String> suggested = declaring.isEmpty() ? near : declaring;
        return Optional.of("there is no class " + type + " on the class path. Use the fully qualified name: "
                + write(suggested.stream().map(name -> sign + name + member)));
    }

    private Optional<String> ofMethod(String type, DeclaredMethods known, String method) {
        if (known.methods().stream()
                .anyMatch(each -> method.equals(each.name()) || method.equals(each.name() + each.descriptor()))) {
            return Optional.empty();
        }
        List<MethodKey> overloads = known.called(name(method));
        if (!overloads.isEmpty()) {
            return Optional.of("no overload has that descriptor. Leave it out, or use the JVM's notation: "
                    + write(Stream.concat(Stream.of(""), overloads.stream().map(MethodKey::descriptor))
                            .map(descriptor -> type + "#" + name(method) + descriptor)));
        }
        return Optional.of(type + " does not declare a method " + name(method) + ". To fix this, "
                + inherited(known, name(method)).orElseGet(() -> similar(type, known, name(method))));
    }

    private Optional<String> inherited(DeclaredMethods child, String name) {
        Optional<DeclaredMethods> known = Optional.of(child);
        for (int depth = 0; depth < MAX_PARENTS && known.isPresent(); depth++) {
            List<MethodKey> found = known.get().called(name);
            if (!found.isEmpty()) {
                return Optional.of(write(Stream.of(found.getFirst().className() + "#" + name)));
            }
            known = declarations(known.get().parent());
        }
        return Optional.empty();
    }

    private static String similar(String type, DeclaredMethods known, String name) {
        List<String> names = known.methods().stream()
                .map(MethodKey::name)
                .filter(each -> !each.startsWith("<") && !each.contains("$"))
                .distinct()
                .toList();
        List<String> near = SimilarNames.to(name, names);
        if (!near.isEmpty()) {
            return write(near.stream().map(each -> type + "#" + each));
        }
        return "name the class that declares it"
                + (names.isEmpty()
                        ? ""
                        : ", or a method such as "
                                + names.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")));
    }

    private Optional<DeclaredMethods> declarations(String type) {
        return classes.find(type).flatMap(DeclaredMethods::in);
    }

    private static String name(String method) {
        return method.replaceFirst("\\(.*", "");
    }

    private static String write(Stream<String> deliveryPoints) {
        return deliveryPoints.limit(MAX_NAMED).collect(Collectors.joining("' or '", "write '", "'"));
    }
}
