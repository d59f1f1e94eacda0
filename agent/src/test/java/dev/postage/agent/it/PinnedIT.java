package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeds and hash codes are fixed with {@code pin=on}, and only then. */
@Tag("ci")
class PinnedIT {
    private static final int FRESH_JVMS = 5;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void countsTheSameInEachFreshJvm() throws IOException {
        PinnedRun first = PinnedRun.on(jdk, folder);
        assertThat(first.counts().fingerprint())
                .containsEntry(
                        "pinned",
                        "class-hash,guava-hash,immutable-collections,jackson-symbols,lucene-hash,method-order,"
                                + "random,secure-random-buffer,waiting");
        assertThat(first.deliveries().cost().instructions()).isPositive();
        for (int i = 1; i < FRESH_JVMS; i++) {
            PinnedRun another = PinnedRun.on(jdk, folder);
            assertThat(another.differencesTo(first)).isEmpty();
            assertThat(another.printed()).isEqualTo(first.printed());
        }
    }

    @Test
    void fixesNoSeedsWithPinOff() throws IOException {
        PinnedRun first = PinnedRun.off(jdk, folder);
        assertThat(first.counts().fingerprint()).containsEntry("pinned", "nothing");
        // four numbers below 1,000 drawn anew: equal by chance once in a million million times
        assertThat(PinnedRun.off(jdk, folder).printed()).isNotEqualTo(first.printed());
    }
}
