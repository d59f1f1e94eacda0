package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Time follows the work of threads that handle deliveries, and passes for all others. */
@Tag("ci")
class ClockIT {
    private static final String PROGRAM = "dev.postage.agent.traces.ClockProgram";

    /** Two looks at the clock lie in each time that a delivery measures. */
    private static final long LOOK = 10;

    private static final long MILLISECOND = 1_000_000;

    /** These ways take turns in one JVM. Those that load classes come last, because that makes the clock lag. */
    private static final List<String> TIMEOUTS =
            List.of("sleep", "units", "monitor", "park", "interface", "queue", "select");

    /** The times of each way that has run. */
    private static final Map<String, Times> TIMES = new HashMap<>();

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void deliveriesAreAMillisecondApartFromADateThatIsAlwaysTheSame() throws IOException {
        List<String> dates = List.of(
                "date 2026-10-20T10:10:11.000000020Z",
                "date 2026-10-20T10:10:11.001000030Z",
                "date 2026-10-20T10:10:11.002000040Z");
        assertThat(printed("1", "date", "date", "date")).isEqualTo(dates);
        assertThat(printed("300", "date", "date", "date")).isEqualTo(dates);
    }

    @Tag("each-jdk")
    @Tag("alone")
    @ParameterizedTest
    @ValueSource(strings = {"sleep", "units", "monitor", "park", "queue", "interface", "select", "poll-select"})
    void aWaitThatReachesItsLimitTakesJustThat(String way) throws IOException {
        Times times = times(way);
        assertThat(times.seen()).isEqualTo(30 * MILLISECOND + LOOK);
        assertThat(times.elsewhere()).isBetween(30 * MILLISECOND, 5_000 * MILLISECOND);
    }

    @Tag("each-jdk")
    @Test
    void aTimeoutCountsInFullIfTheThreadIsHeldUpBeforeItParks() throws IOException {
        // after a wait this long, the clock may also catch up by whole seconds
        assertThat(times("held-up").seen() % (1_000 * MILLISECOND)).isEqualTo(600 * MILLISECOND + LOOK);
    }

    @Tag("each-jdk")
    @Tag("alone")
    @ParameterizedTest
    @ValueSource(strings = {"until", "condition"})
    void waitsUntilADateOfTheProgram(String way) throws IOException {
        Times times = times(way);
        assertThat(times.seen()).isBetween(28 * MILLISECOND, 45 * MILLISECOND);
        assertThat(times.elsewhere()).isBetween(28 * MILLISECOND, 5_000 * MILLISECOND);
    }

    @Tag("alone")
    @ParameterizedTest
    @ValueSource(strings = {"woken", "loop", "late-loop"})
    void aDeadlineComesWhenItIsDue(String way) throws IOException {
        assertThat(times(way).elsewhere()).isBetween(195 * MILLISECOND, 5_000 * MILLISECOND);
    }

    @Test
    void howLongWorkTakesIsNotSeen() throws IOException {
        Times times = times("work");
        assertThat(times.seen()).isEqualTo(LOOK);
        assertThat(times.elsewhere()).isGreaterThan(200 * MILLISECOND);
    }

    /** Else a thread that polls for its next message would never agree with its heartbeat thread on the time. */
    @Tag("alone")
    @Test
    void whatTheFirstDeliveryTookComesBackWhileItsThreadPolls() throws IOException {
        String[] words = printed("1", "long", "polls").get(1).split(" ", -1);
        assertThat(Long.parseLong(words[1])).isBetween(2_150 * MILLISECOND, 5_000 * MILLISECOND);
    }

    @Test
    void aDeadlineForAnotherThreadDoesNotLag() throws IOException {
        assertThat(printedBy("dev.postage.agent.traces.kafka.clients.producer.DeadlineProgram", List.of()))
                .containsExactly("deadline behind: false", "own date behind: true");
    }

    /**
     * @param seen by the delivery
     * @param elsewhere what another thread saw pass meanwhile
     */
    private record Times(long seen, long elsewhere) {}

    /** Those of its second delivery: the first loads classes. */
    private Times times(String way) throws IOException {
        if (!TIMES.containsKey(way)) {
            List<String> arguments = new ArrayList<>(List.of("1"));
            (TIMEOUTS.contains(way) ? TIMEOUTS : List.of(way)).forEach(each -> arguments.addAll(List.of(each, each)));
            for (String line : printedBy(PROGRAM, arguments)) {
                String[] words = line.split(" ", -1);
                TIMES.put(words[0], new Times(Long.parseLong(words[1]), Long.parseLong(words[2])));
            }
        }
        return TIMES.get(way);
    }

    private List<String> printed(String... arguments) throws IOException {
        return printedBy(PROGRAM, List.of(arguments));
    }

    private List<String> printedBy(String program, List<String> arguments) throws IOException {
        ChildRun run = new ChildRun(
                jdk,
                Mode.FIRST_COMPILER.flags(jdk.feature()),
                List.of("delivery=" + program + "#deliver", "pin=on", "clock=work"),
                program,
                arguments);
        List<String> command = run.withJdkCache().command(folder.resolve("run.counts"));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.err()).isEmpty();
        return ended.out().lines().toList();
    }
}
