package dev.postage.report.baseline;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * One scenario's cost as a baseline keeps it.
 *
 * @param figures steady, cold and whole-run numbers
 * @param coverage how much the numbers covered
 * @param fingerprint what they depended on
 * @param methods steady difference per method itself, over all messages; only those not all zero. A method named {@code *}
 *     without a descriptor stands for all of a package that are not named
 * @param types steady difference per allocated type, over all messages; only those not all zero, and none in files that
 *     were saved before types were kept. A name that ends with {@code .*} stands for all of a package that are not named
 * @param spread how far apart the JVMs were that measured the steady cost; not at all in files of version 1
 */
public record Recorded(
        Figures figures,
        CoverageSize coverage,
        Fingerprint fingerprint,
        SortedMap<MethodKey, Counts> methods,
        SortedMap<String, Allocation> types,
        Spread spread) {

    public Recorded {
        methods = Collections.unmodifiableSortedMap(new TreeMap<>(methods));
        types = Collections.unmodifiableSortedMap(new TreeMap<>(types));
    }

    /** A cost that was told by one number. */
    public Recorded(
            Figures figures,
            CoverageSize coverage,
            Fingerprint fingerprint,
            SortedMap<MethodKey, Counts> methods,
            SortedMap<String, Allocation> types) {
        this(figures, coverage, fingerprint, methods, types, Spread.none(figures.steady()));
    }

    /** What is worth keeping of a cost. */
    public static Recorded of(Cost cost) {
        Fingerprint fingerprint = cost.runs().fingerprint();
        Spread spread = cost.spread();
        if (cost.scenario().expectation() == Expectation.VARIES
                && cost.repeats().size() > 1) {
            fingerprint = fingerprint.with(Map.of(Fingerprint.EXPECT, "varies"));
            spread = Spread.of(cost.repeats().stream().map(Figures::steady).toList());
        }
        return new Recorded(
                cost.figures(), CoverageSize.of(cost.runs()), fingerprint, cost.methods(), cost.types(), spread);
    }

    /** Whether the scenario was declared to vary and measured several times, so that its spread is known. */
    public boolean declaredToVary() {
        return fingerprint.entries().containsKey(Fingerprint.EXPECT);
    }

    /** The lowest that was measured. */
    public Amount lowest(Measure measure) {
        return spread.lowest(measure, figures);
    }

    /** The highest that was measured. */
    public Amount highest(Measure measure) {
        return spread.highest(measure, figures);
    }

    /**
     * How a later cost has moved by a steady measure: -1 for less than this, 1 for more, 0 for what may be the same, because it
     * differs by no more than it varies.
     */
    public int movedTo(Recorded later, Measure measure) {
        long lowest = later.lowest(measure).difference();
        long highest = later.highest(measure).difference();
        long before = lowest(measure).difference();
        long most = highest(measure).difference();
        long varies = Math.max(highest - lowest, most - before);
        if (highest < before - varies) {
            return -1;
        }
        return lowest > most + varies ? 1 : 0;
    }

    /** Later methods in the way in which these are kept, so that the two can be compared name by name. */
    public SortedMap<MethodKey, Counts> methodsLikeThese(Map<MethodKey, Counts> later) {
        return PackageSummary.methodsLike(methods, later);
    }

    /** Later types in the way in which these are kept. */
    public SortedMap<String, Allocation> typesLikeThese(Map<String, Allocation> later) {
        return PackageSummary.typesLike(types, later);
    }

    /** What a method cost; empty when only its package is known. */
    public Optional<Counts> method(MethodKey method) {
        return PackageSummary.like(methods, method).equals(method)
                ? Optional.of(methods.getOrDefault(method, Counts.ZERO))
                : Optional.empty();
    }

    /** What was allocated of a type; empty when only its package is known, or no type at all. */
    public Optional<Allocation> type(String type) {
        return !types.isEmpty() && PackageSummary.like(types, type).equals(type)
                ? Optional.of(types.getOrDefault(type, Allocation.ZERO))
                : Optional.empty();
    }

    /** Whether the method belongs to the measured program, and not to a library or the JDK. */
    public boolean isOwn(MethodKey method) {
        return !PackageSummary.isPackage(method) && new PackageSummary(fingerprint).isOwn(method.className());
    }

    /** Whether each method and type is known by its own name. */
    boolean isWhole() {
        return !PackageSummary.isOutline(methods, types);
    }

    /** The same with methods and types as a file keeps them that people review. */
    Recorded outlined() {
        if (!isWhole()) {
            return this;
        }
        PackageSummary outline = new PackageSummary(fingerprint);
        return with(outline.methods(methods), outline.types(types));
    }

    Recorded with(SortedMap<MethodKey, Counts> otherMethods, SortedMap<String, Allocation> otherTypes) {
        return new Recorded(figures, coverage, fingerprint, otherMethods, otherTypes, spread);
    }

    /**
     * How much the runs' numbers covered. Each of what was not counted is the highest of all runs.
     *
     * @param classes classes counted in the largest run; 0 in files of version 3
     * @param hidden hidden classes that ran uncounted
     * @param excluded classes of the program left out on purpose; with those of the agent in baselines whose fingerprint
     *     calls it {@code unpackaged}
     * @param failed classes that could not be counted
     */
    public record CoverageSize(long classes, long hidden, long excluded, long failed) {

        /** The size of the coverage of all runs. */
        public static CoverageSize of(RunSet runs) {
            return new CoverageSize(
                    runs.upper().coverage().classes(),
                    most(runs, Coverage::hiddenUncounted),
                    most(runs, Coverage::excludedOfProgram),
                    most(runs, coverage -> coverage.failed().size()));
        }

        private static long most(RunSet runs, ToLongFunction<Coverage> size) {
            return runs.runs().stream().map(Run::coverage).mapToLong(size).max().orElse(0);
        }
    }
}
