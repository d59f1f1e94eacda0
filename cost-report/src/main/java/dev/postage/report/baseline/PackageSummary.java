package dev.postage.report.baseline;

import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Observations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Shortens thousands of methods and types to what people can review: the program's own keep their names, and all others
 * are added up by package. The sums are complete, so a later measurement that is added up alike shows every change.
 */
final class PackageSummary {
    private static final String ALL_METHODS = "*";
    private static final String ALL_TYPES = ".*";
    private static final String JAVA_LANG = "java.lang.";

    /** Deeper packages are added to their ancestor at this depth, so that a large library takes only a few lines. */
    private static final int DEPTH = 3;

    /** What a summary keeps about the program, besides its places. The rest changes with every build. */
    private static final Set<String> STABLE = Set.of(Fingerprint.PACKAGES, Fingerprint.EXPECT, Observations.DATE);

    private final Predicate<String> own;

    /** @param conditions name the program's own packages */
    PackageSummary(Fingerprint conditions) {
        String packages = conditions.entries().getOrDefault(Fingerprint.PACKAGES, "");
        Owners owners = Owners.standard();
        this.own = packages.isEmpty()
                ? name -> owners.ownerOf(name).equals(Owners.APPLICATION)
                : name -> Stream.of(packages.split(" ")).anyMatch(prefix -> name.startsWith(prefix + "."));
    }

    /** The entry as it is committed. */
    static Recorded of(Recorded entry) {
        SortedMap<String, String> conditions = new TreeMap<>(entry.fingerprint().entries());
        conditions
                .keySet()
                .removeIf(name -> name.startsWith(Fingerprint.PROGRAM)
                        && !name.startsWith(Fingerprint.PLACE)
                        && !STABLE.contains(name));
        Recorded stable = entry.with(new Fingerprint(conditions));
        if (isSummary(entry)) {
            return stable;
        }
        PackageSummary summary = new PackageSummary(entry.fingerprint());
        return stable.with(
                sums(entry.methods(), summary::method, Counts::plus),
                sums(entry.types(), summary::type, Allocation::plus));
    }

    private MethodKey method(MethodKey method) {
        return isOwn(method.className()) ? method : ofPackage(packageOf(method.className()));
    }

    private String type(String type) {
        boolean basic = type.startsWith(JAVA_LANG) && type.indexOf('.', JAVA_LANG.length()) < 0;
        return basic || isOwn(type) ? type : packageOf(type) + ALL_TYPES;
    }

    boolean isOwn(String className) {
        return className.indexOf('.') < 0 || own.test(className);
    }

    private static String packageOf(String className) {
        List<String> names = List.of(className.split("\\."));
        return String.join(".", names.subList(0, Math.min(DEPTH, names.size() - 1)));
    }

    /** The key for all methods of a package and its subpackages. No real method has an empty descriptor and this name. */
    static MethodKey ofPackage(String name) {
        return new MethodKey(name, ALL_METHODS, "");
    }

    static boolean isPackage(MethodKey method) {
        return method.name().equals(ALL_METHODS) && method.descriptor().isEmpty();
    }

    private static boolean isPackage(String type) {
        return type.endsWith(ALL_TYPES);
    }

    /** Whether the entry has a sum, so that a method or type which it does not name may still have cost something. */
    static boolean isSummary(Recorded entry) {
        return entry.methods().keySet().stream().anyMatch(PackageSummary::isPackage)
                || entry.types().keySet().stream().anyMatch(PackageSummary::isPackage);
    }

    /** Adds up later methods under the keys of a baseline. Those of a package that it does not list keep their names. */
    static SortedMap<MethodKey, Counts> methodsLike(Map<MethodKey, Counts> baseline, Map<MethodKey, Counts> later) {
        return sums(later, method -> keyIn(baseline, method), Counts::plus);
    }

    /** Like {@link #methodsLike}, for types. */
    static SortedMap<String, Allocation> typesLike(Map<String, Allocation> baseline, Map<String, Allocation> later) {
        return sums(later, type -> keyIn(baseline, type), Allocation::plus);
    }

    /** The method's package if the baseline has a sum for it, otherwise the method. */
    static MethodKey keyIn(Map<MethodKey, Counts> baseline, MethodKey method) {
        MethodKey sum = ofPackage(packageOf(method.className()));
        return baseline.containsKey(sum) && !isPackage(method) ? sum : method;
    }

    /** The type's package if the baseline has only a sum for it, otherwise the type. */
    static String keyIn(Map<String, Allocation> baseline, String type) {
        String sum = packageOf(type) + ALL_TYPES;
        return baseline.containsKey(sum) && !baseline.containsKey(type) && !isPackage(type) ? sum : type;
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> sums(
            Map<K, V> values, UnaryOperator<K> key, BinaryOperator<V> plus) {
        TreeMap<K, V> sums = new TreeMap<>();
        values.forEach((each, value) -> sums.merge(key.apply(each), value, plus));
        return sums;
    }
}
