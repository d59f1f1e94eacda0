package dev.postage.report.verdict;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The old and new numbers of a scenario whose baseline is being renewed, and why they differ. Unlike a limit check, it
 * also shows numbers that were measured under different conditions.
 *
 * @param scenario its name
 * @param before what the baseline said; empty for a scenario that it did not know
 * @param now what it says then
 */
public record BaselineUpdate(String scenario, Optional<Earlier> before, Figures now) {
    /**
     * What the baseline said.
     *
     * @param figures its numbers
     * @param conditions that are different now, without those of the program
     * @param changes of methods and types; none where the numbers are of as many messages as now
     * @param jdk how much more the classes of the JDK cost now, over all messages
     */
    public record Earlier(
            Figures figures, List<Fingerprint.Difference> conditions, Optional<Changes> changes, Counts jdk) {}

    /** A measured scenario beside what the baseline knows of it. */
    public static BaselineUpdate of(BaselineFile baseline, Cost cost) {
        String name = cost.scenario().name();
        Optional<Earlier> before = baseline.scenario(name).entry().map(recorded -> earlier(recorded, cost));
        return new BaselineUpdate(name, before, cost.figures());
    }

    private static Earlier earlier(Recorded recorded, Cost cost) {
        boolean alike = recorded.figures().messages() == cost.figures().messages();
        return new Earlier(
                recorded.figures(),
                recorded.fingerprint().differencesTo(cost.runs().fingerprint()).stream()
                        .filter(difference -> !difference.name().startsWith(Fingerprint.PROGRAM))
                        .toList(),
                alike ? Optional.of(Changes.between(recorded, cost)) : Optional.empty(),
                alike ? jdk(cost.methods()).minus(jdk(recorded.methods())) : Counts.ZERO);
    }

    private static Counts jdk(Map<MethodKey, Counts> methods) {
        return Owners.standard().split(methods).get(Owners.JDK);
    }
}
