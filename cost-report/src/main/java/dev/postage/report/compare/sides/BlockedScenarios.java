package dev.postage.report.compare.sides;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.cost.BlockedTime;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.BlockedTimeCheck;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks how long the scenarios of one module are blocked on peers at two commits. Not thread-safe. */
public final class BlockedScenarios {
    private final Map<String, Cost> earlier = new HashMap<>();
    private final Map<String, BlockedTimeCheck> checks = new HashMap<>();

    /** Builds one of the commits and measures the module again. */
    public interface Side {
        /** Measures the configured scenarios with these names. */
        Report measure(Set<String> names)
                throws LaunchException, ConfigurationException, IOException, InterruptedException;
    }

    /** @param base the costs at the earlier commit */
    public BlockedScenarios(List<Cost> base) {
        base.forEach(cost -> earlier.put(cost.scenario().name(), cost));
    }

    /** Adds the later cost of a scenario that the earlier commit has too. */
    public void add(Cost now, List<Limit> configured, List<ScopedLimit> commandLine) {
        String name = now.scenario().name();
        checks.put(name, BlockedTimeCheck.of(earlier.get(name), now, configured, commandLine));
    }

    /**
     * Measures suspicious scenarios again until their limits are decided, and adds the outcomes to the report.
     *
     * @throws LaunchException if a scenario fails this time
     */
    public Report confirmed(Report report, Side base, Side now)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        for (List<String> open = undecided(); !open.isEmpty(); open = undecided()) {
            Set<String> configured = open.stream()
                    .map(name -> earlier.get(name)
                            .serviceRow()
                            .map(ServiceRow::service)
                            .orElse(name))
                    .collect(Collectors.toSet());
            Report before = base.measure(configured);
            Report after = now.measure(configured);
            for (String name : open) {
                checks.put(name, checks.get(name).repeated(blocked(before, name), blocked(after, name)));
            }
        }
        return new Report(report.results().stream().map(this::checked).toList(), false);
    }

    private List<String> undecided() {
        return checks.keySet().stream()
                .filter(name -> checks.get(name).needsRepeat())
                .toList();
    }

    private ScenarioResult checked(ScenarioResult result) {
        return result instanceof Judged judged && checks.containsKey(result.scenario())
                ? checks.get(result.scenario()).applyTo(judged)
                : result;
    }

    private static BlockedTime blocked(Report report, String name) throws LaunchException {
        return report.judged().stream()
                .filter(judged -> judged.scenario().equals(name))
                .findFirst()
                .map(judged -> BlockedTime.of(judged.cost()))
                .orElseThrow(() -> new LaunchException(
                        name + " seemed to wait longer for its peers, but failed when it was measured again."
                                + " Check that they are still running"));
    }
}
