package dev.postage.agent.it;

import static dev.postage.agent.counts.Mark.Kind.DELIVERY_END;
import static dev.postage.agent.counts.Mark.Kind.EXIT;
import static dev.postage.agent.counts.Mark.Kind.FIRST_BEGIN;
import static dev.postage.agent.counts.Mark.Kind.LAST_END;
import static dev.postage.agent.it.CallsRun.PRICES;
import static dev.postage.agent.it.CallsRun.PROGRAM;
import static dev.postage.agent.it.CallsRun.UNITS;
import static dev.postage.agent.it.CallsRun.WORK;
import static dev.postage.agent.it.CallsRun.calls;
import static dev.postage.agent.it.CallsRun.nested;
import static dev.postage.agent.it.CallsRun.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.sites.BuiltInMetric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counting rules of {@code calls(Class#method)}. Most tests share one JVM, which counts all the metrics at once. */
@Tag("each-jdk")
@Tag("ci")
class CallsIT {
    private static final List<String> LABELS = Stream.concat(
                    Stream.of(
                                    "Prices#lookUp",
                                    "Fixed#lookUp",
                                    "Rates#rate",
                                    "Sized#size",
                                    "Sized#describe",
                                    "Adopted#size",
                                    "Handler#handle",
                                    "Parent#save",
                                    "Child#save",
                                    "Parent#secret",
                                    "Parent#helper",
                                    "Hashed#hashCode",
                                    "Store#put",
                                    "Built#<init>",
                                    "Job#work",
                                    "Overloads#price",
                                    "Overloads#add",
                                    "Overloads#walk",
                                    "Overloads#send",
                                    "NeverLoaded#idle",
                                    "NeverLoaded#size",
                                    "NeverLoaded#idel",
                                    "Prices#lookup",
                                    "Prices#<init>",
                                    "Child#onlyInParent",
                                    "Fixed#hashCode")
                            .map(CallsRun::nested),
                    Stream.of(
                                    PROGRAM + ".Prices#lookUp",
                                    PROGRAM + ".NeverLoaded#idle",
                                    PROGRAM + "#factorial",
                                    "java.util.Map#get",
                                    "java.lang.String#format",
                                    "java.lang.Math#max",
                                    "java.lang.Math#sqrt",
                                    "java.lang.Object#<init>",
                                    "java.lang.System#nanoTime",
                                    "shop.Prices#lookUp",
                                    "shop.Nothing#lookUp")
                            .map(CallsRun::calls))
            .toList();

    @TempDir
    private static Path folder;

    private static CallsRun counted;
    private static MetricTotals totals;

    @BeforeAll
    static void countWithAnEmptyCache() throws IOException {
        counted = CallsRun.of(program().withJdkCache().keeping(folder.resolve("cache")), LABELS, folder);
        totals = counted.totals();
    }

    @Test
    void listsTheMetricsAsTheyWereRequested() {
        assertThat(totals.counts().metrics()).map(CountedMetric::label).endsWith(LABELS.toArray(String[]::new));
    }

    @Test
    void countsImplementationsButNeitherOtherOverloadsNorUnrelatedClasses() {
        assertThat(totals.byMethod(PRICES, EXIT)).isEqualTo(Map.of("Fixed#lookUp", 11L, "Failing#lookUp", 3L));
    }

    @Test
    void isInEverySnapshot() {
        assertThat(Stream.of(FIRST_BEGIN, DELIVERY_END, LAST_END, EXIT).map(mark -> totals.total(PRICES, mark)))
                .containsExactly(1L, 5L, 13L, 14L);
    }

    @Test
    void countsAllOverloadsOfTheNamedClass() {
        assertThat(totals.byMethod(nested("Fixed#lookUp"), EXIT)).isEqualTo(Map.of("Fixed#lookUp", 11L));
    }

    @Test
    void countsACallOnceHoweverItsOverloadsDelegate() {
        assertPerUnit(nested("Overloads#price"), 3);
        assertPerUnit(nested("Overloads#send"), 2);
    }

    @Test
    void countsEachCallThatAnOverloadMakesInALoop() {
        assertPerUnit(nested("Overloads#add"), 3);
    }

    @Test
    void countsEachLevelOfARecursionThroughOverloads() {
        assertPerUnit(nested("Overloads#walk"), 40);
    }

    @Test
    void acceptsADotBeforeANestedClass() {
        assertPerUnit(calls(PROGRAM + ".Prices#lookUp"), 4);
    }

    /** A reference to an implementation is one call; the method that {@code NoRates::rate} refers to makes another. */
    @Test
    void countsLambdasAndMethodReferences() {
        assertThat(totals.byMethod(nested("Rates#rate"), EXIT)).isEqualTo(Map.of("lambda#rate", 12L, "Flat#rate", 3L));
    }

    @Test
    void countsAnInheritedImplementationOnlyForInstancesOfTheNamedType() {
        assertThat(totals.byMethod(nested("Sized#size"), EXIT))
                .isEqualTo(Map.of("Plain#size", 6L, "ArrayList#size", 3L));
        assertThat(totals.byMethod(nested("Adopted#size"), EXIT)).isEqualTo(Map.of("Plain#size", 6L));
    }

    @Test
    void countsDefaultMethods() {
        assertThat(totals.byMethod(nested("Sized#describe"), EXIT))
                .isEqualTo(Map.of("Sized#describe", 3L, "SizedList#describe", 3L));
    }

    @Test
    void countsACallThroughABridgeOnce() {
        assertThat(totals.byMethod(nested("Handler#handle"), EXIT))
                .isEqualTo(Map.of("OfText#handle", 6L, "NoHandler#handle", 3L));
    }

    /** The parent's method counts on another object, on a second super call, and when {@code load} calls it through super. */
    @Test
    void countsAnOverrideAndItsFirstSuperCallOnce() {
        assertThat(totals.byMethod(nested("Parent#save"), EXIT)).isEqualTo(Map.of("Child#save", 3L, "Parent#save", 9L));
        assertThat(totals.byMethod(nested("Child#save"), EXIT)).isEqualTo(Map.of("Child#save", 3L, "Parent#save", 6L));
    }

    @Test
    void countsTheCallThatFollowsASuperCallOfANativeMethod() {
        assertPerUnit(nested("Hashed#hashCode"), 2);
    }

    @Test
    void countsEachRecursiveCall() {
        assertPerUnit(calls(PROGRAM + "#factorial"), 4);
    }

    @Test
    void countsStaticAndPrivateMethodsButNotThoseThatHideThem() {
        assertThat(totals.byMethod(nested("Parent#helper"), EXIT)).isEqualTo(Map.of("Parent#helper", 3L));
        assertThat(totals.byMethod(nested("Parent#secret"), EXIT)).isEqualTo(Map.of("Parent#secret", 3L));
    }

    @Test
    void countsAChainOfConstructorsOnce() {
        assertPerUnit(nested("Built#<init>"), 3);
    }

    /** Five calls go to a proxy. The target counts for two retries and for two direct calls. */
    @Test
    void countsAProxyAndItsTargetOnce() {
        assertThat(totals.byMethod(nested("Store#put"), EXIT))
                .isEqualTo(Map.of("Proxy#put", 15L, "RealStore#put", 12L));
    }

    @Test
    void countsOnThreadsThatHaveEnded() {
        assertPerUnit(WORK, 2);
    }

    /** The agent reads its own maps at every mark. */
    @Test
    void countsMethodsOfTheJdkWithoutTheAgentsOwnCalls() {
        String get = calls("java.util.Map#get");
        assertThat(totals.byMethod(get, LAST_END)).containsEntry("TreeMap#get", 3L);
        assertThat(totals.byMethod(get, LAST_END).get("HashMap#get")
                        - totals.byMethod(get, DELIVERY_END).get("HashMap#get"))
                .isEqualTo(2);
        assertThat(totals.total(calls("java.lang.String#format"), EXIT)).isEqualTo(UNITS);
        assertThat(totals.problem(calls("java.lang.Math#max"))).isEmpty();
    }

    @Test
    void aClassThatWasNeverLoadedIsATrueZero() {
        assertPerUnit(nested("NeverLoaded#idle"), 0);
        assertPerUnit(nested("NeverLoaded#size"), 0);
        assertPerUnit(calls(PROGRAM + ".NeverLoaded#idle"), 0);
    }

    @Test
    void aNameThatMatchesNothingIsAProblem() {
        assertThat(totals.problem(calls("shop.Nothing#lookUp")))
                .isEqualTo("The program has no class shop.Nothing. Check the spelling, and include the package.");
        assertThat(totals.problem(calls("shop.Prices#lookUp")))
                .isEqualTo("The program has no class shop.Prices. Did you mean " + PROGRAM + "$Prices?");
        assertThat(totals.problem(nested("Prices#lookup")))
                .isEqualTo(PROGRAM + "$Prices has no method lookup. Did you mean lookUp?");
        assertThat(totals.problem(nested("NeverLoaded#idel")))
                .isEqualTo(PROGRAM + "$NeverLoaded has no method idel. Did you mean idle?");
        assertThat(totals.problem(nested("Prices#<init>"))).startsWith(PROGRAM + "$Prices has no method <init>.");
        assertThat(totals.problem(nested("Child#onlyInParent")))
                .startsWith("onlyInParent is a static method of " + PROGRAM + "$Parent. Name that class");
    }

    @Test
    void refusesWhatTheJvmRunsItself() {
        assertThat(totals.problem(calls("java.lang.System#nanoTime")))
                .isEqualTo(
                        "Calls of java.lang.System#nanoTime cannot be counted, because it is native. Name a method that calls it.");
        assertThat(totals.problem(nested("Fixed#hashCode")))
                .startsWith("Calls of java.lang.Object#hashCode cannot be counted, because it is native.");
        assertThat(totals.problem(calls("java.lang.Math#sqrt")))
                .contains("the JVM may run its own code in place of it");
        assertThat(totals.problem(calls("java.lang.Object#<init>")))
                .contains("the JVM may run its own code in place of it");
    }

    /** The program prints the next identity hash code, which shows whether the agent has used up any. */
    @Test
    void changesNoOtherCountAndSharesTheClassCache() throws IOException {
        ChildRun cached = program().withJdkCache().keeping(folder.resolve("cache"));
        CallsRun warm = CallsRun.of(cached, LABELS, folder);
        CallsRun without = CallsRun.of(cached, List.of(), folder);

        for (CallsRun other : List.of(warm, without)) {
            assertThat(other.printed()).isEqualTo(counted.printed());
            assertThat(afterFirstDelivery(other.totals())).containsExactlyEntriesOf(afterFirstDelivery(totals));
            // On JDK 25 the cost of linking this program's first delivery depends on the class cache, with or without
            // metrics.
            List<Mark.Kind> marks = TestJdk.tested().feature() < 25
                    ? List.of(FIRST_BEGIN, DELIVERY_END, LAST_END, EXIT)
                    : List.of(FIRST_BEGIN);
            for (Mark.Kind mark : marks) {
                assertThat(standardCounts(other.totals(), mark)).containsExactlyEntriesOf(standardCounts(totals, mark));
            }
        }
        assertThat(without.totals().counts().metrics()).hasSize(BuiltInMetric.COUNT);
        assertThat(without.totals().counts().fingerprint())
                .isEqualTo(totals.counts().fingerprint());
        assertThat(warm.totals().counts().metrics()).isEqualTo(totals.counts().metrics());
        for (String label : LABELS) {
            if (totals.problem(label).isEmpty()) {
                assertThat(callsAfterFirstDelivery(warm.totals(), label))
                        .as(label)
                        .isEqualTo(callsAfterFirstDelivery(totals, label));
            }
        }
    }

    private static void assertPerUnit(String label, long calls) {
        assertThat(totals.inDeliveries(label)).as(label).isEqualTo(UNITS * calls);
    }

    private static Map<String, Long> callsAfterFirstDelivery(MetricTotals totals, String label) {
        Map<String, Long> calls = new TreeMap<>(totals.byMethod(label, LAST_END));
        totals.byMethod(label, DELIVERY_END).forEach((method, first) -> calls.merge(method, -first, Long::sum));
        return calls;
    }

    private static Map<String, List<Long>> afterFirstDelivery(MetricTotals totals) {
        Map<String, List<Long>> first = standardCounts(totals, DELIVERY_END);
        Map<String, List<Long>> counts = standardCounts(totals, EXIT);
        counts.replaceAll((method, all) -> {
            List<Long> before = first.getOrDefault(method, List.of(0L, 0L, 0L));
            return List.of(all.get(0) - before.get(0), all.get(1) - before.get(1), all.get(2) - before.get(2));
        });
        return counts;
    }

    /** Instructions, objects and bytes of the main thread by method. */
    private static Map<String, List<Long>> standardCounts(MetricTotals totals, Mark.Kind mark) {
        Map<String, List<Long>> counts = new TreeMap<>();
        totals.snapshot(mark).threads().stream()
                .filter(thread -> thread.name().equals("main"))
                .flatMap(thread -> thread.methods().stream())
                .forEach(method -> counts.put(
                        totals.counts().methods().get(method.method()).toString(),
                        List.of(method.instructions(), method.blocks(), method.bytes())));
        // what join executes depends on whether the worker has already ended
        counts.keySet()
                .removeIf(method ->
                        method.matches(".*=java\\.lang\\.(Thread, name=(join|isAlive|alive)|Object, name=wait),.*"));
        return counts;
    }
}
