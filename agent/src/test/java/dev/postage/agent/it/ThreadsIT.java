package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.threads.RelayProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each thread is charged what it did, however many there are and whether they are still there at the end. */
class ThreadsIT {
    private static final String PROGRAM = "dev.postage.agent.programs.ThreadsProgram";
    private static final int OBJECT_BYTES = 32;
    private static final int ARRAY_BYTES = 24;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Tag("ci")
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"ended", "alive", "daemons"})
    void chargesEachOfAThousandThreads(String kind) throws IOException {
        ThreadsRun run = run(program(kind, "1000").quick());

        Map<String, Cost> expected = IntStream.range(0, 1_000)
                .boxed()
                .collect(Collectors.toMap(number -> "worker-" + number, number -> work(1, number)));
        Map<String, Cost> found = run.atExit().stream()
                .filter(thread -> thread.name().startsWith("worker-"))
                .collect(Collectors.toMap(ThreadCounts::name, thread -> run.ofMethod(thread, "work")));
        assertThat(found).isEqualTo(expected);
    }

    /** The thread that ends the VM comes from native code, and runs its constructor before it has a number. */
    @Tag("each-jdk")
    @Test
    void chargesThePoolThatSharesTheTasksAndNamesTheThreadThatEndsTheVmOnce() throws IOException {
        ThreadsRun run = run(program("pool", "1000").withJdkCache());

        assertThat(run.sum("work")).isEqualTo(work(1_000, 999 * 1_000 / 2));
        assertThat(run.atExit())
                .filteredOn(thread -> thread.name().equals("DestroyJavaVM"))
                .hasSize(1);
    }

    /** 1,000 are alive at a time; the counters of all 100,000 would take many times the heap there is. */
    @Tag("each-jdk")
    @Tag("not-on-17")
    @Test
    void chargesVirtualThreadsAndKeepsNoneThatHasEnded() throws IOException {
        List<String> heap = List.of("-Xms256m", "-Xmx256m", "-Xmn64m");
        ThreadsRun run = ThreadsRun.of(program("virtual", "1000", "100").withJdkCache(), heap, folder);

        assertThat(run.sum("work")).isEqualTo(work(100_000, 450_000));
    }

    /** Builders and factories of threads are counted, and must not keep those they make from ending. */
    @Tag("each-jdk")
    @Tag("not-on-17")
    @Test
    void chargesVirtualThreadsOfAFactory() throws IOException {
        ThreadsRun run = run(program("virtual tasks", "100000").withJdkCache());

        assertThat(run.sum("work")).isEqualTo(work(100_000, 450_000));
        assertThat(run.counts().methods())
                .anyMatch(method -> method.className().equals("java.lang.ThreadBuilders")
                        && method.name().equals("newVirtualThread"));
    }

    /** Only one carrier at a time adds up the counters of ended threads, and those of all 16,000 would not fit into the heap. */
    @Tag("each-jdk")
    @Tag("not-on-17")
    @Tag("ci")
    @Test
    void keepsUpWhenManyCarriersEndVirtualThreads() throws IOException {
        ChildRun program = ThreadsRun.prepare(jdk, RelayProgram.class.getName(), List.of("64", "250"));
        List<String> flags = List.of("-Xms96m", "-Xmx96m", "-Xmn32m", "-Djdk.virtualThreadScheduler.parallelism=16");

        ThreadsRun run = ThreadsRun.of(program.quick(), flags, folder);

        assertThat(run.sum("work")).isEqualTo(new Cost(3 * 16_000, 16_000, ARRAY_BYTES * 16_000L, 0));
    }

    @Tag("ci")
    @Test
    void countsFurtherThanAnIntHolds() throws IOException {
        ThreadsRun run = run(program("long", "500").quick());

        assertThat(run.sum("loop").instructions()).isEqualTo(12 * 500_000_000L + 11);
    }

    /** What so many calls cost that are asked for so many objects in all. */
    private static Cost work(int calls, int objects) {
        return new Cost(
                10L * calls + 10L * objects,
                calls + objects,
                (long) ARRAY_BYTES * calls + (long) OBJECT_BYTES * objects,
                0);
    }

    private ChildRun program(String... arguments) throws IOException {
        return ThreadsRun.prepare(jdk, PROGRAM, List.of(arguments));
    }

    private ThreadsRun run(ChildRun program) throws IOException {
        return ThreadsRun.of(program, List.of(), folder);
    }
}
