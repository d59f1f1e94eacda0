package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each test and each other delivery point costs is told apart, unless the JVM is one that Postage starts. */
@Tag("ci")
class TestRowsIT {
    private static final String PROGRAM = "dev.postage.agent.traces.PointsProgram";
    private static final PointCounts.Cost NOTHING = new PointCounts.Cost(0, 0, 0);
    private static final PointCounts.Cost CHEAP = new PointCounts.Cost(7, 1, 24);
    private static final PointCounts.Cost DEAR = new PointCounts.Cost(116, 10, 240);

    private static final String[] MIXED = {"cheap", "outer", "recursive", "failing", "failing", "dear", "thread"};

    private static Map<String, PointCounts> mixed;

    @TempDir
    private Path folder;

    @BeforeAll
    static void countTestsOfEveryKind(@TempDir Path folder) throws IOException {
        mixed = tests(program(List.of(), MIXED).quick().counts(folder));
    }

    @Test
    void countsEachTestByItself() throws IOException {
        assertThat(tests(List.of(), "cheap", "dear", "cheap", "cheap"))
                .isEqualTo(Map.of(
                        "PointsProgram.cheap",
                                test("PointsProgram", "cheap", 3, CHEAP, new PointCounts.Cost(14, 2, 48), CHEAP),
                        "PointsProgram.dear", once("PointsProgram", "dear", DEAR)));
    }

    @Test
    void countsTheSameByCallPath() throws IOException {
        // instruments and verifies the JDK's classes too
        assertThat(tests(program(List.of("tree=on"), MIXED).counts(folder)))
                .isEqualTo(mixed)
                .hasSize(5);
    }

    @Test
    void countsADeliveryWithinATestForBoth() throws IOException {
        Map<String, PointCounts> tests = tests(List.of("delivery=" + PROGRAM + "#handle"), "outer");
        assertThat(tests.get("PointsProgram.outer").first()).isEqualTo(new PointCounts.Cost(19, 2, 48));
        assertThat(tests.get("PointsProgram.handle").first()).isEqualTo(CHEAP);
        assertThat(tests.get("PointsProgram.cheap").first()).isEqualTo(CHEAP);
    }

    private static PointCounts once(String type, String method, PointCounts.Cost cost) {
        return test(type, method, 1, cost, NOTHING, NOTHING);
    }

    private static PointCounts test(
            String type,
            String method,
            long runs,
            PointCounts.Cost first,
            PointCounts.Cost later,
            PointCounts.Cost each) {
        return new PointCounts(
                "dev.postage.agent.traces." + type,
                new MethodName("dev.postage.agent.traces." + type, method, "()V"),
                runs,
                0,
                first,
                later,
                each,
                each);
    }

    @Test
    void countsRecursionOnce() {
        PointCounts recursive = mixed.get("PointsProgram.recursive");
        assertThat(recursive.runs()).isEqualTo(1);
        assertThat(recursive.first()).isEqualTo(new PointCounts.Cost(22, 0, 0));
    }

    @Test
    void saysWhichRunsAnExceptionHasEnded() {
        PointCounts failing = mixed.get("PointsProgram.failing");
        assertThat(List.of(failing.runs(), failing.thrown())).containsExactly(2L, 2L);
        assertThat(failing.later()).isEqualTo(new PointCounts.Cost(2, 0, 0));
    }

    @Test
    void namesAnInheritedTestByTheClassThatRanIt() throws IOException {
        assertThat(tests(List.of(), "cheap", "inherited"))
                .containsOnlyKeys("PointsProgram.cheap", "PointsProgram$Inheriting.cheap");
    }

    /** A test that ends the JVM has not ended itself, but what it has done is in the counts of its thread. */
    @Test
    void keepsTheCountsOfAThreadWhole() throws IOException {
        RawCounts ended = counts(List.of(), "cheap", "exit");
        assertThat(ended.points()).extracting(test -> test.method().name()).containsExactly("cheap", "dear");
        assertThat(work(ended))
                .isEqualTo(work(counts(List.of("apart=off"), "cheap", "exit")))
                .isGreaterThan(100);
    }

    @Test
    void tellsNothingApartInAJvmThatPostageStarts() throws IOException {
        assertThat(counts(List.of("pin=on"), "cheap").points()).isEmpty();
        assertThat(counts(List.of("pin=on", "apart=on"), "cheap").points()).hasSize(1);
    }

    @Test
    void takesMoreMethodsForTests() throws IOException {
        assertThat(tests(List.of("test=" + PROGRAM + "#handle", "test=@some.Other"), "outer"))
                .containsOnlyKeys("PointsProgram.outer", "PointsProgram.cheap", "PointsProgram.handle");
    }

    /** What the methods of the program itself have executed. */
    private static long work(RawCounts counts) {
        Snapshot exit = counts.snapshots().get(counts.snapshots().size() - 1);
        long instructions = 0;
        for (ThreadCounts thread : exit.threads()) {
            instructions += thread.methods().stream()
                    .filter(method ->
                            counts.methods().get(method.method()).className().equals(PROGRAM))
                    .mapToLong(method -> method.instructions())
                    .sum();
        }
        return instructions;
    }

    private Map<String, PointCounts> tests(List<String> options, String... methods) throws IOException {
        return tests(counts(options, methods));
    }

    private static Map<String, PointCounts> tests(RawCounts counts) {
        Map<String, PointCounts> tests = new TreeMap<>();
        counts.points().forEach(test -> {
            String type = test.className();
            tests.put(
                    type.substring(type.lastIndexOf('.') + 1) + "."
                            + test.method().name(),
                    test);
        });
        return tests;
    }

    private RawCounts counts(List<String> options, String... methods) throws IOException {
        return program(options, methods).quick().counts(folder);
    }

    private static ChildRun program(List<String> options, String... methods) {
        TestJdk jdk = TestJdk.tested();
        return new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, PROGRAM, List.of(methods));
    }
}
