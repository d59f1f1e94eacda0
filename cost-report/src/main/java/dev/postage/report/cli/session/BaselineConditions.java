package dev.postage.report.cli.session;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.ThreadFilter;
import java.util.Optional;

/**
 * Repeats the conditions that a baseline was measured under, so that the numbers stay comparable: its choice of threads
 * and its clock.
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
        boolean countedAll = recorded.map(fingerprint -> fingerprint.entries().get(Fingerprint.THREADS))
                .filter(String::isEmpty)
                .isPresent();
        Clock clock = asked.or(() -> recorded.map(BaselineConditions::clock)).orElse(plan.clock());
        return (plan.threads().isByDeliveries() && countedAll ? plan.counting(ThreadFilter.standard()) : plan)
                .timed(clock);
    }

    private static Clock clock(Fingerprint recorded) {
        // the entry exists whenever the work clock was requested, even if the program could not get it
        return recorded.entries().containsKey(Fingerprint.CLOCK) ? Clock.WORK : Clock.REAL;
    }

    private Optional<Fingerprint> recorded(String scenario) {
        return baseline.flatMap(file -> file.scenario(scenario).entry()).map(Recorded::fingerprint);
    }
}
