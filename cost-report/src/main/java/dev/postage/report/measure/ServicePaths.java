package dev.postage.report.measure;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceMatcher;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.methods.TreeMethods;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.measure.runner.ServiceRunner;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.LoadRound;
import dev.postage.report.runs.MethodEntries;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.ServiceSnapshot;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.verdict.Judged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Measures a service by call path, for its source lines and flame graphs. */
record ServicePaths(ServiceRounds service) {

    /**
     * One further JVM gives the lines of all rows. If it fails, the verdicts are valid without them.
     *
     * @param withBackground whether messages are handled outside any row
     */
    List<Judged> withLines(List<Judged> rows, Request request, boolean withBackground, Function<Cost, Judged> judge)
            throws InterruptedException {
        Predicate<Judged> wanted = judged -> request.series().lines().isFor(judged)
                && (withBackground || !rowOf(judged).name().equals(ServiceRow.BACKGROUND));
        if (rows.stream().noneMatch(wanted)) {
            return rows;
        }
        Cost any = rows.getFirst().cost();
        Program program = service.plan().program();
        Sizes sizes = rows.stream().anyMatch(LineRun::needsExplaining)
                ? service.plan().sizes()
                : Sizes.NONE;
        try {
            int javaRelease = any.runs().fingerprint().javaRelease();
            SourceMatcher sources = new SourceMatcher(program.classPath(), javaRelease);
            List<ServiceSnapshot> all = byPath(
                    any.runs().lower().n(),
                    any.figures().messages(),
                    LineMeasurement.ownCode(any.runs()),
                    sizes,
                    withBackground);
            Set<String> names = rows.stream().map(row -> rowOf(row).name()).collect(Collectors.toSet());
            List<ServiceSnapshot> snapshots = ServiceRounds.withRows(all, names);
            LoadRound round = ServiceRounds.checked(lastFullRound(snapshots));
            SizeRounds smaller = SizeRounds.of(sizes, snapshots);
            Owners owners = request.owners().with(OwnCode.of(any.runs().fingerprint()));
            ClassFiles classes = new ClassFiles(program.classPath(), javaRelease);
            TreeMethods methods = new TreeMethods(classes::find);
            WasteSearch waste = new WasteSearch(classes, program);
            List<Judged> explained = new ArrayList<>();
            for (Judged judged : rows) {
                if (!wanted.test(judged)) {
                    explained.add(judged);
                    continue;
                }
                ServiceRow row = rowOf(judged);
                // the total and the handlers would repeat the waste of the other rows
                boolean repeats = (rows.size() > 1 && row.isTotal()) || HandlerRow.is(row.name());
                Function<CallTree, LineCosts> reader = tree -> repeats
                        ? LineCosts.of(tree, owners)
                        : waste.addTo(LineCosts.of(tree, owners), tree, judged.cost(), RepeatedWork.NONE);
                LineCosts lines = lines(row, round, withBackground, reader)
                        .withSources(sources::of)
                        .withMethods(ownTree(row, round).flatMap(methods::in))
                        .withSmallerSizes(smaller.lines(row));
                explained.add(LineRun.apply(lines, judged, judge));
            }
            return List.copyOf(explained);
        } catch (LaunchException e) {
            service.listener().warning("The source lines could not be measured: " + e.getMessage());
            return rows.stream()
                    .map(row -> row.withLines(LineCosts.failed(e.getMessage())))
                    .toList();
        } catch (InterruptedException e) {
            throw ExplainingRuns.stopped(e, service.listener());
        }
    }

    /** Empty for a row that repeats others, or whose work depends on how long the load takes. */
    private static Optional<CallTree> ownTree(ServiceRow row, LoadRound round) {
        String name = row.name();
        boolean hasOwn =
                row.isEndpoint() && !HandlerRow.is(name) && round.rows().contains(name);
        return hasOwn ? Optional.of(round.tree(name)) : Optional.empty();
    }

    private static ServiceRow rowOf(Judged judged) {
        return judged.cost().serviceRow().orElseThrow();
    }

    static LineCosts lines(
            ServiceRow row, LoadRound round, boolean withBackground, Function<CallTree, LineCosts> reader) {
        if (row.isEndpoint() && !round.rows().contains(row.name())) {
            return LineCosts.failed("the load did not reach this endpoint again");
        }
        CallTree tree = treeOf(row, round, withBackground);
        CallTree withPaths = MethodEntries.removedFrom(tree).without(CallPaths.LIMIT_REACHED);
        if (2 * withPaths.total().instructions() < tree.total().instructions()) {
            return LineCosts.failed("the requests had too many call paths. Send fewer kinds of request in one load");
        }
        return reader.apply(LineMeasurement.priced(round.after().process(), withPaths));
    }

    private static CallTree treeOf(ServiceRow row, LoadRound round, boolean withBackground) {
        if (row.isEndpoint()) {
            return round.tree(row.name());
        }
        if (!withBackground) {
            return round.tree();
        }
        return row.isTotal() ? round.wholeTree() : round.backgroundTree();
    }

    /**
     * The call paths of all requests in one round.
     *
     * @throws LaunchException if the service or its load fails
     */
    RecordedTree tree(long messages, TreeShape shape) throws LaunchException, InterruptedException {
        List<ServiceSnapshot> snapshots = byPath(messages, messages, List.of(), Sizes.NONE, false);
        Set<String> rows = service.rules().rowsOf(List.of(lastFullRound(snapshots)));
        LoadRound round = ServiceRounds.checked(lastFullRound(ServiceRounds.withRows(snapshots, rows)));
        service.requireDelivery(round);
        service.warnOfUncalledDeliveries(round.after());
        boolean whole = round.rows().isEmpty();
        if (whole) {
            round = lastFullRound(byPath(messages, messages, List.of(), Sizes.NONE, true));
        }
        Run process = round.after().process();
        Listener listener = service.listener();
        listener.note(
                whole
                        ? "No endpoint or listener was recognised, so this is the whole service."
                        : "Background work is not included.");
        CallTree tree = whole ? round.wholeTree() : round.tree();
        return new TreeRecorder(service.plan().name(), shape, listener)
                .recorded(messages, process, tree, process.scope().work().isKnown());
    }

    /** Adds the lines of the startup to those that a row has. If the run fails, it has only those. */
    LineCosts withCold(Cost row, List<String> lineClasses) throws InterruptedException {
        ScenarioPlan plan = service.plan();
        Listener listener = service.listener();
        long n = row.runs().cold().n();
        try {
            listener.runBegins(plan.name(), n);
            ServiceRunner runner = service.runners().serviceRunner(true);
            CallTree tree = MethodEntries.removedFrom(runner.startup(plan, n, lineClasses));
            listener.runEnds(plan.name(), n);
            return row.lines().withCold(tree.map((_, counts) -> TimeEstimate.withoutWork(counts)));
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
        return service.byPath(steps, lineClasses, withBackground);
    }

    /** The round at the largest size, among the snapshots of {@link #byPath}. */
    private static LoadRound lastFullRound(List<ServiceSnapshot> snapshots) {
        return new LoadRound(snapshots.get(0), snapshots.get(1));
    }
}
