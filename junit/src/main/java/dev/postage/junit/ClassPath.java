package dev.postage.junit;

import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Finds the class path that a test needs in another JVM. Modules stay on the module path, which is an inherited option. */
final class ClassPath {
    /** A class from each of JUnit's jars that a build may add beside the class path of the tests. */
    private static final List<String> JUNIT = List.of(
            "org.junit.jupiter.engine.JupiterTestEngine",
            "org.junit.platform.engine.TestEngine",
            "org.junit.platform.commons.JUnitException",
            "org.junit.platform.launcher.Launcher");

    private ClassPath() {}

    /** Absolute paths. */
    static List<String> of(ExtensionContext context) {
        Class<?> test = context.getRequiredTestClass();
        List<String> entries = new ArrayList<>(entries("java.class.path").toList());
        for (ClassLoader loader = test.getClassLoader(); loader != null; loader = loader.getParent()) {
            if (loader instanceof URLClassLoader urls) {
                Arrays.stream(urls.getURLs()).flatMap(url -> file(url).stream()).forEach(entries::add);
            }
        }
        location(test).ifPresent(entries::add);
        for (String name : JUNIT) {
            junitClass(name, context).flatMap(ClassPath::location).ifPresent(entries::add);
        }
        return entries.stream()
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .distinct()
                .toList();
    }

    /** The entries of a system property that holds a path. */
    static Stream<String> entries(String property) {
        return Stream.of(System.getProperty(property, "").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty());
    }

    static boolean inBootLayer(Class<?> type) {
        return ModuleLayer.boot().equals(type.getModule().getLayer());
    }

    /** The jar or folder that the class comes from; empty for a module of the boot layer. */
    static Optional<String> location(Class<?> type) {
        if (inBootLayer(type)) {
            return Optional.empty();
        }
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null ? Optional.empty() : file(source.getLocation());
    }

    /** In parallel mode the launcher is not on this thread's stack, and the engine's loader may not see it either. */
    private static Optional<Class<?>> junitClass(String name, ExtensionContext context) {
        Stream<ClassLoader> known = Stream.of(
                context.getClass().getClassLoader(),
                Thread.currentThread().getContextClassLoader(),
                ClassLoader.getSystemClassLoader());
        List<ClassLoader> callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> frame.getDeclaringClass().getClassLoader())
                        .toList());
        return Stream.concat(known, callers.stream())
                .filter(Objects::nonNull)
                .distinct()
                .flatMap(loader -> load(name, loader).stream())
                .findFirst();
    }

    /** Loads a class without initialising it; empty if the loader has none of that name that can be linked. */
    static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    private static Optional<String> file(URL url) {
        try {
            URI place = url.toURI();
            return "file".equals(place.getScheme()) ? Optional.of(Path.of(place).toString()) : Optional.empty();
        } catch (URISyntaxException | IllegalArgumentException e) {
            // nothing that a class path can name
            return Optional.empty();
        }
    }
}
