package dev.postage.report.sample;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LoadRound;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.ServiceRuns;
import dev.postage.report.runs.ServiceSnapshot;
import dev.postage.report.runs.ThreadFilter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the counts of an imaginary shop. Its one row is a test or an endpoint, and a consumer on another thread has none. */
public final class Workload {
    private static final PointCounts.Cost NONE = new PointCounts.Cost(0, 0, 0);

    private final Map<Place, Counts> costs = new EnumMap<>(Place.class);
    private long timeouts;
    private Optional<Boolean> newTestUsesShop = Optional.empty();

    /** Where work is done. */
    public enum Place {
        ROW("Shop", "sell", "()V"),
        STARTUP("Shop", "open", "()V"),
        REMAINDER("Shop", "ship", "()V"),
        /** On the consumer's thread, which this makes a timer. */
        TIMER("java.util.concurrent.FutureTask", "runAndReset", "()Z"),
        /** On the consumer's thread. */
        CLASS_LOADING("java.lang.ClassLoader", "loadClass", "()V");

        private final String className;
        private final String method;
        private final String descriptor;

        Place(String className, String method, String descriptor) {
            this.className = className;
            this.method = method;
            this.descriptor = descriptor;
        }

        /** Its method's name, without the class. */
        public String method() {
            return method;
        }
    }

    /** A shop with these costs of the row and the remainder for each message, and a thousand times as much at startup. */
    public Workload(Counts each) {
        plus(Place.ROW, each).plus(Place.REMAINDER, each).plus(Place.STARTUP, each);
    }

    /** Adds work, in the units of the constructor. */
    public Workload plus(Place place, Counts more) {
        costs.merge(place, more, Counts::plus);
        return this;
    }

    /** Has the consumer's poll time out so often for each message. */
    public Workload polling(long times) {
        timeouts = times;
        return this;
    }

    /** Gives the suite a further test, which runs a hundred times and costs nothing. */
    public Workload withNewTest(boolean usesShop) {
        newTestUsesShop = Optional.of(usesShop);
        return this;
    }

    /** A test JVM in which the test has sent a thousand messages. */
    public RawCounts ofSuite(byte[] shopClass) {
        List<PointCounts> tests = new ArrayList<>(List.of(test("sells", 1, row(1_000))));
        List<CodeCounts.Point> details =
                new ArrayList<>(List.of(details(true, row(1_000).instructions())));
        newTestUsesShop.ifPresent(usesShop -> {
            tests.add(test("repeats", 100, NONE));
            details.add(details(usesShop, 0));
        });
        CodeCounts code = new CodeCounts(
                List.of(new CodeCounts.ClassFile(false, shopClass)),
                List.of(new CodeCounts.Method(name(Place.ROW))),
                details);
        return file(1_000, "main", tests, Optional.of(code), Optional.empty());
    }

    private static PointCounts test(String name, long runs, PointCounts.Cost first) {
        return new PointCounts("ShopTest", new MethodName("ShopTest", name, "()V"), runs, 0, first, NONE, NONE, NONE);
    }

    private static CodeCounts.Point details(boolean usesShop, long instructions) {
        return new CodeCounts.Point(
                NONE, NONE, usesShop ? List.of(new CodeCounts.Use(0, instructions, 0, 0)) : List.of(), 0, "");
    }

    /** The costs of the endpoint, the background and the whole of a service. */
    public List<Cost> ofService() throws RunException {
        ServiceRuns runs = new ServiceRuns(
                snapshot(1),
                List.of(new LoadRound(snapshot(200), snapshot(400)), new LoadRound(snapshot(400), snapshot(600))));
        return Stream.of("GET /", ServiceRow.BACKGROUND, ServiceRow.TOTAL)
                .map(name -> new ServiceRow("shop", name))
                .map(row -> Cost.of(
                        Scenario.of(row.scenario(), Expectation.OPEN), runs.measurements(row), Owners.standard()))
                .toList();
    }

    private ServiceSnapshot snapshot(long n) throws RunException {
        PointCounts endpoint =
                new PointCounts("", new MethodName("", "GET /", ""), n, 0, row(1), row(n - 1), row(1), row(1));
        ServiceCounts service = new ServiceCounts(
                0,
                n,
                true,
                0,
                List.of(new ServiceCounts.Row(ServiceCounts.Kind.ENDPOINT, false, NONE, NONE)),
                List.of());
        RawCounts counts = file(
                n, ServiceCounts.THREAD_PREFIX + "GET /", List.of(endpoint), Optional.empty(), Optional.of(service));
        return ServiceSnapshot.of(counts, Run.whole(n, counts, ThreadFilter.standard()));
    }

    private RawCounts file(
            long n,
            String rowThread,
            List<PointCounts> rows,
            Optional<CodeCounts> code,
            Optional<ServiceCounts> service) {
        List<ThreadCounts> threads = List.of(
                thread(rowThread, n, Place.ROW),
                thread("main", 1_000, Place.STARTUP),
                thread("consumer", n, Place.REMAINDER, Place.TIMER, Place.CLASS_LOADING));
        return new RawCounts(
                new TreeMap<>(Map.of("java.runtime.version", "17.0.15+6", "unit", "instructions")),
                0,
                new Coverage(1, 1, 0, 0, List.of(), List.of()),
                Stream.of(Place.values()).map(Workload::name).toList(),
                List.of("byte[]"),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), threads)),
                List.of(),
                List.of(),
                rows,
                List.of(new CountedMetric("waits", "")),
                Optional.empty(),
                List.of(),
                code,
                service);
    }

    private ThreadCounts thread(String name, long n, Place... places) {
        List<MethodCounts> methods = new ArrayList<>();
        Counts sum = Counts.ZERO;
        for (Place place : Stream.of(places).filter(costs::containsKey).toList()) {
            Counts cost = costs.get(place).map(each -> n * each);
            List<MetricCount> waits =
                    place == Place.REMAINDER && timeouts > 0 ? List.of(new MetricCount(0, n * timeouts)) : List.of();
            methods.add(new MethodCounts(
                    List.of(Place.values()).indexOf(place), cost.instructions(), cost.blocks(), cost.bytes(), waits));
            sum = sum.plus(cost);
        }
        return new ThreadCounts(
                name,
                sum.instructions(),
                sum.blocks(),
                sum.bytes(),
                0,
                methods,
                List.of(new TypeCounts(0, sum.blocks(), sum.bytes())));
    }

    private PointCounts.Cost row(long n) {
        Counts cost = costs.get(Place.ROW).map(each -> n * each);
        return new PointCounts.Cost(cost.instructions(), cost.blocks(), cost.bytes());
    }

    private static MethodName name(Place place) {
        return new MethodName(place.className, place.method, place.descriptor);
    }
}
