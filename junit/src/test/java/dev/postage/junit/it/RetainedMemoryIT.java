package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test that usually takes one JVM gets a second one to find a leak. */
@Tag("ci")
class RetainedMemoryIT {
    private static final String SAMPLE = "dev.postage.junit.samples.MemoryCosts";

    @TempDir
    private Path project;

    @Test
    void aLeakBreaksTheDefaultLimitAndWhatJUnitKeepsIsLeftOut() throws IOException, InterruptedException {
        Files.createDirectories(project.resolve("src/test"));
        Console.Ended recording = Console.local(project).run(List.of(), "--select-class=" + SAMPLE);
        assertThat(recording.exitCode()).as(recording.out()).isZero();
        assertThat(project.resolve("src/test/postage/" + SAMPLE + ".txt"))
                .content()
                .contains("retained.objects<=")
                .doesNotContain("metric retained.");

        Console.Ended leaking = Console.local(project).run(List.of("-Dleaks=true"), "--select-class=" + SAMPLE);
        assertThat(leaking.failureOf("remembers")).contains("retained", "MemoryCosts$Entry");
    }
}
