package dev.postage.report.verdict.suite;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.ChangeReach;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.platform.PlatformRule;
import java.util.List;
import java.util.Set;

/**
 * Applies the {@link PlatformRule} to the first or the later runs of a suite's row. The program does the same work if
 * its changes call nothing new, and it executes no more instructions outside the JDK. All counts are totals of as many
 * runs as the entry has.
 */
final class EntryOnPlatform {
    private final SavedSuite.Entry entry;
    private final JudgedTest row;
    private final Phase phase;
    private final boolean knownCode;
    private final Set<CodeChange> changes;
    private final PlatformRule rule;
    private final Counts programNow;
    private final Counts programBefore;

    EntryOnPlatform(SavedSuite.Entry entry, JudgedTest row, Phase phase, PlatformChange platform, ChangeReach reach) {
        this.entry = entry;
        this.row = row;
        this.phase = phase;
        this.knownCode = row.comparesOwnCost() && OwnGrowth.of(row).dependsOnCodeAlone();
        this.changes = knownCode ? reach.of(row.cost()).keySet() : Set.of();
        this.rule = new PlatformRule(
                platform.mayBeOtherSystem() && (!knownCode || usesSystem(reach)) ? now() : Counts.ZERO,
                !changes.isEmpty() || !reach.indirect().isEmpty(),
                entry.costs().figures().metrics());
        this.programNow = knownCode ? scaled(row.cost().outsideJdk(phase)) : Counts.ZERO;
        this.programBefore = entry.inJdk()
                .filter(_ -> knownCode)
                .map(jdk -> entry.own().retaining(List.of()).minus(jdk))
                .orElseGet(() -> programNow.combine(entry.own(), Math::min).retaining(List.of()));
    }

    private boolean usesSystem(ChangeReach reach) {
        return reach.callsSystem(OwnGrowth.of(row))
                || now().extra().keySet().stream()
                        .anyMatch(metric -> metric.startsWith("file.") || metric.startsWith("socket."));
    }

    /** What the entry's code costs on this platform, as far as that is known. */
    SavedSuite.Entry likely() {
        return entry.adjusted(explained(), Counts.ZERO);
    }

    /** The most that it can cost. */
    SavedSuite.Entry highest() {
        Counts oneTime = entry.details()
                .flatMap(before -> row.cost()
                        .details()
                        .map(now -> scaled(now.oneTime(phase)).minus(before.oneTime())))
                .orElse(Counts.ZERO);
        // an edit may pass more data to the same calls
        boolean unclear = isInDoubt() || (rule.edited() && doesSameWork());
        Counts doubt = unclear && !hasDoubled() ? rule.mayHaveAdded(jdkChange(), jdkBefore()) : Counts.ZERO;
        return entry.adjusted(explained().plus(doubt), oneTime.positivePart());
    }

    /** The least that it can cost. */
    SavedSuite.Entry lowest() {
        // twice as many calls at half the price would otherwise look like no change
        Counts change =
                hasDoubled() ? jdkBefore().map(value -> -value / 2).combine(jdkChange(), Math::min) : jdkChange();
        Counts doubt = isInDoubt() ? rule.mayHaveSaved(change, jdkBefore()).retaining(List.of()) : Counts.ZERO;
        return entry.adjusted(explained().minus(doubt), Counts.ZERO);
    }

    private Counts explained() {
        return doesSameWork() ? rule.explained(jdkChange(), entry.own(), entry.runs()) : Counts.ZERO;
    }

    /** An update rarely touches the very calls that an edit changes, but another system does if they use it. */
    private boolean isInDoubt() {
        return !knownCode || (rule.otherSystem() && !doesSameWork());
    }

    private boolean doesSameWork() {
        return knownCode
                && (changes.isEmpty() || entry.inJdk().isPresent())
                && changes.stream().noneMatch(CodeChange::callsMore)
                && !programGrewBy(NoiseThresholds.TEST_ORDER_PERCENT);
    }

    /**
     * Whether the program's own work has nearly doubled. If so, the program is a far likelier cause of more work in the
     * JDK than the platform.
     */
    private boolean hasDoubled() {
        return programGrewBy(NoiseThresholds.NEARLY_DOUBLE_PERCENT);
    }

    private boolean programGrewBy(int percent) {
        long growth = programNow.instructions() - programBefore.instructions();
        return growth > NoiseThresholds.TEST_INSTRUCTIONS_FLOOR * entry.runs()
                && growth > programBefore.instructions() * percent / 100;
    }

    private Counts jdkChange() {
        return now().minus(programNow).minus(jdkBefore());
    }

    private Counts jdkBefore() {
        return entry.own().minus(programBefore);
    }

    private Counts now() {
        return scaled(
                row.comparesOwnCost()
                        ? row.compared().own(phase)
                        : row.compared().runs(phase).total());
    }

    private Counts scaled(Counts total) {
        double scale =
                (double) entry.runs() / Math.max(1, row.compared().runs(phase).runs());
        return total.map(value -> Math.round(scale * value));
    }
}
