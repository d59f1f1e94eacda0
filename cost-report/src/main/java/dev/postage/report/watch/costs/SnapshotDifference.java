package dev.postage.report.watch.costs;

import static dev.postage.report.watch.costs.RawCosts.ZERO;
import static dev.postage.report.watch.costs.RawCosts.minus;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.runs.HandledRequests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What one JVM did between two snapshots, in the form of a counts file. */
public final class SnapshotDifference {
    private final RawCounts earlier;
    private final RawCounts later;
    private final ServiceCounts earlierService;
    private final ServiceCounts laterService;
    private final List<PointCounts> tests = new ArrayList<>();
    private final List<ServiceCounts.Row> rows = new ArrayList<>();
    private final List<CodeCounts.Point> details = new ArrayList<>();
    private final Map<String, Cost> background = new TreeMap<>();

    private record Key(String className, MethodName method, String sourceName) {
        Key(PointCounts test) {
            this(test.className(), test.method(), test.sourceName());
        }
    }

    private SnapshotDifference(RawCounts earlier, RawCounts later) {
        this.earlier = earlier;
        this.later = later;
        this.earlierService = earlier.service().orElseThrow();
        this.laterService = later.service().orElseThrow();
    }

    /** Whether two snapshots are from the same start of a JVM. Its first request fixes both things that are compared. */
    public static boolean sameJvm(ServiceCounts one, ServiceCounts other) {
        return one.sinceMs() == other.sinceMs() && startup(one).equals(startup(other));
    }

    private static List<ServiceCounts.Background> startup(ServiceCounts service) {
        return service.background().stream()
                .filter(row -> row.name().equals(ServiceCounts.STARTUP))
                .toList();
    }

    /** Subtracts two snapshots of the {@linkplain #sameJvm same JVM}. The result has methods and call paths if both have them. */
    public static RawCounts between(RawCounts earlier, RawCounts later) {
        SnapshotDifference difference = new SnapshotDifference(earlier, later);
        difference.subtractRows();
        difference.subtractBackground();
        return difference.counts();
    }

    private void subtractRows() {
        Map<Key, Integer> earlierIndexes = new HashMap<>();
        for (int i = 0; i < earlier.points().size(); i++) {
            earlierIndexes.put(new Key(earlier.points().get(i)), i);
        }
        for (int i = 0; i < later.points().size(); i++) {
            Integer earlierIndex = earlierIndexes.get(new Key(later.points().get(i)));
            if (earlierIndex != null) {
                subtractRow(earlierIndex, i);
            } else if (!mayHaveRunEarlier(later.points().get(i))) {
                copyRow(i);
            }
        }
    }

    /**
     * Whether a new row may include requests from before the earlier snapshot. The row of a handler appears only once
     * there is a second one, but then has all its requests.
     */
    private boolean mayHaveRunEarlier(PointCounts test) {
        return HandlerRow.is(test.sourceName())
                && earlier.points().stream()
                        .map(HandledRequests::name)
                        .anyMatch(HandlerRow.parent(test.sourceName())::equals);
    }

    private void copyRow(int index) {
        tests.add(later.points().get(index));
        rows.add(laterService.rows().get(index));
        later.code().ifPresent(code -> details.add(code.points().get(index)));
    }

    private void subtractRow(int earlierIndex, int index) {
        PointCounts before = earlier.points().get(earlierIndex);
        PointCounts now = later.points().get(index);
        ServiceCounts.Row row = laterService.rows().get(index);
        addLateWork(row, minus(now.first(), before.first()));
        if (now.runs() == before.runs()) {
            addLateWork(row, minus(now.later(), before.later()));
            return;
        }
        Cost handedOver = minus(
                row.laterHandedOver(), earlierService.rows().get(earlierIndex).laterHandedOver());
        tests.add(continued(before, now));
        rows.add(new ServiceCounts.Row(row.kind(), row.nested(), ZERO, handedOver, true));
        later.code().ifPresent(code -> details.add(details(earlier.code().orElseThrow(), earlierIndex, code, index)));
    }

    /** A request that ended before the period may have handed over work that ran in it. */
    private void addLateWork(ServiceCounts.Row row, Cost cost) {
        if (!row.nested()) {
            background.merge(ServiceCounts.INCOMPLETE, cost, RawCosts::plus);
        }
    }

    private static PointCounts continued(PointCounts before, PointCounts now) {
        return new PointCounts(
                now.className(),
                now.method(),
                now.runs() - before.runs() + 1,
                now.thrown() - before.thrown(),
                ZERO,
                minus(now.later(), before.later()),
                now.lowest(),
                now.highest(),
                now.sourceName());
    }

    private static CodeCounts.Point details(CodeCounts earlierCode, int earlierIndex, CodeCounts code, int index) {
        CodeCounts.Point before = earlierCode.points().get(earlierIndex);
        CodeCounts.Point now = code.points().get(index);
        Map<CodeCounts.Unit, Cost> usedBefore = uses(earlierCode, before);
        Map<CodeCounts.Unit, Cost> used = uses(code, now);
        List<CodeCounts.Use> uses = new ArrayList<>();
        for (CodeCounts.Use use : now.uses()) {
            CodeCounts.Unit unit = code.units().get(use.unit());
            // a class that two loaders have defined is listed twice
            Cost cost = minus(used.put(unit, ZERO), usedBefore.getOrDefault(unit, ZERO));
            if (!cost.equals(ZERO)) {
                uses.add(new CodeCounts.Use(use.unit(), cost.instructions(), cost.blocks(), cost.bytes()));
            }
        }
        Cost oneTime = minus(now.laterOneTime(), before.laterOneTime());
        return new CodeCounts.Point(ZERO, oneTime, uses, now.arguments() - before.arguments(), now.problem());
    }

    private static Map<CodeCounts.Unit, Cost> uses(CodeCounts code, CodeCounts.Point details) {
        Map<CodeCounts.Unit, Cost> costs = new HashMap<>();
        for (CodeCounts.Use use : details.uses()) {
            Cost cost = new Cost(use.instructions(), use.blocks(), use.bytes());
            costs.merge(code.units().get(use.unit()), cost, RawCosts::plus);
        }
        return costs;
    }

    private void subtractBackground() {
        laterService.background().forEach(row -> background.merge(row.name(), row.cost(), RawCosts::plus));
        for (ServiceCounts.Background row : earlierService.background()) {
            background.computeIfPresent(row.name(), (_, cost) -> minus(cost, row.cost()));
        }
        background.values().removeIf(ZERO::equals);
    }

    private RawCounts counts() {
        ThreadDifference threads = new ThreadDifference(earlier, later);
        return new RawCounts(
                later.fingerprint(),
                later.deliveries() - earlier.deliveries(),
                later.coverage(),
                threads.methods(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), threads.counts())),
                threads.paths(),
                List.of(),
                tests,
                later.metrics(),
                Optional.empty(),
                List.of(),
                later.code()
                        .filter(_ -> !tests.isEmpty())
                        .map(code -> new CodeCounts(code.classFiles(), code.units(), details)
                                .withResources(code.resources())),
                Optional.of(service()));
    }

    private ServiceCounts service() {
        List<ServiceCounts.Background> groups = new ArrayList<>();
        background.forEach((name, cost) -> groups.add(new ServiceCounts.Background(name, cost)));
        return new ServiceCounts(
                earlierService.untilMs(),
                laterService.untilMs(),
                laterService.running(),
                laterService.busyThreads(),
                rows,
                groups);
    }
}
