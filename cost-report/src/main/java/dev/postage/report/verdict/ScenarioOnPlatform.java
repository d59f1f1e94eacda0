package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.SystemWork;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.cost.lines.RepricedLines;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.verdict.diff.ChangeByOwner;
import dev.postage.report.verdict.platform.PlatformEffect;
import dev.postage.report.verdict.platform.PlatformRule;
import java.util.List;
import java.util.Optional;

/**
 * Applies the {@link PlatformRule} to a scenario. Its source lines show which of the JDK's work is done for unchanged
 * code. Without them, that is only known if all of the program costs what it did.
 */
public final class ScenarioOnPlatform {
    private final Recorded before;
    private final Cost cost;
    private final PlatformChange platform;
    private final ChangeByOwner change;
    private final Share share;

    /**
     * What the platform adds to the steady cost of all messages.
     *
     * @param more how much more than {@code explained} it may have added
     * @param less how much less, at least 0
     * @param lines the baseline's lines, with what the platform adds to them
     */
    record Share(Counts explained, Counts more, Counts less, List<RecordedLine> lines) {}

    private ScenarioOnPlatform(Recorded before, Cost cost, PlatformChange platform) {
        this.before = before;
        this.cost = cost;
        this.platform = platform;
        this.change = ChangeByOwner.of(before, cost, platform);
        this.share = byLines().orElseGet(this::byMethods);
    }

    /** Empty unless the scenario was compared with a baseline from another platform. */
    public static Optional<ScenarioOnPlatform> of(Judged judged) {
        return judged.baseline()
                .filter(_ -> judged.build().isPresent())
                .flatMap(Baseline::entry)
                .flatMap(entry -> of(entry, judged.cost()));
    }

    static Optional<ScenarioOnPlatform> of(Recorded comparable, Cost cost) {
        return PlatformChange.between(comparable.fingerprint(), cost.runs().fingerprint())
                .map(platform -> new ScenarioOnPlatform(comparable, cost, platform));
    }

    /** Whether the verdict may change if the scenario is judged again with its source lines. */
    public static boolean needsLines(Judged judged) {
        return of(judged)
                .filter(moved ->
                        moved.jdkMovedBeyondSpread() || judged.checks().stream().anyMatch(check -> !check.holds()))
                .isPresent();
    }

    private boolean jdkMovedBeyondSpread() {
        Counts moved = change.jdk().more().combine(change.jdk().less(), Math::max);
        return MetricId.standard().stream().anyMatch(metric -> metric.of(moved) > spread(metric));
    }

    /** The lines say nothing about a library that does other work for the same calls. */
    private Optional<Share> byLines() {
        if (before.breakdown().lines().isEmpty() || cost.lines().lines().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(RepricedLines.of(
                        before.breakdown().lines(), cost.lines().lines()))
                .filter(lines -> !librariesMovedBeyond(extentOf(lines).instructions()))
                .map(this::byLines);
    }

    private Share byLines(RepricedLines lines) {
        PlatformRule rule = rule(lines.edited() || mayBeEdited());
        Counts jdk = change.jdk().change();
        Counts rest = cost.figures().steady().minus(before.figures().steady()).minus(lines.growth());
        // a line's cost includes libraries, so the JDK's own change bounds what it did for the unchanged ones
        Counts unchanged =
                rest.combine(jdk.plus(extentOf(lines)), Math::min).combine(jdk.minus(extentOf(lines)), Math::max);
        Counts explained = explained(rule, unchanged);
        Counts doubtful = rule.otherSystem() ? lines.replaced() : Counts.ZERO;
        Counts likely = explained.plus(onlyIfUnedited(unchanged, explained));
        boolean whole = MetricId.standard().stream().allMatch(metric -> metric.of(likely) == metric.of(unchanged));
        return new Share(
                explained,
                rule.mayHaveAdded(jdk.minus(unchanged), doubtful).plus(onlyIfUnedited(unchanged, explained)),
                rule.mayHaveSaved(jdk.minus(unchanged), doubtful),
                whole && likely.instructions() != 0
                        ? lines.lines()
                        : before.breakdown().lines());
    }

    /** How far the changed lines can have moved the cost of the code that they call. */
    private static Counts extentOf(RepricedLines lines) {
        return lines.growth().map(Math::abs).plus(lines.replaced());
    }

    private Share byMethods() {
        PlatformRule rule = rule(mayBeEdited());
        ChangeByOwner.Part jdk = change.jdk();
        long total = Math.max(1, before.figures().steady().instructions());
        long ownSpread = Math.round(
                (double) spread(Metric.INSTRUCTIONS) * change.own().before().instructions() / total);
        if (!change.own().movedBeyond(ownSpread) && !librariesMovedBeyond(0)) {
            Counts explained = explained(rule, jdk.change());
            return new Share(
                    explained,
                    onlyIfUnedited(jdk.change(), explained),
                    Counts.ZERO,
                    before.breakdown().lines());
        }
        return new Share(
                Counts.ZERO,
                rule.mayHaveAdded(jdk.more(), jdk.before()),
                rule.mayHaveSaved(Counts.ZERO.minus(jdk.less()), jdk.before()),
                before.breakdown().lines());
    }

    /** What the platform explains too, if the edits have not changed the data. That is likely, but cannot be seen. */
    private Counts onlyIfUnedited(Counts jdkChange, Counts explained) {
        return explained(rule(false), jdkChange).minus(explained).positivePart();
    }

    /**
     * Whether the program or its input may have changed. If the JDK's classes are the same, then something else has
     * changed, such as a file that the program reads.
     */
    private boolean mayBeEdited() {
        return !platform.hasSameProgram() || (platform.hasSameJdkClasses() && !platform.mayBeOtherSystem());
    }

    private Counts explained(PlatformRule rule, Counts jdkChange) {
        return rule.explained(
                jdkChange, before.figures().steady(), cost.figures().messages());
    }

    private boolean librariesMovedBeyond(long instructions) {
        long noise = before.figures().steady().instructions() * NoiseThresholds.PLATFORM_LIBRARY_PERCENT / 100;
        return change.libraries().movedBeyond(instructions + noise + spread(Metric.INSTRUCTIONS));
    }

    private long spread(MetricId metric) {
        return before.spread().width(metric) + cost.spread().width(metric);
    }

    private PlatformRule rule(boolean edited) {
        return new PlatformRule(
                platform.mayBeOtherSystem() ? systemWork() : Counts.ZERO,
                edited,
                cost.figures().metricsSharedWith(before.figures()));
    }

    /** Without a call tree, it is all of the JDK's work if the system's classes do enough to explain its growth. */
    private Counts systemWork() {
        if (!cost.lines().steady().owners().isEmpty()) {
            return cost.lines().steady().system();
        }
        long own = cost.methods().entrySet().stream()
                .filter(method -> SystemWork.isDoneBy(method.getKey().className()))
                .mapToLong(method -> method.getValue().instructions())
                .sum();
        Counts growth = change.jdk().change();
        return NoiseThresholds.SYSTEM_CALLEE_FACTOR * own > Math.max(0, growth.instructions())
                ? change.jdk().before().plus(growth)
                : Counts.ZERO;
    }

    Share share() {
        return share;
    }

    /** What the baseline's code would cost on this platform. Its methods and types stay as they were saved. */
    public Recorded baseline() {
        return before.shiftedBy(share.explained()).withLines(share.lines());
    }

    OtherBuild build() {
        List<String> labels = cost.figures().metricsSharedWith(before.figures()).stream()
                .filter(metric -> !metric.type().isTime())
                .map(MetricId::label)
                .toList();
        return new OtherBuild(
                before.fingerprint().javaVersion(),
                change.jdk().more().retaining(labels),
                change.jdk().less().retaining(labels));
    }

    /** What a report has to say about it. */
    public PlatformEffect effect() {
        List<MetricId> missing = cost.metrics().stream()
                .filter(metric -> metric.type().defaultLimit().isPresent()
                        && !metric.type().isBackground())
                .filter(metric -> !before.figures().metrics().contains(metric))
                .toList();
        return new PlatformEffect(platform.origin(), missing, Optional.of(share.explained()), List.of(), List.of());
    }
}
