package dev.postage.report.measure;

import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.OutermostMethods;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.launch.WorkloadReader;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.LoadRound;
import dev.postage.report.runs.RowRules;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.ServiceRuns;
import dev.postage.report.runs.ServiceSnapshot;
import dev.postage.report.runs.UncountedRuns;
import dev.postage.report.runs.Workload;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures a service under load, with a result for each {@link ServiceRow}. A service takes long to start, so one JVM takes the
 * place of all runs: the load is sent to it again and again, and the snapshots in between are subtracted.
 */
record ServiceMeasurement(
        ServiceRounds service, Request request, PlannedScenario planned, BiFunction<Cost, List<Limit>, Judged> judge) {

    /** A second round shows how much the counts vary, and distinguishes a leak from a buffer that grows once. */
    private static final int ROUNDS = 2;

    /** How many methods to suggest as delivery points. */
    private static final int SUGGESTIONS = 2;

    /** What one JVM counted. */
    private record Counted(ServiceRuns largest, SizeRounds smaller) {}

    /**
     * Counts and judges all rows, and then measures the source lines of those that need them.
     *
     * @param counted gets the results before the search for their source lines
     * @throws LaunchException if the service or its load fails
     */
    List<ScenarioResult> results(Consumer<List<ScenarioResult>> counted) throws LaunchException, InterruptedException {
        Sizes sizes = service.plan().sizes();
        Instant start = Instant.now();
        Counted first = count(sizes, service.rules());
        RowRules same = RowRules.fixedTo(first.largest().rows());
        List<ServiceRuns> jvms = new ArrayList<>(List.of(first.largest()));
        while (jvms.size() < request.series().measurements()) {
            jvms.add(count(Sizes.NONE, same).largest());
        }
        List<LoadRound> rounds = first.largest().rounds();
        service.warnOfUncalledDeliveries(rounds.get(ROUNDS - 1).after());
        UncountedRuns.warning(rounds).ifPresent(service::warn);

        List<ServiceRow> rows = rows(jvms);
        Optional<List<String>> consumers = consumers(first.largest());
        Workload workload = workload(start);
        List<Judged> judged = new ArrayList<>();
        for (ServiceRow row : rows) {
            boolean holdsRest = rows.size() == 1 || row.name().equals(ServiceRow.BACKGROUND);
            Cost cost = cost(row, jvms, holdsRest ? consumers : Optional.empty(), workload);
            judged.add(judged(first.smaller().addedTo(cost, sizes, service.listener())));
        }
        counted.accept(withMissingEndpoints(judged));
        service.listener().counted(List.copyOf(judged));
        return withMissingEndpoints(
                new ServicePaths(service).withLines(judged, request, consumers.isPresent(), this::judged));
    }

    private Cost cost(ServiceRow row, List<ServiceRuns> jvms, Optional<List<String>> consumers, Workload workload) {
        List<RunSet> measurements = new ArrayList<>();
        jvms.forEach(jvm -> measurements.addAll(jvm.measurements(row, consumers)));
        measurements.replaceAll(
                runs -> runs.withMetadata(metadata -> metadata.observing(seen -> seen.withWorkload(workload))));
        return Cost.of(Scenario.of(row.scenario(), Expectation.OPEN), List.copyOf(measurements), request.owners());
    }

    /** @param start a time before the service was started */
    private Workload workload(Instant start) throws LaunchException {
        ScenarioPlan plan = service.plan();
        WorkloadReader.Contacts contacts =
                new WorkloadReader.Contacts(!plan.program().mentions(Load.PORT), Set.of());
        return new WorkloadReader(plan, request.series().deliveries().getLast(), start, contacts).read();
    }

    private Judged judged(Cost cost) {
        return judge.apply(cost, planned.limitsOf(cost));
    }

    private List<ScenarioResult> withMissingEndpoints(List<Judged> rows) {
        List<ScenarioResult> results = new ArrayList<>(rows);
        results.addAll(request.judge().vanishedEndpoints(results));
        results.addAll(planned.unmatchedEndpoints(results));
        return results;
    }

    /** The methods that handle messages outside any row, as far as they are known; absent if nothing does. */
    private Optional<List<String>> consumers(ServiceRuns runs) {
        ClassFiles classes = new ClassFiles(
                service.plan().program().classPath(),
                runs.cold().process().fingerprint().javaRelease());
        List<String> names = OutermostMethods.among(runs.calledOncePerMessage(), classes).stream()
                .map(method -> method.className() + "#" + method.name())
                .filter(name -> !name.contains(" "))
                .distinct()
                .limit(SUGGESTIONS)
                .toList();
        return runs.rows().isEmpty() || !names.isEmpty() || runs.hasOwnLoop() ? Optional.of(names) : Optional.empty();
    }

    private Counted count(Sizes sizes, RowRules rules) throws LaunchException, InterruptedException {
        List<Long> deliveries = request.series().deliveries();
        long cold = deliveries.getFirst();
        long warm = deliveries.get(deliveries.size() - 2);
        long messages = deliveries.getLast() - warm;
        List<Step> steps = new ArrayList<>(cold < warm ? List.of(new Step(cold, SnapshotRequest.ALL)) : List.of());
        steps.add(new Step(cold < warm ? warm - cold : warm, SnapshotRequest.MEMORY));
        steps.addAll(Collections.nCopies(ROUNDS, new Step(messages, SnapshotRequest.MEMORY)));
        int end = steps.size();
        steps.addAll(SizeRounds.steps(sizes, messages));
        List<ServiceSnapshot> all = service.byMethod(steps);
        List<ServiceSnapshot> snapshots = ServiceRounds.withRows(all, rules.rowsOf(rounds(all, end - ROUNDS, end)));
        List<LoadRound> rounds = rounds(snapshots, end - ROUNDS, end);
        for (LoadRound round : rounds) {
            service.requireDelivery(ServiceRounds.checked(round));
        }
        return new Counted(new ServiceRuns(snapshots.getFirst(), rounds), SizeRounds.of(sizes, snapshots));
    }

    /** The rounds that end with the snapshots from one index up to, but not including, another. */
    private static List<LoadRound> rounds(List<ServiceSnapshot> snapshots, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new LoadRound(snapshots.get(i - 1), snapshots.get(i)))
                .toList();
    }

    private List<ServiceRow> rows(List<ServiceRuns> jvms) {
        List<String> reached = jvms.stream()
                .flatMap(jvm -> jvm.rows().stream())
                .distinct()
                .sorted()
                .toList();
        reached.stream()
                .filter(ServiceRounds::isError)
                .forEach(row -> service.warn(
                        "some requests of the load did not succeed; see the row " + PlainText.printable(row)));
        Stream<String> sums =
                reached.isEmpty() ? Stream.of(ServiceRow.TOTAL) : Stream.of(ServiceRow.BACKGROUND, ServiceRow.TOTAL);
        return Stream.concat(reached.stream(), sums)
                .map(row -> new ServiceRow(service.plan().name(), row))
                .toList();
    }
}
