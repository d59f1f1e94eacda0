package dev.postage.report.measure;

import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ServiceCounts.Kind;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.MethodNameHint;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.runner.ServiceRunner;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.LoadRound;
import dev.postage.report.runs.RowRules;
import dev.postage.report.runs.ServiceSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Sends rounds of its load to a service, and checks that they are worth measuring.
 *
 * @param plan starts the service's JVM directly, without a script
 */
record ServiceRounds(RunnerFactory runners, ScenarioPlan plan, Listener listener) {

    RowRules rules() {
        return plan.load().orElseThrow().rows();
    }

    /** A snapshot for each step, from one JVM that counts by method. */
    List<ServiceSnapshot> byMethod(List<Step> steps) throws LaunchException, InterruptedException {
        return run(runners.serviceRunner(false), steps, List.of(), false);
    }

    /**
     * A snapshot for each step, from one JVM that counts by call path. The other parameters are those of
     * {@link ServiceRunner#run}.
     */
    List<ServiceSnapshot> byPath(List<Step> steps, List<String> lineClasses, boolean withBackground)
            throws LaunchException, InterruptedException {
        return run(runners.serviceRunner(true), steps, lineClasses, withBackground);
    }

    private List<ServiceSnapshot> run(
            ServiceRunner runner, List<Step> steps, List<String> lineClasses, boolean withBackground)
            throws LaunchException, InterruptedException {
        long n = steps.getLast().n();
        Set<String> warnings = new TreeSet<>();
        listener.runBegins(plan.name(), n);
        List<ServiceSnapshot> snapshots = runner.run(plan, steps, lineClasses, withBackground, warnings::add);
        listener.runEnds(plan.name(), n);
        warnings.forEach(this::warn);
        return snapshots;
    }

    /** Warns in the name of the service. */
    void warn(String warning) {
        listener.warning(plan.name() + ": " + warning);
    }

    static List<ServiceSnapshot> withRows(List<ServiceSnapshot> snapshots, Set<String> rows) {
        return snapshots.stream().map(snapshot -> snapshot.withRows(rows)).toList();
    }

    /** A misspelt delivery point must not be hidden by the cost of the whole service. */
    void requireDelivery(LoadRound round) throws LaunchException {
        if (!plan.rules().deliveryPoints().isEmpty() && round.rows().isEmpty()) {
            throw new LaunchException("the load reached no endpoint or listener, and "
                    + String.join(" or ", plan.rules().deliveryPoints())
                    + " was not called. Check its class and method name");
        }
    }

    /**
     * Warns of each delivery point that has not been called. It is not an error beside other rows, because a method may
     * exist in only one of two releases, and its work still counts in those rows.
     */
    void warnOfUncalledDeliveries(ServiceSnapshot last) {
        for (String deliveryPoint : plan.rules().deliveryPoints()) {
            String row = "." + deliveryPoint.replaceFirst(".*#", "").replaceFirst("\\(.*", "");
            if (last.handled().keySet().stream().noneMatch(name -> name.endsWith(row))) {
                MethodNameHint names = new MethodNameHint(plan.program().classPath());
                Optional<String> mistake = names.of("delivery", List.of(deliveryPoint));
                // the rows of an annotation, and of an interface's lambdas, have other names
                boolean mayHaveRow = mistake.isEmpty()
                        && names.findsClassOf(deliveryPoint)
                        && last.handled().values().stream().anyMatch(each -> each.kind() == Kind.LISTENER);
                if (!mayHaveRow) {
                    warn(mistake.orElse(
                            deliveryPoint + " was not called, so it has no row. Check its name and the load"));
                }
            }
        }
    }

    /** A request that fails skips most of its work, which must not pass for a low cost. */
    static LoadRound checked(LoadRound round) throws LaunchException {
        String advice = ". Check the load, and add --show-output to see the service's log";
        if (!round.rows().isEmpty() && round.rows().stream().allMatch(ServiceRounds::isError)) {
            throw new LaunchException("no request of the load succeeded"
                    + round.rows().stream()
                            .map(row -> "; " + round.requests(row) + " ended as " + row)
                            .collect(Collectors.joining())
                    + advice);
        }
        for (String row : round.rows()) {
            // unlike an endpoint, a listener has no separate row for its failures
            if (round.failures(row) > 0 && !isError(row)) {
                throw new LaunchException(row + " threw an exception for " + round.failures(row) + " of "
                        + round.requests(row) + " messages" + advice);
            }
        }
        return round;
    }

    static boolean isError(String row) {
        return row.endsWith(ServiceCounts.FAILED);
    }
}
