package dev.postage.agent.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds class files through the program's class loaders without loading the classes. For use at exit only. */
final class ClassFileFinder {
    private final List<ClassLoader> loaders = new ArrayList<>();
    private final String methodName;

    /** @param methodName the methods that the outlines describe */
    ClassFileFinder(Class<?>[] loadedClasses, String methodName) {
        this.methodName = methodName;
        loaders.add(ClassLoader.getSystemClassLoader());
        for (Class<?> type : loadedClasses) {
            ClassLoader loader = type.getClassLoader();
            if (loader != null && !isReflectionLoader(loader) && !loaders.contains(loader)) {
                loaders.add(loader);
            }
        }
    }

    /**
     * Whether a loader is one of reflection's. Up to JDK 21 every generated accessor has a loader of its own, which
     * holds no class files.
     */
    private static boolean isReflectionLoader(ClassLoader loader) {
        return loader.getClass().getName().startsWith("jdk.internal.reflect.");
    }

    /** The class with this name, in which a nested class may follow a dot. */
    Optional<ClassOutline> bySourceName(String className) {
        StringBuilder name = new StringBuilder(className.replace('.', '/'));
        Optional<ClassOutline> found = byInternalName(name.toString());
        for (int slash = name.lastIndexOf("/"); found.isEmpty() && slash >= 0; slash = name.lastIndexOf("/")) {
            name.setCharAt(slash, '$');
            found = byInternalName(name.toString());
        }
        return found;
    }

    Optional<ClassOutline> byInternalName(String name) {
        for (ClassLoader loader : loaders) {
            Optional<ClassOutline> found = read(loader, name);
            // a file system may ignore case
            if (found.isPresent() && found.get().name().equals(name)) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<ClassOutline> read(ClassLoader loader, String name) {
        try (InputStream in = loader.getResourceAsStream(name + ".class")) {
            return in == null ? Optional.empty() : Optional.of(ClassOutline.read(in.readAllBytes(), methodName));
        } catch (IOException | RuntimeException e) {
            // the program may have closed this loader; another one may still have the class
            return Optional.empty();
        }
    }
}
