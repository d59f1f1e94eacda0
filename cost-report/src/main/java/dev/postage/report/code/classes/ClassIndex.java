package dev.postage.report.code.classes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;

/**
 * The classes of a commit and their hierarchy. Names are internal ones, with slashes. Of two classes with the same
 * name, the first counts. A class is parsed when it is first needed. Not thread-safe.
 */
public final class ClassIndex {
    private final SortedMap<String, Entry> own = new TreeMap<>();
    private final Function<String, Optional<byte[]>> classPath;
    private final Map<String, Optional<Entry>> others = new HashMap<>();
    private final Map<String, ClassNode> nodes = new HashMap<>();
    private final Map<String, Set<String>> ancestors = new HashMap<>();
    private final Map<String, List<String>> subtypes = new HashMap<>();

    /** @param parser returns null if the class is damaged */
    private record Entry(String name, List<String> parents, Supplier<ClassNode> parser) {
        Entry(ClassFile file, Supplier<ClassNode> parser) {
            this(file.name().replace('.', '/'), file.parents(), parser);
        }
    }

    private ClassIndex(Stream<Entry> classes, Function<String, Optional<byte[]>> classPath) {
        classes.forEach(entry -> own.putIfAbsent(entry.name, entry));
        this.classPath = classPath;
    }

    /** Indexes class files by their headers. */
    public static ClassIndex of(Stream<ClassFile> files) {
        return new ClassIndex(files.map(file -> new Entry(file, file::parse)), _ -> Optional.empty());
    }

    /**
     * Indexes classes that the caller may go on editing, except for their names and supertypes.
     *
     * @param classPath reads any other class, such as one of another module or a library. Its code is left out
     */
    public static ClassIndex of(Collection<ClassNode> classes, Function<String, Optional<byte[]>> classPath) {
        return new ClassIndex(classes.stream().map(ClassIndex::entryOf), classPath);
    }

    private static Entry entryOf(ClassNode type) {
        Stream<String> parents = Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
        return new Entry(type.name, parents.toList(), () -> type);
    }

    /** The names of the indexed classes, in order. Those that the class path supplies are not among them. */
    public Set<String> names() {
        return Collections.unmodifiableSet(own.keySet());
    }

    /** Whether a class is among the {@link #names}. */
    public boolean has(String type) {
        return own.containsKey(type);
    }

    /**
     * Finds a class, and returns the same instance on each call; empty if it is neither indexed nor on the class path.
     */
    public Optional<ClassNode> find(String type) {
        return entry(type).map(entry -> nodes.computeIfAbsent(type, _ -> entry.parser.get()));
    }

    /** The superclass and the interfaces that a class names; none if it is unknown. */
    public List<String> parentsOf(String type) {
        return entry(type).map(Entry::parents).orElse(List.of());
    }

    /** The type itself, and all above it as far as the known classes show. Superclasses come before interfaces. */
    public Set<String> ancestorsOf(String type) {
        return ancestors.computeIfAbsent(type, start -> {
            Set<String> found = new LinkedHashSet<>();
            addAncestors(start, found);
            return Collections.unmodifiableSet(found);
        });
    }

    private void addAncestors(String type, Set<String> found) {
        if (found.add(type)) {
            parentsOf(type).forEach(parent -> addAncestors(parent, found));
        }
    }

    /** The {@linkplain #ancestorsOf ancestors} that can be {@linkplain #find found}. */
    public Stream<ClassNode> lineage(String type) {
        return ancestorsOf(type).stream().flatMap(each -> find(each).stream());
    }

    /** The indexed classes that extend or implement a type, also indirectly, in the order of their names. */
    public List<String> subtypesOf(String type) {
        if (subtypes.isEmpty()) {
            for (String subtype : own.keySet()) {
                ancestorsOf(subtype).stream()
                        .skip(1)
                        .forEach(above -> subtypes.computeIfAbsent(above, _ -> new ArrayList<>())
                                .add(subtype));
            }
        }
        return Collections.unmodifiableList(subtypes.getOrDefault(type, List.of()));
    }

    private Optional<Entry> entry(String type) {
        return has(type) ? Optional.of(own.get(type)) : others.computeIfAbsent(type, this::onClassPath);
    }

    private Optional<Entry> onClassPath(String type) {
        Optional<ClassFile> found = classPath.apply(type).flatMap(ClassFile::of);
        return found.map(file -> new Entry(file, () -> file.parseDeclarations().orElse(null)));
    }
}
