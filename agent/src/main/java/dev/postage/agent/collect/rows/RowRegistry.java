package dev.postage.agent.collect.rows;

import dev.postage.agent.boot.PostageSuspendCall;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.library.GeneratedTests;
import dev.postage.agent.library.LambdaTest;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.SiteRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Names the tests and delivery points that threads enter, and keeps the statistics of each. Thread-safe. */
public final class RowRegistry {
    /** How many rows requests can have, besides those for the rest. */
    private static final int MOST_ROWS = 1_000;

    private final Map<String, InvocationStatistics> rows = new HashMap<>();
    private final SiteRegistry registry;
    private final ClassOrigins origins;
    private final int width;
    private final Map<Place, InvocationStatistics> places = new HashMap<>();

    /** Source names that differ from JVM names, by place in the declaring class. */
    private final Map<Place, String> sourceNames = new HashMap<>();

    /** By name, in the order in which they are written. Several class loaders may define the same class. */
    private final Map<String, InvocationStatistics> byKey = new TreeMap<>();

    /** @param width how many numbers a cost has */
    public RowRegistry(SiteRegistry registry, ClassOrigins origins, int width) {
        this.registry = registry;
        this.origins = origins;
        this.width = width;
    }

    /**
     * Identifies a test or delivery point.
     *
     * @param method its first slot in the page of its class
     * @param className the class of the receiver; empty for the declaring class
     */
    private record Place(int classNumber, int method, String className) {}

    /** The test method at this slot of the class's page has this name in its source code. */
    public synchronized void named(int classNumber, int method, String name) {
        sourceNames.put(new Place(classNumber, method, ""), name);
    }

    /** Null for a lambda test that is counted as an annotated method instead. */
    public InvocationStatistics statistics(int classNumber, int method, Object self, PostageSuspendCall call) {
        if (classNumber != PostageSuspendCall.LAMBDA_TEST) {
            return statistics(
                    classNumber, method, self == null ? "" : self.getClass().getName());
        }
        if (call.cost instanceof SuspendedInvocation run) {
            return run.statistics();
        }
        Optional<LambdaTest> test = Libraries.LAMBDA_TESTS.describe(self);
        return test.isEmpty() ? null : lambdaTestStatistics(test.get());
    }

    /** The row of a lambda that is a delivery point; null for any other class. */
    public InvocationStatistics lambdaListener(int classNumber, int method) {
        if (origins.lambda(classNumber) == null) {
            return null;
        }
        Place place = new Place(classNumber, method, "");
        synchronized (this) {
            if (places.containsKey(place)) {
                return places.get(place);
            }
        }
        InvocationStatistics row = row(
                ServiceCounts.Kind.LISTENER, lambdaName(classNumber, name(place).name()), false);
        synchronized (this) {
            places.put(place, row);
        }
        return row;
    }

    /** Names a lambda after its source. The caller must hold no lock, because this reads class files. */
    public String lambdaName(int classNumber, String method) {
        return new HandlerNames(registry.entry(classNumber).loader().get())
                .ofLambda(origins.lambda(classNumber), method);
    }

    private synchronized InvocationStatistics lambdaTestStatistics(LambdaTest test) {
        String key = test.className() + "#lambda " + test.path();
        if (!byKey.containsKey(key)) {
            MethodName body = new MethodName(test.className(), test.method(), test.descriptor());
            byKey.put(key, new InvocationStatistics(test.className(), body, test.path(), width));
        }
        return byKey.get(key);
    }

    private synchronized InvocationStatistics statistics(int classNumber, int method, String className) {
        Place place = new Place(classNumber, method, className);
        InvocationStatistics known = places.get(place);
        if (known == null) {
            MethodName name = name(place);
            String type = className.isEmpty() ? name.className() : className;
            String key = type
                    + '#'
                    + name.name()
                    + name.descriptor()
                    + (name.name().equals("<init>") ? name.className() : "");
            known = byKey.get(key);
            if (known == null) {
                known = new InvocationStatistics(
                        type, name, sourceNames.getOrDefault(new Place(classNumber, method, ""), name.name()), width);
                byKey.put(key, known);
            }
            places.put(place, known);
        }
        return known;
    }

    private MethodName name(Place place) {
        ClassSites sites = registry.entry(place.classNumber()).sites();
        for (MethodSite method : sites.methods()) {
            if (method.slot() == place.method()) {
                return new MethodName(sites.className(), method.name(), method.descriptor());
            }
        }
        throw new IllegalStateException("no method at slot " + place.method() + " of " + sites.className());
    }

    /** The test that a method is about to run for its receiver; null if this call is not a test. */
    public InvocationStatistics generated(int classNumber, int method, Object self) {
        MethodName body = name(new Place(classNumber, method, ""));
        Optional<GeneratedTests.Name> test = GeneratedTests.name(self, body.name());
        return test.isEmpty() ? null : generated(test.get(), body);
    }

    /** The container of tests that a framework's method is about to run for its receiver. */
    public InvocationStatistics container(int classNumber, int method, Object self) {
        MethodName runner = name(new Place(classNumber, method, ""));
        InvocationStatistics statistics = generated(GeneratedTests.container(self, runner.name()), runner);
        statistics.container = true;
        return statistics;
    }

    private synchronized InvocationStatistics generated(GeneratedTests.Name test, MethodName body) {
        boolean indirect = body.name().equals(GeneratedTests.RUN_TEST);
        // the method that JUnit 3 calls next may be a test by its annotation too, and must share the row
        String key = test.className() + (indirect ? "#" + test.name() + "()V" : "#generated " + test.name());
        if (!byKey.containsKey(key)) {
            // the body is shared by many tests, so its name must not identify any
            MethodName method =
                    new MethodName(body.className(), (indirect ? body.name() + " " : "") + test.name(), "()V");
            byKey.put(key, new InvocationStatistics(test.className(), method, test.name(), width));
        }
        return byKey.get(key);
    }

    /** The row of the requests with this name and outcome. */
    public synchronized InvocationStatistics row(ServiceCounts.Kind kind, String wanted, boolean failed) {
        String outcome = failed ? ServiceCounts.FAILED : "";
        InvocationStatistics row = rows.get(wanted.concat(outcome));
        if (row != null) {
            return row;
        }
        String name = (rows.size() < MOST_ROWS ? wanted : ServiceCounts.OTHER_REQUESTS).concat(outcome);
        if (!rows.containsKey(name)) {
            row = new InvocationStatistics("", new MethodName("", name, ""), name, width);
            row.kind = kind;
            rows.put(name, row);
            byKey.put("#".concat(name), row);
        }
        return rows.get(name);
    }

    /** Sorted by name, with the rows of its handlers after each row. */
    public synchronized List<InvocationStatistics> all() {
        List<InvocationStatistics> all = new ArrayList<>();
        for (InvocationStatistics statistics : byKey.values()) {
            all.add(statistics);
            all.addAll(statistics.split.reported());
        }
        return all;
    }
}
