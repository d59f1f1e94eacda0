package dev.postage.report.launch.classpath;

import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.objectweb.asm.tree.MethodNode;

/**
 * Looks up class files on a class path; anything unreadable counts as absent. Callers ask for thousands of classes, so
 * the jars are indexed once, on first use. Not thread-safe.
 */
public final class ClassFiles implements Function<String, Set<MethodKey>> {

    private final List<Path> locations;
    private Optional<List<CodeSource>> sources = Optional.empty();

    public ClassFiles(ClassPath classPath) {
        this(classPath.locations());
    }

    /** @param locations the absolute paths of jars and class folders, in search order */
    public ClassFiles(List<Path> locations) {
        this.locations = List.copyOf(locations);
    }

    /** The methods that a class refers to; none if it is not found. */
    @Override
    public Set<MethodKey> apply(String className) {
        return find(className).map(MethodReferences::in).orElse(Set.of());
    }

    /** The instructions of a method; none if it is not found. */
    public List<MethodNode> codeOf(MethodKey method) {
        return find(method.className()).stream()
                .flatMap(file -> FieldWriters.parse(file).methods.stream())
                .filter(each -> method.equals(MethodKey.normalised(method.className(), each.name, each.desc)))
                .toList();
    }

    /** The class file for a binary name. */
    public Optional<byte[]> find(String className) {
        return Optional.ofNullable(
                findAll(Set.of(className), Runtime.version().feature()).get(className));
    }

    /** The class files for many binary names, by name. It opens each jar once, and leaves out the classes that it does not find. */
    Map<String, byte[]> findAll(Set<String> classNames, int javaRelease) {
        Map<String, String> missing = new HashMap<>();
        classNames.forEach(name -> missing.put(name.replace('.', '/') + ClassContainer.SUFFIX, name));
        Map<String, byte[]> found = new HashMap<>();
        for (CodeSource source : sources()) {
            try {
                source.container()
                        .read(missing.keySet(), javaRelease)
                        .forEach((file, bytes) -> found.put(missing.remove(file), bytes));
            } catch (IOException e) {
                // the JVM finds no classes there either
            }
        }
        return found;
    }

    /** The file name of the jar that has a class; empty if a folder has it, or nothing. */
    public Optional<String> jarOf(String className) {
        String topLevel = className.split("\\$", 2)[0];
        return sources().stream()
                .filter(source -> source.classes().contains(topLevel))
                .findFirst()
                .map(CodeSource::container)
                .flatMap(container -> container instanceof ClassContainer.Archive jar
                        ? Optional.of(
                                jar.nested().orElse(Folders.name(jar.file())).replaceFirst(".*/", ""))
                        : Optional.empty());
    }

    /** The Java release that a multi-release jar has this class for; 0 for any other class. */
    int releaseOf(String className) {
        String file = className.replace('.', '/') + ClassContainer.SUFFIX;
        return sources().stream()
                .filter(source -> source.classes().contains(className.split("\\$", 2)[0]))
                .findFirst()
                .map(source ->
                        source.container().releaseOf(file, Runtime.version().feature()))
                .orElse(0);
    }

    /** The latest time at which a class can have been compiled; {@link Instant#MIN} if it is not found. */
    Instant written(String className) throws IOException {
        String file = className.replace('.', '/') + ClassContainer.SUFFIX;
        for (CodeSource source : sources()) {
            if (!source.container()
                    .read(Set.of(file), Runtime.version().feature())
                    .isEmpty()) {
                return source.container().written(file);
            }
        }
        return Instant.MIN;
    }

    /** The class files of all classes. */
    public Collection<byte[]> all() {
        return findAll(Set.copyOf(names()), Runtime.version().feature()).values();
    }

    /** The binary names of all classes. */
    public List<String> names() {
        return sources().stream()
                .flatMap(source -> source.container().classNames())
                .distinct()
                .toList();
    }

    private List<CodeSource> sources() {
        if (sources.isEmpty()) {
            sources = Optional.of(CodeSources.read(locations));
        }
        return sources.get();
    }
}
