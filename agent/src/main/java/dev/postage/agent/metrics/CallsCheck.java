package dev.postage.agent.metrics;

import dev.postage.agent.counts.CountedMetric;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Checks at exit that the count of a {@link CallsMetric} can be trusted: the named method exists, and every implementation that
 * could have run was counting. A method that exists but was never loaded or called is a true zero.
 */
final class CallsCheck {
    private final NamedMethod named;
    private final MethodIndex index;
    private final Class<?>[] loadedClasses;
    private final ClassFileFinder classFiles;

    CallsCheck(NamedMethod named, MethodIndex index, Class<?>[] loadedClasses) {
        this.named = named;
        this.index = index;
        this.loadedClasses = loadedClasses;
        this.classFiles = new ClassFileFinder(loadedClasses, named.name());
    }

    /**
     * What is wrong; empty if nothing is.
     *
     * @param loaded the named class, if the program loaded it
     */
    String problem(Optional<ClassOutline> loaded) {
        Optional<ClassOutline> outline = loaded.isPresent() ? loaded : classFiles.bySourceName(named.className());
        if (outline.isEmpty()) {
            return missingClass();
        }
        String problem = outline.get().methods().isEmpty() ? missingMethod(outline.get()) : "";
        for (int i = 0; i < loadedClasses.length && problem.isEmpty(); i++) {
            if (named.isClass(loadedClasses[i].getName())) {
                problem = uncounted(loadedClasses[i]);
            }
        }
        return problem;
    }

    private String missingClass() {
        String simpleName = simpleName(named.className());
        List<String> similar = new ArrayList<>();
        for (Class<?> type : loadedClasses) {
            if (simpleName(type.getName()).equalsIgnoreCase(simpleName)) {
                similar.add(type.getName());
            }
        }
        return CountedMetric.NO_SUCH_CLASS + named.className() + ". "
                + SimilarNames.question(similar, "Check the spelling, and include the package.");
    }

    private static String simpleName(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }

    /** For a class that does not declare the method itself; empty if it inherits it. */
    private String missingMethod(ClassOutline namedClass) {
        List<String> names = new ArrayList<>();
        String staticIn = "";
        for (ClassOutline type : named.isInitialiser() ? List.of(namedClass) : withSupertypes(namedClass)) {
            for (DeclaredMethod method : type.methods()) {
                if (method.isVirtual()) {
                    return "";
                }
                if (staticIn.isEmpty() && !method.is(Opcodes.ACC_PRIVATE)) {
                    staticIn = type.name().replace('/', '.');
                }
            }
            names.addAll(type.methodNames());
        }
        if (!staticIn.isEmpty()) {
            return named.name() + " is a static method of " + staticIn + ". Name that class instead of "
                    + named.className() + ".";
        }
        names.removeAll(List.of(named.name()));
        return named.className() + " has no method " + named.name() + ". "
                + SimilarNames.question(SimilarNames.among(names, named.name()), "Check the spelling of its name.");
    }

    private List<ClassOutline> withSupertypes(ClassOutline namedClass) {
        List<ClassOutline> types = new ArrayList<>(List.of(namedClass));
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            for (String name : types.get(i).supertypes()) {
                Optional<ClassOutline> found = seen.contains(name) ? Optional.empty() : classFiles.byInternalName(name);
                seen.add(name);
                if (found.isPresent()) {
                    types.add(found.get());
                }
            }
        }
        return types;
    }

    /** Describes the first method of the class or of a subtype that should have counted and could not. */
    private String uncounted(Class<?> namedClass) {
        for (DeclaredMethod method : index.declaredBy(namedClass)) {
            if (!counts(namedClass, method)) {
                return cannotCount(namedClass, method);
            }
        }
        String problem = "";
        for (int i = 0; i < loadedClasses.length && problem.isEmpty() && !named.isInitialiser(); i++) {
            Class<?> type = loadedClasses[i];
            if (namedClass.isAssignableFrom(type) && mayHaveInstances(type)) {
                problem = uncountedImplementation(type);
            }
        }
        return problem;
    }

    private static boolean mayHaveInstances(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers()) && ClassHierarchy.isInitialised(type);
    }

    private String uncountedImplementation(Class<?> receiver) {
        List<String> unresolved = new ImplementationMatcher(named, index).descriptors(receiver);
        for (Class<?> type : ClassHierarchy.of(receiver)) {
            for (DeclaredMethod method : index.declaredBy(type)) {
                // the first declaration overrides those further up
                boolean runs = method.isVirtual()
                        && !method.is(Opcodes.ACC_ABSTRACT)
                        && unresolved.remove(method.descriptor());
                if (runs && !counts(type, method)) {
                    return cannotCount(type, method);
                }
            }
        }
        return "";
    }

    private boolean counts(Class<?> type, DeclaredMethod method) {
        return method.is(Opcodes.ACC_ABSTRACT) || method.bridge() || index.counts(type, method);
    }

    private String cannotCount(Class<?> type, DeclaredMethod method) {
        String start = "Calls of " + ClassHierarchy.name(type) + "#" + named.name() + " cannot be counted, because ";
        if (method.is(Opcodes.ACC_NATIVE)) {
            return start + "it is native. Name a method that calls it.";
        }
        if (!index.isInstrumented(type)) {
            return start
                    + "its class is excluded or could not be instrumented. Include the class, or name another method.";
        }
        return start
                + (type.getClassLoader() == null
                        ? "the JVM may run its own code in place of it."
                        : "it is too large to instrument.")
                + " Name a method that calls it.";
    }
}
