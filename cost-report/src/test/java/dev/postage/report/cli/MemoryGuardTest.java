package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class MemoryGuardTest {
    private static final String SENTENCE =
            "postage: Postage itself ran out of memory: give it more with POSTAGE_OPTS=-Xmx[0-9]+g, or with that option before -jar\\R";

    private final TestConsole console = new TestConsole(Path.of(""), Map.of());

    @Test
    void explainsTheErrorOfTheCommand() {
        assertThat(MemoryGuard.run(console.console(), MemoryGuardTest::exhaust)).isEqualTo(1);
        assertThat(console.rawErr()).matches(SENTENCE);
    }

    @Test
    void explainsTheErrorThatAFutureWraps() {
        assertThat(MemoryGuard.run(
                        console.console(),
                        () -> CompletableFuture.supplyAsync(MemoryGuardTest::exhaust)
                                .join()))
                .isEqualTo(1);
        assertThat(console.rawErr()).matches(SENTENCE);
    }

    @Test
    void endsACommandThatWaitsForAThreadWhichRanOut() {
        int code = MemoryGuard.run(console.console(), () -> {
            new Thread(MemoryGuardTest::exhaust).start();
            try {
                new CountDownLatch(1).await();
                return 0;
            } catch (InterruptedException e) {
                return 130;
            }
        });

        assertThat(code).isEqualTo(1);
        assertThat(console.rawErr()).matches(SENTENCE);
    }

    private static int exhaust() {
        throw new OutOfMemoryError("Java heap space");
    }
}
