package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.runs.time.Work;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer without endpoints gets two rounds of a hundred messages. */
final class ServiceRunsTest {
    private static final MethodKey HANDLE = new MethodKey("Shop", "handle", "()V");

    @ParameterizedTest
    @CsvSource({"100, 100, true", "200, 200, false", "100, 99, false", "0, 100, false"})
    void suggestsAMethodOnlyIfEveryRoundCallsItOncePerMessage(long first, long second, boolean suggested)
            throws RunException {
        ServiceRuns runs = runs(HANDLE, new Work(first, 500), new Work(second, 500));

        assertThat(runs.calledOncePerMessage()).isEqualTo(suggested ? Set.of(HANDLE) : Set.of());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a loop over the messages, Shop, run, 0, 100, 100, true",
        "a method that is called again, Shop, run, 100, 100, 100, false",
        "a loop that depends on time, Shop, run, 0, 500, 600, false",
        "too little work for each message, Shop, run, 0, 99, 99, false",
        "a library's loop, org.queue.Poller, run, 0, 100, 100, false",
        "a generated class, Shop$$Proxy, run, 0, 100, 100, false",
        "a constructor, Shop, <init>, 0, 100, 100, false"
    })
    void recognisesTheServicesOwnMessageLoop(
            String story, String className, String method, long calls, long first, long second, boolean loops)
            throws RunException {
        ServiceRuns runs =
                runs(new MethodKey(className, method, "()V"), new Work(calls, first), new Work(calls, second));

        assertThat(runs.hasOwnLoop()).as(story).isEqualTo(loops);
    }

    @Test
    void measuresEachRoundAsIfItCameStraightAfterTheWarmUp() throws RunException {
        List<RunSet> measurements = runs(HANDLE, new Work(100, 500), new Work(100, 700))
                .measurements(new ServiceRow("shop", ServiceRow.TOTAL));

        assertThat(measurements).map(runs -> runs.upper().n()).containsExactly(200L, 200L);
        assertThat(measurements)
                .map(runs -> runs.upper().whole().total().instructions())
                .containsExactly(1_500L, 1_700L);
    }

    @Test
    void anEndpointThatNoRoundReachedHasNoMeasurement() throws RunException {
        ServiceRuns runs = runs(HANDLE, new Work(100, 500), new Work(100, 500));

        assertThat(runs.measurements(new ServiceRow("shop", "GET /"))).isEmpty();
    }

    private static ServiceRuns runs(MethodKey method, Work first, Work second) throws RunException {
        Work warmUp = new Work(1, 1_000);
        ServiceSnapshot between = snapshot(200, method, warmUp.plus(first));
        return new ServiceRuns(
                snapshot(1, method, new Work(1, 10)),
                List.of(
                        new LoadRound(snapshot(100, method, warmUp), between),
                        new LoadRound(
                                between,
                                snapshot(300, method, warmUp.plus(first).plus(second)))));
    }

    private static ServiceSnapshot snapshot(long n, MethodKey method, Work work) throws RunException {
        ThreadCounts consumer = new ThreadCounts(
                "consumer",
                work.instructions,
                0,
                0,
                0,
                List.of(new MethodCounts(0, work.instructions, 0, 0)),
                List.of());
        RawCounts counts = new RawCounts(
                new TreeMap<>(Map.of("java.runtime.version", "17.0.15+6", "unit", "instructions")),
                0,
                new Coverage(1, 1, 0, 0, List.of(), List.of()),
                List.of(new MethodName(method.className(), method.name(), method.descriptor())),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of(consumer))),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty());
        return new ServiceSnapshot(
                Run.whole(n, counts, ThreadFilter.standard()),
                new TreeMap<>(),
                Map.of(),
                Counts.ZERO,
                UncountedRuns.in(counts),
                new OwnCalls(Map.of("consumer", Map.of(method, work.calls))));
    }

    private record Work(long calls, long instructions) {
        Work plus(Work other) {
            return new Work(calls + other.calls, instructions + other.instructions);
        }
    }
}
