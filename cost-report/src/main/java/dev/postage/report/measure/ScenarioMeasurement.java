package dev.postage.report.measure;

import dev.postage.report.classpath.ClassFiles;
import dev.postage.report.classpath.ClassPath;
import dev.postage.report.classpath.UncountedCalls;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.OutlierFilter;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.runner.ScenarioRunner;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * From runs to a judged cost, for one scenario after the other.
 *
 * @param runner what runs them
 * @param request what was asked for
 * @param listener what is told of each run
 */
record ScenarioMeasurement(ScenarioRunner runner, Request request, Listener listener) {

    /** Measures one scenario; a failure is a result too, so that the others still are measured. */
    ScenarioResult of(PlannedScenario planned) throws InterruptedException {
        String name = planned.scenario().name();
        try {
            List<RunSet> measurements = measurements(planned);
            return request.series().settles(planned.scenario().expectation())
                    ? new Settlement(heard(planned), request.series(), planned, sets -> judged(planned, sets))
                            .of(measurements.get(0))
                    : judged(planned, request.series().prove() ? proof(planned, measurements) : measurements);
        } catch (LaunchException e) {
            listener.failed(name, e.lastLines());
            return new Failed(name, e.getMessage());
        } catch (RunException e) {
            return new Failed(name, e.getMessage());
        }
    }

    /** Measures one scenario without further runs and without a word of its failure: empty unless all its JVMs agree. */
    Optional<Judged> ifExact(PlannedScenario planned) throws InterruptedException {
        try {
            List<RunSet> measurements = measurements(planned);
            boolean open = request.series().settles(planned.scenario().expectation())
                    && !OutlierFilter.agreed(measurements.get(0));
            return open
                    ? Optional.empty()
                    : Optional.of(judged(planned, measurements))
                            .filter(judged -> judged.cost().exact());
        } catch (LaunchException | RunException e) {
            return Optional.empty();
        }
    }

    private List<RunSet> measurements(PlannedScenario planned)
            throws LaunchException, RunException, InterruptedException {
        List<RunSet> measurements = new ArrayList<>();
        for (int i = 0; i < request.series().measurements(planned.scenario().expectation()); i++) {
            measurements.add(request.series().set(runs(planned)));
        }
        RunSet.requireAlike(measurements);
        return measurements;
    }

    private List<RunSet> proof(PlannedScenario planned, List<RunSet> measurements)
            throws LaunchException, RunException, InterruptedException {
        return new ProofSettlement(heard(planned), request.series()).of(measurements);
    }

    private Judged judged(PlannedScenario planned, List<RunSet> measurements) {
        Program program = planned.plan().program();
        ClassFiles classes = new ClassFiles(ClassPath.of(program.words(), program.directory()));
        Cost cost = Cost.of(planned.scenario(), measurements, request.owners()).explained(classes);
        List<String> uncounted =
                UncountedCalls.in(cost.methods().keySet(), classes, cost.runs().fingerprint());
        return request.judge().judge(cost.withUncountedCalls(uncounted), planned.limits());
    }

    private NotifyingRunner heard(PlannedScenario planned) {
        return new NotifyingRunner(runner, planned.plan(), listener);
    }

    private List<Run> runs(PlannedScenario planned) throws LaunchException, RunException, InterruptedException {
        NotifyingRunner heard = heard(planned);
        RunSeries series = request.series();
        List<Run> runs = new ArrayList<>();
        for (long number :
                series.numbers(planned.scenario().expectation(), planned.plan().hasDeliveryPoint())) {
            if (series.controls(runs) && SteadyParts.agree(runs)) {
                break;
            }
            runs.add(heard.run(number, series.start(runs.size())));
        }
        return runs;
    }
}
