package dev.postage.agent.it;

import static dev.postage.agent.threads.ThreadCostsProgram.PASSES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.threads.Costs;
import dev.postage.agent.threads.LockCases;
import dev.postage.agent.threads.ThreadCostsProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Waits, handoffs, started threads and locks are those that a program states, on platform and virtual threads. */
@Tag("each-jdk")
@Tag("ci")
class ThreadMetricsIT {
    private static final String PROGRAM = ThreadCostsProgram.class.getName();
    private static final String HOT_METHOD = LockCases.class.getName() + "::nestedMonitors";
    private static final List<String> CASES = List.of("delivery=@" + Costs.class.getName(), "apart=on");

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Test
    void countsByCallPathWithTheVirtualClock() throws IOException {
        ChildRun run = new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), CASES, PROGRAM, List.of());
        run(run.with("pin=on").with("clock=work").with("tree=on"));

        MetricTotals totals = totals();
        assertStatedCosts(totals);
        assertKinds(totals);
        assertThat(totals.byCaller("waits.micros", Mark.Kind.EXIT))
                .containsEntry("WaitCases#parksAgainAfterAnEarlyWakeUp > LinkedBlockingQueue#poll", PASSES * 5_000L);
        // the threads that run and time virtual threads add nothing; the program's own pool forks once per pass
        assertThat(ofThreads(totals, "waits", "VirtualThread-.*|.*-delayScheduler"))
                .isZero();
        assertThat(ofThreads(totals, "handoffs", "VirtualThread-.*|ForkJoinPool-.*"))
                .isEqualTo(PASSES);
    }

    @Test
    void countsInAUsersJvmWhereBothCompilersStillCompileMonitors() throws IOException {
        // only the hot method is compiled by C2, at once, so that the log is complete when the program ends
        List<String> flags = List.of(
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=MaxNodeLimit,*::*,1",
                "-XX:CompileCommand=MaxNodeLimit," + HOT_METHOD + ",80000",
                "-XX:CompileCommand=BackgroundCompilation," + HOT_METHOD + ",false",
                "-XX:CompileCommand=dontinline," + HOT_METHOD,
                "-XX:CompileCommand=CompileThresholdScaling," + HOT_METHOD + ",0.1",
                "-XX:+PrintCompilation");
        String printed = run(new ChildRun(jdk, flags, CASES, PROGRAM, List.of()).unverified());

        assertStatedCosts(totals());
        assertThat(printed.lines().filter(line -> line.contains(HOT_METHOD)))
                .noneMatch(line -> line.contains("SKIPPED") || line.contains("not compilable"))
                .anyMatch(line -> line.matches(".* [23] +" + HOT_METHOD + ".*"))
                .anyMatch(line -> line.matches(".* 4 +" + HOT_METHOD + ".*"));
        assertThat(totals().byMethod("locks", Mark.Kind.EXIT))
                .containsEntry("LockCases#nestedMonitors", 3L * (LockCases.HOT_CALLS + PASSES));
    }

    private String run(ChildRun run) {
        List<String> command = run.command(folder.resolve("run.counts"));
        command.set(command.indexOf("-cp") + 1, System.getProperty("java.class.path"));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended.out();
    }

    private MetricTotals totals() throws IOException {
        return new MetricTotals(CountsReader.read(folder.resolve("run.counts")));
    }

    /** The first call of each case is left out, because it loads classes. */
    private static void assertStatedCosts(MetricTotals totals) {
        Map<String, Costs> stated = statedCosts();
        List<PointCounts> tests = totals.counts().points();
        assertThat(tests).map(PointCounts::sourceName).containsExactlyInAnyOrderElementsOf(stated.keySet());
        SoftAssertions softly = new SoftAssertions();
        for (PointCounts test : tests) {
            byLabel(stated.get(test.sourceName()))
                    .forEach((label, expected) -> softly.assertThat(List.of(
                                    totals.value(label, test.lowest().extra()),
                                    totals.value(label, test.highest().extra())))
                            .as(label + " of " + test.sourceName())
                            .containsOnly(expected));
        }
        softly.assertAll();
    }

    private static void assertKinds(MetricTotals totals) {
        assertThat(totals.items("waits.micros", Mark.Kind.EXIT))
                .containsEntry("Selector.select", PASSES * 3_000L)
                .containsEntry("socket timeout", PASSES * 14_000L)
                .containsEntry("Condition.await", PASSES * 2_000L)
                .containsKeys("Thread.sleep", "Object.wait");
        assertThat(totals.items("locks", Mark.Kind.EXIT))
                .containsEntry("StampedLock", PASSES * 9L)
                .containsKeys(
                        "synchronized",
                        "ReentrantLock",
                        "ReentrantReadWriteLock.ReadLock",
                        "ReentrantReadWriteLock.WriteLock");
    }

    private static long ofThreads(MetricTotals totals, String label, String namePattern) {
        return totals.snapshot(Mark.Kind.EXIT).threads().stream()
                .filter(thread -> thread.name().matches(namePattern))
                .flatMap(thread -> thread.methods().stream())
                .mapToLong(method -> totals.value(label, method.extra()))
                .sum();
    }

    private static Map<String, Costs> statedCosts() {
        Map<String, Costs> costs = new TreeMap<>();
        ThreadCostsProgram.CASES.stream()
                .flatMap(cases -> Arrays.stream(cases.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Costs.class))
                .forEach(method -> costs.put(method.getName(), method.getAnnotation(Costs.class)));
        return costs;
    }

    private static Map<String, Long> byLabel(Costs costs) {
        Map<String, Long> values = new TreeMap<>(Map.of(
                "waits", costs.waits(),
                "waits.micros", costs.micros(),
                "handoffs", costs.handoffs(),
                "threads.started", costs.threads()));
        if (costs.locks() != Costs.ANY) {
            values.put("locks", costs.locks());
        }
        return values;
    }
}
