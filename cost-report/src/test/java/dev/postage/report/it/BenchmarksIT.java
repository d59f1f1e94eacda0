package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.baseline.StoredTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts benchmarks with the real JMH. */
@Tag("ci")
final class BenchmarksIT {
    private static final String ARRAYS = """
            @Param({"2", "5"}) int arrays;
            @Benchmark @OperationsPerInvocation(10) public void fills(Blackhole hole) {
                for (int i = 0; i < 10 * arrays; i++) hole.consume(new byte[8]);
                %s
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void checksABaselineInOneJvmAndNamesTheLineThatGrew() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile(ARRAYS.formatted(""), "");

        CommandLineRun saved = project.run("count --lines --save-baseline main --json out.json", "-p", "arrays=3");
        assertThat(saved.ends(0).out()).doesNotContain("date", "retain");
        assertThat(project.rows())
                .containsExactly("shop.Bench#fills[arrays=3]: 10000 operations, 3.0 objects, 72.0 bytes");
        assertThat(project.result().measured()).allMatch(row -> row.certainty().exact());

        assertThat(project.run("count --baseline main", "-p", "arrays=3")
                        .ends(0)
                        .out())
                .contains("one JVM");

        project.compile(ARRAYS.formatted("for (int i = 0; i < 10; i++) hole.consume(new long[1]);"), "");
        assertThat(project.run("count --baseline main", "-p", "arrays=3")
                        .ends(3)
                        .out())
                .contains(
                        "4 objects instead of 3",
                        "Bench.fills(Bench.java:8) allocates long[]: +1 object, +9.5 instructions");
    }

    @Tag("alone")
    @Test
    void namesWhatCannotBeCountedAndJudgesTheRest() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile("""
                @Benchmark public void breaks() { throw new IllegalStateException("out of stock"); }
                @Benchmark public void hangs() throws Exception { Thread.currentThread().join(); }
                @Benchmark @Group("pair") public void reads() {}
                @Benchmark @Group("pair") public void writes() {}
                @Setup public void leaveAThread() { new java.util.Timer(); }
                @Benchmark public Object works() { return new int[4]; }
                """, "");

        String out = project.run("count --no-lines --time-limit 10s --limit *works:objects<=0 --json out.json")
                .ends(1)
                .out();

        assertThat(out)
                .contains(
                        "it reported java.lang.IllegalStateException",
                        "did not finish within 10",
                        "@Group of 2 threads",
                        "4 fail (error: 3)")
                .doesNotContain("out of stock");
        assertThat(project.rows()).containsExactly("shop.Bench#works: 1000 operations, 1.0 objects, 32.0 bytes");
    }

    @Test
    void savesTheOthersIfABenchmarkSpinsOrBreaks() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        String members = """
                final java.util.concurrent.Semaphore asked = new java.util.concurrent.Semaphore(0);
                volatile boolean answered;
                @Setup public void start() { new Thread(() -> { while (true) { asked.acquireUninterruptibly(); pause(); answered = true; } }).start(); }
                // or a scheduler could let it answer within the first yield, every time
                void pause() { java.util.concurrent.locks.LockSupport.parkNanos(1_000_000); }
                @Benchmark public void asks() { %s }
                @Benchmark public void breaks() { %s }
                @Benchmark public Object works() { return new int[4]; }
                """;
        String spin = "answered = false; asked.release(); do Thread.yield(); while (!answered);";
        String save = "count --at 12,24 --no-lines --save-baseline main";
        project.compile(members.formatted("", "throw new IllegalStateException();"), "");
        assertThat(project.run(save, "asks|breaks").ends(1).err())
                .contains("Saved baseline", "shop.Bench#breaks was not saved: see");

        project.compile(members.formatted(spin, ""), "");
        project.run("count --at 12,24 --baseline main", "breaks").ends(4);
        CommandLineRun run = project.run(save, "asks|works").ends(1);

        assertThat(run.out()).contains("shop.Bench#asks: it spins while it waits for another thread");
        assertThat(run.err()).contains("shop.Bench#asks was not saved, and keeps its earlier entry");
        assertThat(new Baselines(folder.resolve("baselines")).read("main").scenarios())
                .containsOnlyKeys("shop.Bench#asks", "shop.Bench#works");
        project.run("count --at 12,24 --baseline main", "asks").ends(1);
    }

    @Test
    void keepsTheNumberOfOperationsOfTheBaseline() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        String spins =
                "@Benchmark public int spins() { int sum = 0; for (int i = 0; i < %d; i++) sum += i; return sum; }";
        project.compile(spins.formatted(20_000), "");
        project.run("count --save-baseline main --no-lines").ends(0);

        project.compile(spins.formatted(10), "");
        assertThat(project.run("count --baseline main --no-lines --json out.json")
                        .ends(0)
                        .out())
                .contains("improved");
        assertThat(project.rows()).containsExactly("shop.Bench#spins: 100 operations, 0.0 objects, 0.0 bytes");

        assertThat(project.run("count --save-baseline main --no-lines").ends(0).out())
                .containsPattern("\n  instructions +180,009\\.0 +99\\.0 +-179,910\\.0 ");
    }

    @Test
    void countsTheWorkThatAnOperationHandsToAnotherThread() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile("""
                final java.util.concurrent.ExecutorService pool = java.util.concurrent.Executors.newSingleThreadExecutor();
                @Benchmark public Object waits() throws Exception { return pool.submit(() -> new long[1_000_000]).get(); }
                """, "");

        project.run("count --at 4,8 --varies --no-lines --limit *:bytes<=8000000")
                .ends(3);
    }

    @Test
    void takesAParameterAsTheSize() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile("""
                @Param("1") int items;
                @Benchmark @OperationsPerInvocation(2) public void pairs(Blackhole hole) {
                    for (int i = 0; i < 2 * items * items; i++) hole.consume(new byte[8]);
                }
                """, "");

        assertThat(project.run("count --at 4,8 --sizes 10,20,40,80 --limit *:objects<=linear", "-p", "items={size}")
                        .ends(3)
                        .out())
                .contains("Quadratic instead of linear: 1 n² objects, in Bench.pairs(Bench.java:7)");
    }

    @Test
    void drawsOneCasePerOperation() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile(ARRAYS.formatted(""), "");

        assertThat(project.run("flame").ends(2).err()).contains("fills[arrays=2], shop.Bench#fills[arrays=5]");
        project.run("flame --metric objects -o fills.tree --save-baseline main", "-p", "arrays=5")
                .ends(0);

        RecordedTree tree = new Baselines(folder.resolve("baselines"))
                .storedTree("main", "shop.Bench#fills[arrays=5]")
                .map(StoredTree::recorded)
                .orElseThrow();
        assertThat(tree.messages()).isEqualTo(10_000);
        assertThat(tree.tree().total().blocks()).isEqualTo(50_000);
        assertThat(folder.resolve("fills.tree")).content().contains("fills").doesNotContain("_jmh", "consume");
    }

    @Test
    void writesAConfigurationWithLimitsForEachCase() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile(ARRAYS.formatted(""), "");
        project.run("init --strict", "fills").ends(0);
        Path file = folder.resolve("postage.yaml");
        assertThat(file)
                .content()
                .contains("  - main: org.openjdk.jmh.Main", "arguments: [fills]", "objects<=2 ", "objects<=5 ");

        project.compile(
                ARRAYS.formatted("if (arrays == 5) for (int i = 0; i < 10; i++) hole.consume(new long[1]);"), "");
        assertThat(CommandLineRun.of(folder, "bench-code", "--no-lines").ends(3).out())
                .contains("objects<=5 ", "1 pass", "1 fail");

        Files.writeString(file, Files.readString(file).replace("arrays=5", "arrays=6"));
        assertThat(CommandLineRun.of(folder, "bench-code").ends(2).err())
                .contains("'shop.Bench#fills[arrays=6]' matches no benchmark");
    }

    @Test
    void explainsWhyThereIsNothingToCount() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        assertThat(project.run("count").ends(2).err()).contains("no META-INF/BenchmarkList", "annotation processor");

        project.compile(ARRAYS.formatted(""), "");
        assertThat(project.run("count", "-e", "fills", "-p", "pin=7731").ends(2).err())
                .contains("no benchmark matches '-e fills -p pin=***'");
        assertThat(project.run("count", "-wrong").ends(2).err()).contains("JMH cannot select the benchmarks");
        assertThat(project.run("count --inside shop.Bench#fills").ends(2).err()).contains("do not apply to JMH");
        assertThat(project.run("count --sizes 1,2,4,8", "-p", "array={size}")
                        .ends(2)
                        .err())
                .contains("no benchmark has the @Param");
        String many = IntStream.rangeClosed(1, 1_001).mapToObj(String::valueOf).collect(Collectors.joining(","));
        assertThat(project.run("count", "-p", "arrays=" + many).ends(2).err()).contains("make 1001 cases");
    }
}
