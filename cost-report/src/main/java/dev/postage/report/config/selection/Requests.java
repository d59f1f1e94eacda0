package dev.postage.report.config.selection;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.files.Spelling;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Request;
import dev.postage.report.verdict.ComplexityLimits;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Builds the parts of a {@link Request} that several commands need. */
public final class Requests {
    /** Twice this number is still far more than any scenario handles in a day. */
    private static final long MAX_MESSAGES = 1_000_000_000;

    private Requests() {}

    /**
     * The sizes of the runs for the cost of N messages: 1, N and 2N.
     *
     * @throws UsageException if N is out of range
     */
    public static List<Long> deliveries(long messages) {
        return List.of(1L, checked(messages), 2 * messages);
    }

    /**
     * Returns N.
     *
     * @throws UsageException if it is out of range
     */
    public static long checked(long messages) {
        UsageException.requireRange("N =", messages, 2, MAX_MESSAGES);
        return messages;
    }

    /**
     * Parses a value of {@code --limit}.
     *
     * @param scenarios the names of the scenarios; empty if they are not known yet
     * @throws UsageException if it is malformed or matches none of the scenarios
     */
    public static ScopedLimit limit(String text, Collection<String> scenarios) {
        try {
            ScopedLimit limit = ScopedLimit.parse(text);
            if (!scenarios.isEmpty() && limit.fitsNone(scenarios)) {
                throw new UsageException("--limit " + text + " matches no scenario. Available scenarios: "
                        + String.join(", ", scenarios));
            }
            return limit;
        } catch (LimitException e) {
            throw new UsageException(e.getMessage());
        }
    }

    /**
     * Rejects a limit on complexity before anything is measured, if no scenario could be checked against it.
     *
     * @throws UsageException if there is such a limit, and no plan has sizes
     */
    public static void requireSizes(List<ScopedLimit> limits, List<ScenarioPlan> plans) {
        if (limits.stream().anyMatch(scoped -> scoped.limit().complexity().isPresent())
                && plans.stream().allMatch(plan -> plan.sizes().isEmpty())) {
            throw new UsageException(ComplexityLimits.NEEDS_SIZES);
        }
    }

    /**
     * Returns the name of a baseline.
     *
     * @throws UsageException if it is not a valid name
     */
    public static String baselineName(String name) {
        if (!Baselines.isName(name)) {
            throw new UsageException("invalid baseline name '" + name
                    + "': start with a letter or digit, then use only letters, digits, dots, dashes and underscores");
        }
        return name;
    }

    /** A {@linkplain Spelling hint} at the baseline that a valid name probably stands for; empty if it exists. */
    public static String baselineHint(Baselines baselines, String name) {
        Path file = baselines.file(name);
        return Files.exists(file) ? "" : Spelling.hint(file, ".txt");
    }
}
