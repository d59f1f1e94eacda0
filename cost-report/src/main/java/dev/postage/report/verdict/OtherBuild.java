package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The effect of comparing with a baseline from another build of the same Java release, such as an update or another
 * vendor's JDK.
 *
 * <p>A change in the cost of JDK classes may then come from the JDK or from the program, and the two cannot be told
 * apart. On the baseline's build, the steady cost would be at most {@code less} higher and at most {@code more} lower.
 * Whole runs cannot be compared at all, because JDK start-up dominates them. The estimate of time is left out, so that no
 * verdict depends on whether the baseline's methods have today's prices.
 *
 * @param java the baseline's version
 * @param more the total increase in the JDK classes whose cost rose, over all messages
 * @param less the total decrease in the JDK classes whose cost fell, at least 0
 */
public record OtherBuild(String java, Counts more, Counts less) {
    private static final Set<String> BUILD = Set.of(Fingerprint.JAVA_VERSION, "java.vendor", "java.vm.name");

    /** The intrinsics that must be disabled for all bytecode to be counted differ between builds. */
    private static final String DISABLED_INTRINSICS = "jvm.intrinsics.off";

    private static final Pattern DISABLE_INTRINSIC_FLAG = Pattern.compile("-XX:DisableIntrinsic=\\S+ ?");
    private static final Pattern AFTER_FEATURE_VERSION = Pattern.compile("[^0-9].*");

    /** The difference, if the JDK build is the only condition that changed. */
    static Optional<OtherBuild> between(Recorded before, Cost cost) {
        Fingerprint now = cost.runs().fingerprint();
        List<Fingerprint.Difference> differences = before.fingerprint().obstaclesTo(now);
        boolean onlyBuildDiffers = differences.stream().allMatch(OtherBuild::isDueToBuild)
                && differences.stream().anyMatch(difference -> BUILD.contains(difference.name()));
        return onlyBuildDiffers ? Optional.of(of(before, cost)) : Optional.empty();
    }

    private static boolean isDueToBuild(Fingerprint.Difference difference) {
        String before = difference.before().orElse("");
        String now = difference.now().orElse("");
        return switch (difference.name()) {
            case Fingerprint.JAVA_VERSION ->
                without(AFTER_FEATURE_VERSION, before).equals(without(AFTER_FEATURE_VERSION, now));
            case Fingerprint.FLAGS ->
                without(DISABLE_INTRINSIC_FLAG, before).equals(without(DISABLE_INTRINSIC_FLAG, now));
            case DISABLED_INTRINSICS -> true;
            default -> BUILD.contains(difference.name());
        };
    }

    /** Removes the first match of the pattern. */
    private static String without(Pattern pattern, String value) {
        return pattern.matcher(value).replaceFirst("");
    }

    private static OtherBuild of(Recorded before, Cost cost) {
        Owners owners = Owners.standard();
        Map<MethodKey, Counts> earlier = before.methods();
        Map<MethodKey, Counts> later = before.methodsLikeThese(cost.methods());
        Set<MethodKey> methods = new TreeSet<>(earlier.keySet());
        methods.addAll(later.keySet());
        List<String> shared = new BaselineDiff(before, cost)
                .metrics().stream()
                        .filter(metric -> !metric.type().isTime())
                        .map(MetricId::label)
                        .toList();
        Counts more = Counts.ZERO;
        Counts less = Counts.ZERO;
        for (MethodKey method : methods) {
            if (owners.ownerOf(method.className()).equals(Owners.JDK)) {
                Counts change = later.getOrDefault(method, Counts.ZERO)
                        .minus(earlier.getOrDefault(method, Counts.ZERO))
                        .retaining(shared);
                more = more.plus(change.positivePart());
                less = less.plus(Counts.ZERO.minus(change).positivePart());
            }
        }
        return new OtherBuild(before.fingerprint().javaVersion(), more, less);
    }

    /** Whether JDK classes cost the same in this metric, so that the build makes no difference. */
    public boolean same(MetricId metric) {
        return metric.of(more) == 0 && metric.of(less) == 0;
    }

    /** Whether the build makes no difference to a standard metric. */
    public boolean same(Metric metric) {
        return same((MetricId) metric);
    }
}
