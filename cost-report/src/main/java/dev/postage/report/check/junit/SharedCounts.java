package dev.postage.report.check.junit;

import static dev.postage.report.runs.NoiseThresholds.JITTER_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.RARE_EVENT_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.TEST_ORDER_PERCENT;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.files.Sha256;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a test counted in a shared JVM when it also passed in a JVM of its own. If it counts the same in a later shared JVM, it
 * would pass on its own again.
 *
 * @param ownCode a digest of the counts of the program's own methods, which must not change at all
 * @param ranges the steady totals that leave the verdict as it was, by the label of their metric
 */
record SharedCounts(String ownCode, SortedMap<String, Range> ranges) {
    /** Both ends are included. */
    record Range(long lowest, long highest) {}

    /**
     * Pairs the two measurements of a test.
     *
     * @param alone its passing result in a JVM of its own
     * @return empty if the test does something else in the shared JVM
     */
    static Optional<SharedCounts> of(Cost shared, Judged alone) {
        if (!areAlike(shared, alone.cost())) {
            return Optional.empty();
        }
        SortedMap<String, Range> ranges = new TreeMap<>();
        for (MetricId metric : decisive(alone)) {
            long total = metric.of(shared.figures().steady());
            long tolerance = tolerance(metric, alone);
            ranges.put(metric.label(), new Range(total - tolerance, total + tolerance));
        }
        return Optional.of(new SharedCounts(ownCode(shared), ranges));
    }

    /** Whether a later measurement in a shared JVM counted the same. */
    boolean match(Cost shared) {
        Map<String, Long> totals = new HashMap<>();
        shared.metrics()
                .forEach(metric ->
                        totals.put(metric.label(), metric.of(shared.figures().steady())));
        for (Map.Entry<String, Range> range : ranges.entrySet()) {
            Long total = totals.get(range.getKey());
            if (total == null
                    || total < range.getValue().lowest()
                    || total > range.getValue().highest()) {
                return false;
            }
        }
        return ownCode.equals(ownCode(shared));
    }

    /**
     * Whether a test passes in a shared JVM with the counts of its baseline. Its totals may differ by noise in either direction, but
     * by no more than they could grow without breaking a limit.
     *
     * @param shared compared with what the baseline expects in a shared JVM
     * @param alone the baseline's numbers from a JVM of its own, which must be within the fixed limits too
     */
    static boolean matchBaseline(Judged shared, Figures alone) {
        boolean passes = switch (shared.verdict()) {
            case Verdict.Pass _, Verdict.Improved _ -> true;
            case Verdict.Breach _,
                    Verdict.Undecided _,
                    Verdict.NotExact _,
                    Verdict.NotComparable _,
                    Verdict.NoBaseline _ -> false;
        };
        return shared.repeatsBaseline()
                || (passes
                        && meetsFixedLimits(shared, alone)
                        && shared.comparable()
                                .filter(entry -> isNear(shared, entry))
                                .isPresent());
    }

    private static boolean meetsFixedLimits(Judged shared, Figures alone) {
        return shared.checks().stream()
                .filter(check -> !check.limit().needsBaseline())
                .allMatch(check -> check.allowed().stream()
                        .allMatch(allowed ->
                                allowed.permits(alone.amount(check.limit().measure()))));
    }

    private static boolean isNear(Judged shared, Recorded baseline) {
        Figures figures = shared.cost().figures();
        for (MetricId metric : MetricId.standard()) {
            long expected = metric.of(baseline.figures().steady());
            long distance = Math.abs(metric.of(figures.steady()) - expected);
            if (distance > expected * JITTER_PERCENT / 100
                    || !holds(shared, metric, new Amount(expected + distance, figures.messages()))) {
                return false;
            }
        }
        OwnCode own = OwnCode.of(baseline.fingerprint());
        return baseline.figures().messages() == figures.messages()
                && ownMethods(baseline.methodsLikeThese(shared.cost().methods()), own)
                        .equals(ownMethods(baseline.methods(), own));
    }

    /** Whether a shared JVM can stand in for the test's own. If they are further apart, a regression could go unnoticed there. */
    static boolean areAlike(Cost shared, Cost alone) {
        return Stream.concat(Stream.of(alone), alone.stability().otherWindow().stream())
                .anyMatch(window -> doTheSame(shared, window));
    }

    private static boolean doTheSame(Cost shared, Cost alone) {
        return ownCode(shared).equals(ownCode(alone))
                && MetricId.standard().stream().allMatch(metric -> {
                    long expected = metric.of(alone.figures().steady());
                    return Math.abs(metric.of(shared.figures().steady()) - expected)
                            <= expected * TEST_ORDER_PERCENT / 100;
                });
    }

    /** Retained memory is not measured in a shared JVM. As with a baseline, code that counts the same is taken to retain the same. */
    private static List<MetricId> decisive(Judged alone) {
        Stream<MetricId> limited =
                alone.checks().stream().map(check -> check.limit().measure().id());
        return Stream.concat(MetricId.standard().stream(), limited)
                .filter(metric -> !metric.type().isRetained())
                .distinct()
                .toList();
    }

    /** Noise, but no more than the test could grow by without breaking a limit. */
    private static long tolerance(MetricId metric, Judged alone) {
        Amount highest = alone.cost().highest(Measure.steady(metric));
        long tolerance = Math.abs(highest.difference()) * JITTER_PERCENT / 100
                + (metric.type().isBuiltIn() ? highest.messages() / RARE_EVENT_DIVISOR : 0);
        while (tolerance > 0
                && !holds(alone, metric, new Amount(highest.difference() + tolerance, highest.messages()))) {
            tolerance /= 2;
        }
        return tolerance;
    }

    private static boolean holds(Judged judged, MetricId metric, Amount amount) {
        return judged.checks().stream()
                .filter(check -> check.limit().measure().id().equals(metric))
                .flatMap(check -> check.allowed().stream())
                .allMatch(allowed -> allowed.permits(amount));
    }

    private static String ownCode(Cost cost) {
        OwnCode own = OwnCode.of(cost.runs().fingerprint());
        return Sha256.abbreviated(
                cost.figures().messages() + " " + ownMethods(Recorded.of(cost).methods(), own));
    }

    /**
     * The exact counts of the program's own methods. A baseline may have added some of them up under the name of their
     * package.
     */
    private static SortedMap<MethodKey, Counts> ownMethods(SortedMap<MethodKey, Counts> all, OwnCode own) {
        SortedMap<MethodKey, Counts> methods = new TreeMap<>(all);
        methods.keySet()
                .removeIf(method -> !own.declares(method) && !own.prefixes().contains(method.className()));
        methods.replaceAll((_, counts) -> counts.exactPart());
        methods.values().removeIf(Counts.ZERO::equals);
        return methods;
    }

    /** One line, without a line feed. */
    String text() {
        Stream<String> parts = ranges.entrySet().stream()
                .map(range -> range.getValue().lowest() + " " + range.getValue().highest() + " " + range.getKey());
        return Stream.concat(Stream.of(ownCode), parts).collect(Collectors.joining("\t"));
    }

    /** Reads what {@link #text} has written. */
    static SharedCounts parse(String text) {
        List<String> parts = List.of(text.split("\t", -1));
        SortedMap<String, Range> ranges = new TreeMap<>();
        for (String part : parts.subList(1, parts.size())) {
            String[] words = part.split(" ", 3);
            ranges.put(words[2], new Range(Long.parseLong(words[0]), Long.parseLong(words[1])));
        }
        return new SharedCounts(parts.getFirst(), ranges);
    }
}
