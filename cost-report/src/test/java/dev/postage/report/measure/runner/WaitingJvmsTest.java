package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitingJvmsTest {
    private final List<String> events = new ArrayList<>();

    @TempDir
    private Path folder;

    private WaitingJvms waiting;
    private long nowNs;

    @BeforeEach
    void startNoProcesses() {
        Cleanup cleanup = new Cleanup();
        waiting = new WaitingJvms(AgentFiles.in(folder), () -> nowNs, (order, files) -> {
            events.add("start " + order.deliveries());
            return cleanup.hold(() -> null, none -> events.add("end " + order.deliveries()));
        });
    }

    @Test
    void handsOutTheJvmsThatWereStartedEarlyEachWithFilesOfItsOwn() throws Exception {
        waiting.prepare(List.of(run(10), run(20)));
        AgentFiles first = waiting.take(run(10)).files();
        waiting.prepare(List.of(run(20), run(10)));
        AgentFiles second = waiting.take(run(20)).files();
        waiting.end();

        assertThat(events).containsExactly("start 10", "start 20", "start 10", "end 10");
        assertThat(first.counts()).isNotEqualTo(second.counts());
        assertThat(first.contacts()).isNotEqualTo(second.contacts());
        assertThat(first.toString()).hasSameSizeAs(second.toString());
    }

    @Test
    void endsThemWhenAnotherRunIsDue() throws Exception {
        waiting.prepare(List.of(run(10), run(20)));
        waiting.take(new RunOrder(null, null, 10, List.of(), true));

        assertThat(events).containsExactly("start 10", "start 20", "end 10", "end 20", "start 10");
    }

    @Test
    void replacesAJvmThatHasWaitedLong() throws Exception {
        waiting.prepare(List.of(run(10)));
        nowNs += Duration.ofMinutes(1).toNanos();
        waiting.take(run(10));

        assertThat(events).containsExactly("start 10", "end 10", "start 10");
    }

    @Test
    void endsThemOnlyIfTheFirstRunHandsOnOtherClassesThanWereCached() throws Exception {
        assertThat(waiting.useClasses(folder.resolve("missing"))).isFalse();
        assertThat(waiting.useClasses(Files.writeString(folder.resolve("cached"), "old")))
                .isTrue();
        waiting.prepare(List.of(run(10)));

        waiting.useClasses(Files.writeString(folder.resolve("written"), "old"));
        assertThat(events).containsExactly("start 10");

        waiting.useClasses(Files.writeString(folder.resolve("written"), "new"));
        assertThat(waiting.take(run(10)).files().instrumented()).hasContent("new");
        assertThat(events).containsExactly("start 10", "end 10", "start 10");
    }

    private static RunOrder run(long deliveries) {
        return new RunOrder(null, null, deliveries, List.of(), false);
    }
}
