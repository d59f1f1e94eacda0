package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.MethodLengths;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.objectweb.asm.tree.MethodNode;

/**
 * Looks up class files on a class path; anything unreadable counts as absent. Callers ask for thousands of classes, so
 * the jars are indexed once, on first use. Not thread-safe.
 */
public final class ClassFiles implements Function<String, Set<MethodKey>> {
    /** The last release that ignores the versioned classes of a multi-release jar. */
    private static final int UNVERSIONED = 8;

    private final List<Path> locations;
    private final int javaRelease;
    private Optional<List<CodeSource>> sources = Optional.empty();

    /**
     * The classes that a measured JVM loads.
     *
     * @param javaRelease its feature release, which chooses among the classes of a multi-release jar
     */
    public ClassFiles(ClassPath classPath, int javaRelease) {
        this.locations = classPath.locations();
        this.javaRelease = javaRelease;
    }

    /**
     * The classes whatever the JVM, so without the versioned classes of multi-release jars.
     *
     * @param locations the absolute paths of jars and class folders, in search order
     */
    public ClassFiles(List<Path> locations) {
        this.locations = List.copyOf(locations);
        this.javaRelease = UNVERSIONED;
    }

    int javaRelease() {
        return javaRelease;
    }

    /** The methods that a class refers to; none if it is not found. */
    @Override
    public Set<MethodKey> apply(String className) {
        return read(className).map(ClassFile::methodReferences).orElse(Set.of());
    }

    /** The instructions of a method; none if it is not found. */
    public List<MethodNode> codeOf(MethodKey method) {
        return read(method.className()).stream()
                .flatMap(file -> file.parse().methods.stream())
                .filter(each -> method.equals(MethodKey.normalised(method.className(), each.name, each.desc)))
                .toList();
    }

    /** The class with a binary name; empty if it is missing or unreadable. */
    public Optional<ClassFile> read(String className) {
        return find(className).flatMap(ClassFile::of);
    }

    /** The readable classes that declare these methods, sorted by name. */
    public List<ClassFile> declaring(Set<MethodKey> methods) {
        Set<String> names = methods.stream().map(MethodKey::className).collect(Collectors.toSet());
        return new TreeMap<>(findAll(names))
                .values().stream().flatMap(file -> ClassFile.of(file).stream()).toList();
    }

    /** Those of these methods that have more bytes of code than this, with their lengths. */
    public SortedMap<MethodKey, Integer> longerThan(int length, Set<MethodKey> methods) {
        SortedMap<MethodKey, Integer> found = new TreeMap<>();
        declaring(methods).forEach(file -> found.putAll(MethodLengths.above(length, file)));
        found.keySet().retainAll(methods);
        return found;
    }

    /** The class file for a binary name. */
    public Optional<byte[]> find(String className) {
        return Optional.ofNullable(findAll(Set.of(className)).get(className));
    }

    /** The class files for many binary names, by name. It opens each jar once, and leaves out the classes that it does not find. */
    private Map<String, byte[]> findAll(Set<String> classNames) {
        Map<String, String> missing = new HashMap<>();
        classNames.forEach(name -> missing.put(ClassFile.pathOf(name), name));
        Map<String, byte[]> found = new HashMap<>();
        for (CodeSource source : sources()) {
            try {
                source.container()
                        .read(missing.keySet(), javaRelease)
                        .forEach((file, bytes) -> found.put(missing.remove(file), bytes));
            } catch (IOException _) {
                // the JVM finds no classes there either
            }
        }
        return found;
    }

    /** The file name of the jar that has a class; empty if a folder has it, or nothing. */
    public Optional<String> jarOf(String className) {
        if (containerOf(className).orElse(null) instanceof ClassContainer.Archive jar) {
            return Optional.of(jar.nested().orElse(Folders.name(jar.file())).replaceFirst(".*/", ""));
        }
        return Optional.empty();
    }

    /** The Java release that a multi-release jar has this class for; 0 for any other class. */
    int releaseOf(String className) {
        return containerOf(className)
                .map(container -> container.releaseOf(ClassFile.pathOf(className), javaRelease))
                .orElse(0);
    }

    private Optional<ClassContainer> containerOf(String className) {
        String topLevel = className.split("\\$", 2)[0];
        return sources().stream()
                .filter(source -> source.classes().contains(topLevel))
                .findFirst()
                .map(CodeSource::container);
    }

    /** The latest time at which a class can have been compiled; {@link Instant#MIN} if it is not found. */
    Instant written(String className) throws IOException {
        String file = ClassFile.pathOf(className);
        for (CodeSource source : sources()) {
            if (!source.container().read(Set.of(file), javaRelease).isEmpty()) {
                return source.container().written(file);
            }
        }
        return Instant.MIN;
    }

    /** The class files of all classes. */
    public Collection<byte[]> all() {
        return findAll(Set.copyOf(names())).values();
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
