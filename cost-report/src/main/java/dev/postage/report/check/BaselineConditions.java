package dev.postage.report.check;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Fingerprint.CountedThreads;
import dev.postage.report.runs.RowRules;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.ThreadFilter;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Repeats the conditions that a baseline was measured under, so that the numbers stay comparable: its choice of threads
 * and its clock, the rows of a service, and the number of operations of a benchmark.
 *
 * @param baseline empty if nothing is compared
 */
record BaselineConditions(Optional<BaselineFile> baseline) {

    /**
     * The plan adapted to the baseline.
     *
     * @param asked the clock that the user chose, which takes precedence
     */
    public ScenarioPlan in(ScenarioPlan plan, Optional<Clock> asked) {
        Optional<Fingerprint> recorded = recorded(plan.name());
        boolean countedAll = recorded.map(Fingerprint::threads).equals(Optional.of(CountedThreads.PROGRAM));
        Clock clock = asked.or(() -> recorded.map(it -> it.requestedWorkClock() ? Clock.WORK : Clock.REAL))
                .orElse(plan.rules().clock());
        ScenarioPlan adapted = (plan.rules().threads().isByDeliveries() && countedAll
                        ? plan.counting(ThreadFilter.standard())
                        : plan)
                .timed(clock);
        return plan.isService() && recorded.isPresent()
                ? withRows(adapted, new RowRules(savedRows(plan.name())))
                : withLength(adapted);
    }

    private ScenarioPlan withLength(ScenarioPlan plan) {
        return baseline.flatMap(file -> file.scenario(plan.name()).entry())
                .map(entry -> BenchmarkCase.following(plan, entry.figures().messages()))
                .orElse(plan);
    }

    private Set<String> savedRows(String service) {
        return baseline.orElseThrow().serviceRows().stream()
                .filter(row -> row.service().equals(service))
                .map(ServiceRow::name)
                .collect(Collectors.toSet());
    }

    private static ScenarioPlan withRows(ScenarioPlan plan, RowRules rows) {
        return plan.load()
                .map(load -> plan.withLoad(new Load(load.command(), load.ready(), rows)))
                .orElse(plan);
    }

    private Optional<Fingerprint> recorded(String scenario) {
        return baseline.flatMap(file -> file.scenario(scenario).entry()).map(Recorded::fingerprint);
    }
}
