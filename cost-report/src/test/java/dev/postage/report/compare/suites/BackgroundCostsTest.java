package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.code.changes.ProjectFiles;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.BeyondRows;
import dev.postage.report.cost.suite.SuiteCalls;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.SuiteProblems;
import dev.postage.report.cost.suite.SuiteReads;
import dev.postage.report.cost.suite.SuiteSource;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which changed methods are compared on the threads that work for no test. */
final class BackgroundCostsTest {
    private static final String BEFORE =
            "class Shop { int size; void poll() { size = 1; } void sweep() { size = -1; } void idle() {} }";
    private static final String AFTER =
            "class Shop { int size; void poll() { size = 2; } void sweep() { size = -2; } void idle() {}"
                    + " void added() { size++; } }";
    private static final MethodKey POLL = method("poll");
    private static final MethodKey SWEEP = method("sweep");
    private static final MethodKey ADDED = method("added");

    @TempDir
    private static Path folder;

    private static BackgroundCosts costs;

    @BeforeAll
    static void edit() throws IOException {
        costs = new BackgroundCosts(BuiltCode.of(Map.of("", compile(BEFORE))).editsIn(Map.of("", compile(AFTER))));
    }

    @Test
    void addsUpTheChangedMethodsOverAllModules() {
        Map<String, SuiteCost> now = Map.of("a", suite(ran("poll", 100), ran("idle", 7)), "b", suite(ran("poll", 30)));

        MethodWorkload work = costs.workload(List.of(), SavedMethodCosts.of(Map.of()), now);

        assertThat(work.totalAfter()).containsOnlyKeys(POLL);
        assertThat(work.totalAfter().get(POLL).total().instructions()).isEqualTo(130);
        assertThat(work.totalAfter().get(POLL).calls()).isEqualTo(2);
    }

    @Test
    void doesNotCompareATimerThatFiredOnlyAfterTheChange() {
        MethodWorkload work =
                costs.workload(List.of(), SavedMethodCosts.of(Map.of()), Map.of("", suite(ran("sweep", 100))));

        assertThat(work.comparedAfter()).isEmpty();
        assertThat(costs.compared(onOtherThreads(SWEEP), work)).isEmpty();
    }

    @Test
    void aChangedMethodCountsAsComparedOnlyIfItRanOnBothSides() {
        assertThat(costs.compared(onOtherThreads(POLL, SWEEP), work(Set.of(POLL), Set.of(POLL, SWEEP))))
                .containsExactly(POLL);
    }

    @Test
    void anAddedMethodCountsAsComparedOnlyBesideOneThatRanOnBothSides() {
        assertThat(costs.compared(onOtherThreads(POLL, ADDED), work(Set.of(POLL), Set.of(POLL, ADDED))))
                .containsExactlyInAnyOrder(POLL, ADDED);
        assertThat(costs.compared(onOtherThreads(ADDED), work(Set.of(), Set.of(ADDED))))
                .isEmpty();
    }

    private static MethodWorkload work(Set<MethodKey> onBothSides, Set<MethodKey> now) {
        return new MethodWorkload(
                MethodWorkload.BACKGROUND, measured(onBothSides), measured(onBothSides), measured(now));
    }

    private static Map<MethodKey, MethodCost> measured(Set<MethodKey> methods) {
        return methods.stream().collect(Collectors.toMap(key -> key, key -> MethodCost.of(ran(key.name(), 100))));
    }

    private static ProjectCode onOtherThreads(MethodKey... methods) {
        return new ProjectCode(
                List.of(),
                Map.of(),
                Stream.of(methods).collect(Collectors.toMap(key -> key, key -> "timer")),
                ProjectFiles.ofBuild(List.of()));
    }

    private static InclusiveCost ran(String name, long instructions) {
        return new InclusiveCost(new MethodName("Shop", name, "()V"), 1, instructions, 0, Map.of());
    }

    private static SuiteCost suite(InclusiveCost... background) {
        return new SuiteCost(
                new SuiteSource(1, new Fingerprint(new TreeMap<>()), List.of(), List.of(), List.of()),
                List.of(),
                onOtherThreads(),
                new SuiteCalls(CallTree.EMPTY, 0, List.of(), SuiteReads.NONE),
                new BeyondRows(Optional.empty(), Optional.empty(), List.of(background)),
                new SuiteProblems(List.of(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), List.of(), List.of()));
    }

    private static MethodKey method(String name) {
        return new MethodKey("Shop", name, "()V");
    }

    private static List<CompiledClass> compile(String source) throws IOException {
        return Sources.classFiles(folder, "Shop", source).stream()
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList();
    }
}
