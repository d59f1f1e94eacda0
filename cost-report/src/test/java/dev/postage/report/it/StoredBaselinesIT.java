package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.postage.report.sample.Sources;
import dev.postage.report.sample.StoredRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release's {@code postage.yaml} and baseline, with sizes and a service, still gate today's measurements. */
@Tag("ci")
final class StoredBaselinesIT {
    @TempDir
    private Path folder;

    @Test
    void passesTheSameProgramAndFailsAQuadraticOne() throws IOException {
        assumeTrue(Runtime.version().feature() == 17, "the baseline was saved on Java 17");
        StoredRelease.copyTo(folder);
        String source = Files.readString(folder.resolve("Shop.java.txt"));

        assertThat(check(source).ends(0).out()).contains("4 scenarios", "predicted at size 1,000", "(2 limits and");
        assertThat(check(source.replace("j < 2", "j < items")).ends(3).out())
                .contains("Quadratic instead of linear", "postage.yaml:11", "service GET /orders", "objects<=+2%+2")
                .contains("Shop.order(Shop.java:11) makes other lines run more often", "2 fail");
    }

    private CommandLineRun check(String source) throws IOException {
        Sources.compile(folder.resolve("classes"), "", Map.of("Shop", source));
        return CommandLineRun.of(folder, "bench-code", "--baseline", "main");
    }
}
