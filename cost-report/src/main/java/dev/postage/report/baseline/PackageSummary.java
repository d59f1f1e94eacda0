package dev.postage.report.baseline;

import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.TimeEstimate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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

    /** With more sums than this, as in a service with several frameworks, they are made one level higher. */
    private static final int MAX_SUMS = 60;

    /** In such a service, a cost below the total divided by this is minor. */
    private static final long MINOR_DIVISOR = 1_000;

    private static final Owners STANDARD_OWNERS = Owners.standard();

    private final Recorded entry;
    private final OwnCode own;

    /** @param entry defines the program's own code, and which sums exist */
    PackageSummary(Recorded entry) {
        this.entry = entry;
        this.own = OwnCode.of(entry.fingerprint());
    }

    /** The entry as it is committed. */
    static Recorded of(Recorded entry) {
        SortedMap<String, String> conditions = StoredMetadata.write(entry.metadata());
        conditions.keySet().removeIf(name -> name.startsWith(Fingerprint.PROGRAM) && !isStable(name));
        Recorded stable = entry.with(StoredMetadata.read(conditions));
        if (isSummary(entry)) {
            return stable;
        }
        PackageSummary summary = new PackageSummary(entry);
        Recorded narrow = summary.by(PackageSummary::packageOf, stable);
        long sums = narrow.methods().keySet().stream()
                .filter(PackageSummary::isPackage)
                .count();
        return sums <= MAX_SUMS ? narrow : summary.withoutMinor(summary.by(PackageSummary::familyOf, stable));
    }

    /** Whether a summary keeps this fact about the program. The others change with every build. */
    private static boolean isStable(String name) {
        return EntryUpdate.ALWAYS_RENEWED.contains(name)
                || EntryUpdate.RENEWED_OR_REMOVED.contains(name)
                || name.startsWith(Fingerprint.PLACE)
                || name.equals(StoredMetadata.EXPECT)
                || name.equals(StoredMetadata.FOLLOWED_TASKS);
    }

    /** The source lines still have the instructions of each own method, so a failure names it all the same. */
    private Recorded withoutMinor(Recorded summary) {
        Map<MethodKey, Counts> methods = summary.methods();
        Map<String, Allocation> types = summary.types();
        UnaryOperator<MethodKey> methodKey =
                method -> entry.breakdown().lines().isEmpty() ? method : sumIfMinor(method, methods.get(method));
        UnaryOperator<String> typeKey =
                type -> isBasic(type) && isMinor(types.get(type)) ? familyOf(type) + ALL_TYPES : type;
        return summary.with(sums(methods, methodKey, Counts::plus), sums(types, typeKey, Allocation::plus));
    }

    /** An own method that only executes a few instructions, as an accessor does, is added to its package. */
    private MethodKey sumIfMinor(MethodKey method, Counts cost) {
        Counts instructions = new Counts(cost.instructions(), 0, 0);
        boolean minor = TimeEstimate.removedFrom(cost).equals(instructions)
                && cost.instructions() < entry.figures().steady().instructions() / MINOR_DIVISOR;
        return minor ? ownSumOf(method).orElse(method) : method;
    }

    private Optional<MethodKey> ownSumOf(MethodKey method) {
        return own.prefixes().stream()
                .filter(prefix -> own.declares(method) && method.className().startsWith(prefix + "."))
                .sorted()
                .findFirst()
                .map(PackageSummary::ofPackage);
    }

    private boolean isMinor(Allocation type) {
        Counts whole = entry.figures().steady();
        return type.blocks() < whole.blocks() / MINOR_DIVISOR && type.bytes() < whole.bytes() / MINOR_DIVISOR;
    }

    private Recorded by(UnaryOperator<String> group, Recorded stable) {
        return stable.with(
                sums(entry.methods(), method -> method(method, group), Counts::plus),
                sums(entry.types(), type -> type(type, group), Allocation::plus));
    }

    private MethodKey method(MethodKey method, UnaryOperator<String> group) {
        return keepsName(method.className()) ? method : ofPackage(group.apply(method.className()));
    }

    private String type(String type, UnaryOperator<String> group) {
        return isBasic(type) || keepsName(type) ? type : group.apply(type) + ALL_TYPES;
    }

    private static boolean isBasic(String type) {
        return type.startsWith(JAVA_LANG) && type.indexOf('.', JAVA_LANG.length()) < 0 && !isPackage(type);
    }

    /**
     * Whether a class is listed by name rather than in a sum. If an entry does not say which code is its own, only that
     * of well-known libraries and the JDK is added up.
     */
    private boolean keepsName(String className) {
        return entry.fingerprint().entries().containsKey(Fingerprint.PACKAGES)
                ? own.contains(className)
                : STANDARD_OWNERS.ownerOf(className).equals(Owners.APPLICATION);
    }

    private static String packageOf(String className) {
        return leadingNames(className, DEPTH);
    }

    /**
     * The name of the sum of a class's package family, such as {@code org.hibernate.*}. The star distinguishes it from
     * the sum of {@code org.hibernate} itself.
     */
    private static String familyOf(String className) {
        return leadingNames(className, DEPTH - 1) + ".*";
    }

    private static String leadingNames(String className, int most) {
        List<String> names = List.of(className.split("\\."));
        return String.join(".", names.subList(0, Math.min(most, names.size() - 1)));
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

    /** What a method cost; empty if the entry may have added it to a sum. */
    Optional<Counts> costOf(MethodKey method) {
        return keyOf(method).equals(method) && !mayBeInOwnSum(method)
                ? Optional.of(entry.methods().getOrDefault(method, Counts.ZERO))
                : Optional.empty();
    }

    /** The allocations of a type; empty if the entry has added it to a sum, or has no types. */
    Optional<Allocation> allocationsOf(String type) {
        return !entry.types().isEmpty() && keyOf(type).equals(type)
                ? Optional.of(entry.types().getOrDefault(type, Allocation.ZERO))
                : Optional.empty();
    }

    /** Adds up later methods under the keys of the entry. Those of a package that it does not list keep their names. */
    SortedMap<MethodKey, Counts> methodsLike(Map<MethodKey, Counts> later) {
        Map<MethodKey, Counts> keyed = sums(later, this::keyOf, Counts::plus);
        return sums(
                keyed, method -> mayBeInOwnSum(method) ? sumIfMinor(method, keyed.get(method)) : method, Counts::plus);
    }

    /** Whether the entry may have added this own method to its package, so that its cost there is unknown. */
    private boolean mayBeInOwnSum(MethodKey method) {
        Map<MethodKey, Counts> listed = entry.methods();
        return !listed.containsKey(method)
                && ownSumOf(method).filter(listed::containsKey).isPresent();
    }

    /** Like {@link #methodsLike}, for types. */
    SortedMap<String, Allocation> typesLike(Map<String, Allocation> later) {
        return sums(later, this::keyOf, Allocation::plus);
    }

    /**
     * The key under which the entry has a method, or would have it. An own method is never part of a library's sum, although that
     * may have a package above it, as {@code org.apache.commons} is.
     */
    private MethodKey keyOf(MethodKey method) {
        if (own.declares(method)) {
            return SourceNames.stable(method);
        }
        return isPackage(method)
                ? method
                : keyIn(entry.methods(), method, method.className(), PackageSummary::ofPackage);
    }

    /** The key under which the entry has a type, or would have it. */
    private String keyOf(String type) {
        if (own.contains(type)) {
            return SourceNames.stable(type);
        }
        return isPackage(type) ? type : keyIn(entry.types(), type, type, group -> group + ALL_TYPES);
    }

    /** A key itself if it is listed, or else the narrowest listed sum that includes its class, if there is one. */
    private static <K> K keyIn(Map<K, ?> listed, K key, String className, Function<String, K> sumOf) {
        for (K candidate : List.of(key, sumOf.apply(packageOf(className)), sumOf.apply(familyOf(className)))) {
            if (listed.containsKey(candidate)) {
                return candidate;
            }
        }
        return key;
    }

    /** Adds up the own methods that have the same {@linkplain SourceNames stable name}. */
    static SortedMap<MethodKey, Counts> stableMethods(Map<MethodKey, Counts> methods, OwnCode own) {
        return sums(methods, method -> own.declares(method) ? SourceNames.stable(method) : method, Counts::plus);
    }

    /** Adds up the own types that have the same stable name. */
    static <V> SortedMap<String, V> stableTypes(Map<String, V> types, OwnCode own, BinaryOperator<V> plus) {
        return sums(types, type -> own.contains(type) ? SourceNames.stable(type) : type, plus);
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> sums(
            Map<K, V> values, UnaryOperator<K> key, BinaryOperator<V> plus) {
        TreeMap<K, V> sums = new TreeMap<>();
        values.forEach((each, value) -> sums.merge(key.apply(each), value, plus));
        return sums;
    }
}
