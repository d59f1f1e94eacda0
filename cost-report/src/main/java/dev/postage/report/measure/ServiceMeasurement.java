package dev.postage.report.measure;

import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.launch.classpath.ClassFiles;
import dev.postage.report.launch.classpath.OutermostMethods;
import dev.postage.report.measure.runner.ServiceRunner;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.LoadRound;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.RowRules;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.ServiceRuns;
import dev.postage.report.runs.ServiceSnapshot;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.UncountedRuns;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures a service under load, with a result for each {@link ServiceRow}. A service takes long to start, so one JVM takes the
 * place of all runs: the load is sent to it again and again, and the snapshots in between are subtracted.
 *
 * @param call deletes the temporary files
 */
record ServiceMeasurement(RunnerFactory runners, Cleanup call, ScenarioPlan plan, Listener listener) {

    /** A second round shows how much the counts vary, and tells a leak from a buffer that grows once. */
    private static final int ROUNDS = 2;

    /** How many methods to suggest as delivery points. */
    private static final int SUGGESTIONS = 2;

    /** What one JVM counted. */
    private record Counted<T>(T largest, SizeRounds smaller) {}

    /** A failure is a result too, so that the other scenarios are still measured. */
    List<ScenarioResult> results(PlannedScenario planned, Request request, BiFunction<Cost, List<Limit>, Judged> judge)
            throws InterruptedException {
        try {
            Counted<ServiceRuns> first = count(request.series().deliveries(), plan.sizes(), rules());
            RowRules same =
                    new RowRules(rules().version(), Set.copyOf(first.largest().rows()));
            List<ServiceRuns> jvms = new ArrayList<>(List.of(first.largest()));
            while (jvms.size() < request.series().measurements()) {
                jvms.add(count(request.series().deliveries(), Sizes.NONE, same).largest());
            }
            UncountedRuns.warning(first.largest().rounds())
                    .ifPresent(warning -> listener.warning(plan.name() + ": " + warning));
            List<Judged> judged = new ArrayList<>();
            List<ServiceRow> rows = rows(jvms);
            Map<String, String> consumers = consumers(first.largest());
            for (ServiceRow row : rows) {
                boolean holdsRest = rows.size() == 1 || row.name().equals(ServiceRow.BACKGROUND);
                List<RunSet> measurements = jvms.stream()
                        .flatMap(jvm -> jvm.measurements(row, holdsRest ? consumers : Map.of()).stream())
                        .toList();
                Cost cost = Cost.of(Scenario.of(row.scenario(), Expectation.OPEN), measurements, request.owners());
                judged.add(judge.apply(first.smaller().addedTo(cost, plan.sizes(), listener), planned.limitsOf(cost)));
            }
            List<ScenarioResult> results = new ArrayList<>(withLines(
                    judged, request, !consumers.isEmpty(), cost -> judge.apply(cost, planned.limitsOf(cost))));
            results.addAll(request.judge().vanishedEndpoints(results));
            results.addAll(planned.unmatchedEndpoints(results));
            return results;
        } catch (LaunchException e) {
            listener.failed(plan.name(), e.lastLines());
            return List.of(new Failed(plan.name(), e.getMessage()));
        }
    }

    private RowRules rules() {
        return plan.load().orElseThrow().rows();
    }

    /** The {@linkplain ServiceRow#CONSUMERS_ENTRY entry} that says what handles messages outside any row; none if nothing does. */
    private Map<String, String> consumers(ServiceRuns runs) {
        List<MethodKey> methods = OutermostMethods.among(
                runs.calledOncePerMessage(), new ClassFiles(plan.program().classPath()));
        String names = methods.stream()
                .map(method -> method.className() + "#" + method.name())
                .filter(name -> !name.contains(" "))
                .distinct()
                .limit(SUGGESTIONS)
                .collect(Collectors.joining(" "));
        return runs.rows().isEmpty() || !names.isEmpty() || runs.hasOwnLoop()
                ? Map.of(ServiceRow.CONSUMERS_ENTRY, names)
                : Map.of();
    }

    private Counted<ServiceRuns> count(List<Long> deliveries, Sizes sizes, RowRules rules)
            throws LaunchException, InterruptedException {
        long cold = deliveries.get(0);
        long warm = deliveries.get(deliveries.size() - 2);
        long messages = deliveries.get(deliveries.size() - 1) - warm;
        List<Step> steps = new ArrayList<>(cold < warm ? List.of(new Step(cold, SnapshotRequest.ALL)) : List.of());
        steps.add(new Step(cold < warm ? warm - cold : warm, SnapshotRequest.MEMORY));
        steps.addAll(Collections.nCopies(ROUNDS, new Step(messages, SnapshotRequest.MEMORY)));
        int end = steps.size();
        steps.addAll(SizeRounds.steps(sizes, messages));
        List<ServiceSnapshot> all = run(runners.service(false, call), steps, List.of(), false);
        List<ServiceSnapshot> snapshots = withRows(all, rules.rowsOf(rounds(all, end - ROUNDS, end)));
        List<LoadRound> rounds = rounds(snapshots, end - ROUNDS, end);
        for (LoadRound round : rounds) {
            requireDelivery(checked(round));
        }
        return new Counted<>(new ServiceRuns(snapshots.get(0), rounds), SizeRounds.of(sizes, snapshots));
    }

    /** The rounds that end with the snapshots from one index up to, but not including, another. */
    private static List<LoadRound> rounds(List<ServiceSnapshot> snapshots, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new LoadRound(snapshots.get(i - 1), snapshots.get(i)))
                .toList();
    }

    private static List<ServiceSnapshot> withRows(List<ServiceSnapshot> snapshots, Set<String> rows) {
        return snapshots.stream().map(snapshot -> snapshot.withRows(rows)).toList();
    }

    /** A misspelt delivery point must not go unnoticed behind the cost of the whole service. */
    private void requireDelivery(LoadRound round) throws LaunchException {
        if (!plan.deliveryPoints().isEmpty() && round.rows().isEmpty()) {
            throw new LaunchException("the load reached no endpoint or listener, and "
                    + String.join(" or ", plan.deliveryPoints()) + " was not called. Check its class and method name");
        }
    }

    private List<ServiceRow> rows(List<ServiceRuns> jvms) {
        List<String> reached = jvms.stream()
                .flatMap(jvm -> jvm.rows().stream())
                .distinct()
                .sorted()
                .toList();
        reached.stream()
                .filter(ServiceMeasurement::isError)
                .forEach(row -> listener.warning(plan.name()
                        + ": some requests of the load did not succeed; see the row " + PlainText.printable(row)));
        Stream<String> sums =
                reached.isEmpty() ? Stream.of(ServiceRow.TOTAL) : Stream.of(ServiceRow.BACKGROUND, ServiceRow.TOTAL);
        return Stream.concat(reached.stream(), sums)
                .map(row -> new ServiceRow(plan.name(), row))
                .toList();
    }

    /**
     * One further JVM gives the lines of all rows. If it fails, the verdicts stand without them.
     *
     * @param withBackground whether messages are handled outside any row
     */
    private List<Judged> withLines(
            List<Judged> rows, Request request, boolean withBackground, Function<Cost, Judged> judge)
            throws InterruptedException {
        Predicate<Judged> wanted = judged -> request.series().lines().isFor(judged)
                && (withBackground || !rowOf(judged).name().equals(ServiceRow.BACKGROUND));
        if (rows.stream().noneMatch(wanted)) {
            return rows;
        }
        Cost any = rows.get(0).cost();
        Sizes sizes = rows.stream().anyMatch(LineRun::needsExplaining) ? plan.sizes() : Sizes.NONE;
        try {
            List<ServiceSnapshot> snapshots = withRows(
                    byPath(
                            any.runs().lower().n(),
                            any.figures().messages(),
                            LineMeasurement.ownCode(any),
                            sizes,
                            withBackground),
                    rows.stream().map(row -> rowOf(row).name()).collect(Collectors.toSet()));
            LoadRound round = checked(lastFullRound(snapshots));
            SizeRounds smaller = SizeRounds.of(sizes, snapshots);
            Owners owners = request.owners().with(OwnCode.of(any.runs().fingerprint()));
            return rows.stream()
                    .map(row -> wanted.test(row)
                            ? LineRun.apply(
                                    lines(rowOf(row), round, withBackground, owners)
                                            .withSmallerSizes(smaller.lines(rowOf(row))),
                                    row,
                                    judge)
                            : row)
                    .toList();
        } catch (LaunchException e) {
            listener.warning("The source lines could not be measured: " + e.getMessage());
            return rows.stream()
                    .map(row -> row.withLines(LineCosts.failed(e.getMessage())))
                    .toList();
        }
    }

    private static ServiceRow rowOf(Judged judged) {
        return judged.cost().serviceRow().orElseThrow();
    }

    static LineCosts lines(ServiceRow row, LoadRound round, boolean withBackground, Owners owners) {
        if (row.isEndpoint() && !round.rows().contains(row.name())) {
            return LineCosts.failed("the load did not reach this endpoint again");
        }
        CallTree tree = row.isEndpoint()
                ? round.tree(row.name())
                : !withBackground ? round.tree() : row.isTotal() ? round.wholeTree() : round.backgroundTree();
        CallTree withPaths = tree.without(CallPaths.LIMIT_REACHED);
        if (2 * withPaths.total().instructions() < tree.total().instructions()) {
            return LineCosts.failed("the requests had too many call paths. Send fewer kinds of request in one load");
        }
        return LineCosts.of(LineMeasurement.priced(round.after().process(), withPaths), owners);
    }

    /**
     * The call paths of all requests in one round.
     *
     * @throws LaunchException if the service or its load fails
     */
    RecordedTree tree(long messages, TreeShape shape) throws LaunchException, InterruptedException {
        List<ServiceSnapshot> snapshots = byPath(messages, messages, List.of(), Sizes.NONE, false);
        Set<String> rows = rules().rowsOf(List.of(lastFullRound(snapshots)));
        LoadRound round = checked(lastFullRound(withRows(snapshots, rows)));
        requireDelivery(round);
        boolean whole = round.rows().isEmpty();
        if (whole) {
            round = lastFullRound(byPath(messages, messages, List.of(), Sizes.NONE, true));
        }
        Run process = round.after().process();
        listener.note(
                whole
                        ? "No endpoint or listener was recognised, so this is the whole service."
                        : "Background work is not included.");
        return new TreeRecorder(plan.name(), shape, listener)
                .recorded(
                        messages,
                        process,
                        whole ? round.wholeTree() : round.tree(),
                        process.work().isKnown());
    }

    /** Adds the lines of the startup to those that a row has. If the run fails, it has only those. */
    LineCosts withCold(Cost row, List<String> lineClasses) throws InterruptedException {
        long n = row.runs().cold().n();
        try {
            listener.runBegins(plan.name(), n);
            CallTree tree = runners.service(true, call).startup(plan, n, lineClasses);
            listener.runEnds(plan.name(), n);
            return row.lines().withCold(tree.map((method, counts) -> TimeEstimate.withoutWork(counts)));
        } catch (LaunchException e) {
            listener.warning("The source lines of the startup could not be measured: " + e.getMessage());
            return row.lines();
        }
    }

    private List<ServiceSnapshot> byPath(
            long warmUp, long messages, List<String> lineClasses, Sizes sizes, boolean withBackground)
            throws LaunchException, InterruptedException {
        List<Step> steps = new ArrayList<>(
                List.of(new Step(warmUp, SnapshotRequest.ALL), new Step(messages, SnapshotRequest.ALL)));
        steps.addAll(SizeRounds.steps(sizes, messages));
        return run(runners.service(true, call), steps, lineClasses, withBackground);
    }

    /** The round at the largest size, among the snapshots of {@link #byPath}. */
    private static LoadRound lastFullRound(List<ServiceSnapshot> snapshots) {
        return new LoadRound(snapshots.get(0), snapshots.get(1));
    }

    private List<ServiceSnapshot> run(
            ServiceRunner runner, List<Step> steps, List<String> lineClasses, boolean withBackground)
            throws LaunchException, InterruptedException {
        long n = steps.get(steps.size() - 1).n();
        Set<String> warnings = new TreeSet<>();
        listener.runBegins(plan.name(), n);
        List<ServiceSnapshot> snapshots = runner.run(plan, steps, lineClasses, withBackground, warnings::add);
        listener.runEnds(plan.name(), n);
        warnings.forEach(warning -> listener.warning(plan.name() + ": " + warning));
        return snapshots;
    }

    /** A request that fails skips most of its work, which must not pass for a low cost. */
    static LoadRound checked(LoadRound round) throws LaunchException {
        String advice = ". Check the load, and add --show-output to see the service's log";
        if (!round.rows().isEmpty() && round.rows().stream().allMatch(ServiceMeasurement::isError)) {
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

    private static boolean isError(String row) {
        return row.endsWith(ServiceCounts.FAILED);
    }
}
