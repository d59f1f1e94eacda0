package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.ThreadNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only what runs below a method and in its tasks is counted. */
@Tag("ci")
class InsideIT {
    private static final String PROGRAM = "dev.postage.agent.traces.InsideProgram";

    /** What one call of its method {@code handle} costs that does not go on. */
    private static final Cost ONCE = new Cost(10, 1, 24, 0);

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Test
    void countsWhatRunsBelowTheMethodAndNothingElse() throws IOException {
        assertThat(threads(counts("handle", "once"))).isEqualTo(Map.of("main", ONCE));
        assertThat(threads(counts("handle", "once", "exception", "once")))
                .isEqualTo(Map.of("main", new Cost(20, 2, 48, 0)));
    }

    @Test
    void countsRecursionOnce() throws IOException {
        assertThat(threads(counts("handle", "recursion", "once"))).isEqualTo(Map.of("main", new Cost(48, 4, 96, 0)));
    }

    @Test
    void endsWithAnException() throws IOException {
        assertThat(threads(counts("throwing", "exception", "once"))).isEqualTo(Map.of("main", new Cost(2, 0, 0, 0)));
    }

    @Test
    void countsOnEachThreadWhatIsBelowTheMethodThere() throws IOException {
        assertThat(threads(counts("handle", "thread", "once"))).isEqualTo(Map.of("main", ONCE, "handler", ONCE));
        assertThat(threads(counts("waiting", "elsewhere"))).containsOnlyKeys("main");
    }

    @Test
    void watchesOnlyTheThreadsThatNeverCallTheMethod() throws IOException {
        RawCounts counts = counts("waiting", "elsewhere");

        assertThat(AgentWindow.whole(counts, "other" + ThreadNames.OUTSIDE).methods())
                .containsEntry(MethodTable.name(PROGRAM, "work", "()V"), new Cost(7, 1, 48, 0));
        assertThat(AgentWindow.whole(counts, "main" + ThreadNames.OUTSIDE).methods())
                .isEmpty();
    }

    @Test
    void waitsForEveryRunOfATaskThatTheProgramDoesNotWaitFor() throws IOException {
        assertThat(AgentWindow.whole(counts("unawaited", "unawaited"), "pool").methods())
                .containsEntry(MethodTable.name(PROGRAM, "work", "()V"), new Cost(700, 100, 4_800, 0));
    }

    /** One delivery is of a method that is called elsewhere, one holds what is counted. */
    @Test
    void leavesDeliveriesWhatTheyAre() throws IOException {
        RawCounts counts = counts("handle", List.of("delivery=" + PROGRAM + "#work", "expect=2"), "once");
        assertThat(counts.deliveries()).isEqualTo(2);
        assertThat(counts.deliverers()).containsExactly("main");
        assertThat(threads(counts)).isEqualTo(Map.of("main", ONCE));
        assertThat(threads(counts.snapshots().get(0))).isEmpty();
    }

    private RawCounts counts(String method, String... ways) throws IOException {
        return counts(method, List.of(), ways);
    }

    private RawCounts counts(String method, List<String> more, String... ways) throws IOException {
        List<String> options = new ArrayList<>(List.of("pin=on", "inside=" + PROGRAM + "#" + method));
        options.addAll(more);
        return new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, PROGRAM, List.of(ways))
                .quick()
                .counts(folder);
    }

    private static Map<String, Cost> threads(RawCounts counts) {
        return threads(counts.snapshots().get(counts.snapshots().size() - 1));
    }

    private static Map<String, Cost> threads(Snapshot snapshot) {
        Map<String, Cost> costs = new TreeMap<>();
        for (ThreadCounts thread : snapshot.threads()) {
            costs.merge(thread.name(), new Cost(thread.instructions(), thread.blocks(), thread.bytes(), 0), Cost::plus);
        }
        costs.values().removeIf(Cost.NOTHING::equals);
        costs.keySet().removeIf(name -> name.endsWith(ThreadNames.OUTSIDE));
        return costs;
    }
}
