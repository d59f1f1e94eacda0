package dev.postage.report.verdict;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The old and new numbers of a scenario whose baseline is being renewed, and why they differ. Unlike a limit check, it
 * also shows numbers that were measured under different conditions.
 *
 * @param scenario its name
 * @param before the old entry; empty for a new scenario
 * @param now the numbers to save
 */
public record BaselineUpdate(String scenario, Optional<Earlier> before, Figures now) {
    /**
     * The old entry, compared with the new measurement.
     *
     * @param figures its numbers
     * @param conditions the conditions that have changed, except those that describe the program
     * @param changes the methods and types that changed; empty if the number of messages differs
     * @param jdk how much more the JDK's classes cost now, over all messages
     * @param lines the source lines that changed most, if both sides have lines
     */
    public record Earlier(
            Figures figures,
            List<Fingerprint.Difference> conditions,
            Optional<Changes> changes,
            Counts jdk,
            List<LineCost> lines) {}

    /** Compares a measured scenario with its entry in the baseline. */
    public static BaselineUpdate of(BaselineFile baseline, Cost cost) {
        String name = cost.scenario().name();
        Optional<Earlier> before = baseline.scenario(name).entry().map(recorded -> earlier(recorded, cost));
        return new BaselineUpdate(name, before, cost.figures());
    }

    private static Earlier earlier(Recorded recorded, Cost cost) {
        boolean sameMessages = recorded.figures().messages() == cost.figures().messages();
        return new Earlier(
                recorded.figures(),
                Stream.concat(
                                recorded
                                        .metadata()
                                        .changedConditions(cost.runs().metadata())
                                        .stream(),
                                ComparabilityCheck.otherSizes(recorded, cost).stream())
                        .distinct()
                        .toList(),
                sameMessages ? Optional.of(Changes.between(recorded, cost)) : Optional.empty(),
                sameMessages ? jdk(cost.methods()).minus(jdk(recorded.methods())) : Counts.ZERO,
                Gain.lines(recorded, cost));
    }

    private static Counts jdk(Map<MethodKey, Counts> methods) {
        return Owners.standard().split(methods).get(Owners.JDK);
    }
}
