package dev.postage.report.verdict;

import java.util.ArrayList;
import java.util.List;

/**
 * The limits that apply to one scenario. A limit on the command line overrides configured limits of the same kind on
 * the same measure. A default limit applies unless the user limits the growth of that measure.
 *
 * @param applied in the order in which they were set, default limits last
 * @param replaced the configured limits that were overridden
 */
public record AppliedLimits(List<Limit> applied, List<ReplacedLimit> replaced) {

    /**
     * Chooses the limits that apply to a scenario or test.
     *
     * @param names all names by which a pattern may match the scenario or test
     * @param defaults the baseline's default limits; empty if none are to apply
     */
    public static AppliedLimits choose(
            List<String> names, List<Limit> configured, List<ScopedLimit> commandLine, List<Limit> defaults) {
        List<Limit> given = commandLine.stream()
                .filter(scoped -> !scoped.fitsNone(names))
                .map(ScopedLimit::limit)
                .toList();
        List<Limit> applied = new ArrayList<>();
        List<ReplacedLimit> replaced = new ArrayList<>();
        for (Limit limit : configured) {
            List<ReplacedLimit> replacements = replacements(limit, given);
            replaced.addAll(replacements);
            if (replacements.isEmpty()) {
                applied.add(limit);
            }
        }
        applied.addAll(given);
        applied.addAll(remainingDefaults(defaults, applied));
        return new AppliedLimits(List.copyOf(applied), List.copyOf(replaced));
    }

    private static List<ReplacedLimit> replacements(Limit configured, List<Limit> given) {
        return given.stream()
                .filter(limit -> sameKind(limit, configured))
                .map(limit -> new ReplacedLimit(configured, limit, allowsMore(limit, configured)))
                .toList();
    }

    /** The default limits that the user's limits do not override. */
    static List<Limit> remainingDefaults(List<Limit> defaults, List<Limit> set) {
        List<Limit> remaining = new ArrayList<>(defaults);
        set.forEach(other -> remaining.removeIf(limit -> sameKind(limit, other)));
        return remaining;
    }

    private static boolean sameKind(Limit one, Limit other) {
        return one.measure().equals(other.measure())
                && one.needsBaseline() == other.needsBaseline()
                && one.complexity().isPresent() == other.complexity().isPresent();
    }

    private static boolean allowsMore(Limit one, Limit other) {
        return one.complexity()
                .map(worst -> worst.isWorseThan(other.complexity().orElseThrow()))
                .orElseGet(() -> allowsMore(one.bound(), other.bound()));
    }

    private static boolean allowsMore(Bound one, Bound other) {
        return switch (one) {
            case Bound.AtMost here ->
                other instanceof Bound.AtMost there && here.value().compareTo(there.value()) > 0;
            case Bound.Growth here ->
                other instanceof Bound.Growth there
                        && (here.percent().compareTo(there.percent()) > 0
                                || here.floor().compareTo(there.floor()) > 0);
        };
    }
}
