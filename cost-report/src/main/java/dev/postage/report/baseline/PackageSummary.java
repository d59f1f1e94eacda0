package dev.postage.report.baseline;

import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is left of thousands of methods and types in a file that people review: those of the program itself by name, all others
 * added up by package. Nothing is left out, so that a later measurement that is added up alike shows each change where it is.
 */
final class PackageSummary {
    private static final String ALL = "*";
    private static final String ALL_TYPES = ".*";
    private static final String LANGUAGE = "java.lang.";

    /** Packages below these names are added to them, so that a large library has some lines and not hundreds. */
    private static final int DEPTH = 3;

    private final Predicate<String> own;

    /** @param conditions tell which packages are the program's own */
    PackageSummary(Fingerprint conditions) {
        String packages = conditions.entries().getOrDefault(Fingerprint.PACKAGES, "");
        Owners owners = Owners.standard();
        this.own = packages.isEmpty()
                ? name -> owners.ownerOf(name).equals(Owners.APPLICATION)
                : name -> Arrays.stream(packages.split(" ")).anyMatch(prefix -> name.startsWith(prefix + "."));
    }

    /** The methods as they are kept. */
    SortedMap<MethodKey, Counts> methods(Map<MethodKey, Counts> all) {
        return added(all, this::method, Counts::plus);
    }

    /** The types as they are kept. */
    SortedMap<String, Allocation> types(Map<String, Allocation> all) {
        return added(all, this::type, Allocation::plus);
    }

    private MethodKey method(MethodKey method) {
        return isPackage(method) || isOwn(method.className()) ? method : ofPackage(outer(method.className()));
    }

    private String type(String type) {
        boolean simple = type.startsWith(LANGUAGE) && type.indexOf('.', LANGUAGE.length()) < 0;
        return simple || isOwn(type) || isPackage(type) ? type : outer(type) + ALL_TYPES;
    }

    boolean isOwn(String name) {
        return name.indexOf('.') < 0 || own.test(name);
    }

    private static String outer(String className) {
        List<String> names = List.of(className.split("\\."));
        return String.join(".", names.subList(0, Math.min(DEPTH, names.size() - 1)));
    }

    /** Stands for all methods of a package and of those below it. */
    static MethodKey ofPackage(String name) {
        return new MethodKey(name, ALL, "");
    }

    /** Whether it stands for a package. No method has such a descriptor. */
    static boolean isPackage(MethodKey method) {
        return method.name().equals(ALL) && method.descriptor().isEmpty();
    }

    private static boolean isPackage(String type) {
        return type.endsWith(ALL_TYPES);
    }

    /** Whether something is added up here, so that what is not named may have cost something all the same. */
    static boolean isOutline(Map<MethodKey, Counts> methods, Map<String, Allocation> types) {
        return Stream.concat(
                        methods.keySet().stream().map(PackageSummary::isPackage),
                        types.keySet().stream().map(PackageSummary::isPackage))
                .anyMatch(added -> added);
    }

    /** Methods added up where those kept are; what belongs to no package that is kept cost nothing then, and stays. */
    static SortedMap<MethodKey, Counts> methodsLike(Map<MethodKey, Counts> kept, Map<MethodKey, Counts> all) {
        return added(all, method -> like(kept, method), Counts::plus);
    }

    /** The same of types. */
    static SortedMap<String, Allocation> typesLike(Map<String, Allocation> kept, Map<String, Allocation> all) {
        return added(all, type -> like(kept, type), Allocation::plus);
    }

    static MethodKey like(Map<MethodKey, Counts> kept, MethodKey method) {
        MethodKey all = ofPackage(outer(method.className()));
        return kept.containsKey(all) && !isPackage(method) ? all : method;
    }

    static String like(Map<String, Allocation> kept, String type) {
        String all = outer(type) + ALL_TYPES;
        return kept.containsKey(all) && !kept.containsKey(type) && !isPackage(type) ? all : type;
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> added(
            Map<K, V> all, Function<K, K> key, BinaryOperator<V> plus) {
        TreeMap<K, V> added = new TreeMap<>();
        all.forEach((each, value) -> added.merge(key.apply(each), value, plus));
        return added;
    }
}
