package dev.postage.report.code.classes;

import dev.postage.report.runs.MethodKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Digests the class files of a project. The digests of {@link ClassDigester} say where a class has changed, but miss some
 * edits. {@link MethodCode.Exact} covers the rest. Not thread-safe.
 */
public final class ProjectDigester {
    /** The simple name of the class that holds the annotations of a package. */
    public static final String PACKAGE_INFO = "package-info";

    /** Forks load the same classes, which are digested only once. */
    private final Map<ByteBuffer, Optional<CompiledClass>> seen = new HashMap<>();

    private final List<CompiledClass> classes = new ArrayList<>();
    private final List<MethodCode> methods = new ArrayList<>();

    /** The classes outside the tests, by their top-level class. */
    private final Map<String, List<Part>> nests = new TreeMap<>();

    private record Part(
            String className, String position, String digest, CanonicalClass whole, List<MethodCode> methods) {
        /** The anonymous classes of one method stay in the order of their numbers. */
        static final Comparator<Part> ORDER = Comparator.comparing(Part::position)
                .thenComparingInt(part -> part.className().length())
                .thenComparing(Part::className)
                .thenComparing(Part::digest);
    }

    /** A digest of everything in one class file that can affect its behaviour; empty if the file is damaged. */
    public static Optional<String> digestOf(ClassFile file) {
        try {
            return Optional.of(CanonicalClass.whole(file).digest().hex());
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    /** Adds a class, and returns its methods; none if the file is not a readable class. */
    public List<MethodCode> add(byte[] classFile, boolean ofTests) {
        return seen.computeIfAbsent(ByteBuffer.wrap(classFile), _ -> addNew(classFile, ofTests))
                .map(CompiledClass::methods)
                .orElse(List.of());
    }

    /** As {@link CompiledClass#of}, but reuses a class that has been added. */
    public Optional<CompiledClass> read(byte[] classFile, boolean ofTests) {
        return seen.getOrDefault(ByteBuffer.wrap(classFile), Optional.empty())
                .filter(type -> type.ofTests() == ofTests)
                .or(() -> CompiledClass.of(classFile, ofTests));
    }

    private Optional<CompiledClass> addNew(byte[] classFile, boolean ofTests) {
        Optional<CompiledClass> read = CompiledClass.of(classFile, ofTests);
        read.ifPresent(type -> {
            classes.add(type);
            if (ofTests) {
                methods.addAll(type.methods());
            } else {
                addWhole(type);
            }
        });
        return read;
    }

    private void addWhole(CompiledClass type) {
        CanonicalClass whole = CanonicalClass.whole(type.file());
        nests.computeIfAbsent(CompiledClass.topLevel(type.name()), _ -> new ArrayList<>())
                .add(new Part(type.name(), whole.position(), whole.digest().hex(), whole, type.methods()));
        if (type.name().endsWith(PACKAGE_INFO)) {
            methods.add(ofPackage(type.name(), type.sourceFile(), whole.digest()));
        }
    }

    /** The readable classes so far. */
    public List<CompiledClass> classes() {
        return List.copyOf(classes);
    }

    /** The methods and pseudo-methods of all classes so far. */
    public List<MethodCode> methods() {
        List<MethodCode> all = new ArrayList<>();
        nests.values().forEach(parts -> addExact(parts, all));
        all.addAll(methods);
        Set<String> packages = new TreeSet<>();
        for (String name : nests.keySet()) {
            packages.add(name.substring(0, name.lastIndexOf('.') + 1) + PACKAGE_INFO);
        }
        // a package without annotations has no class file, and gaining or losing one must still be a change
        packages.stream()
                .filter(name -> !nests.containsKey(name) && !name.equals(PACKAGE_INFO))
                .forEach(name -> all.add(ofPackage(name, "", new Digest())));
        return all;
    }

    private static void addExact(List<Part> nest, List<MethodCode> all) {
        Map<String, Integer> ranks = new HashMap<>();
        for (Part part : nest.stream().sorted(Part.ORDER).toList()) {
            Iterator<MethodCode.Exact> digests = part.whole()
                    .parts(ranks.merge(part.position(), 1, Integer::sum) - 1)
                    .iterator();
            part.methods().forEach(method -> all.add(method.with(digests.next())));
        }
    }

    private static MethodCode ofPackage(String className, String sourceFile, Digest digest) {
        MethodKey key = new MethodKey(className, MethodCode.MEMBERS, "");
        return MethodCode.withoutCode(key, new MethodCode.Source(sourceFile, false), digest);
    }
}
