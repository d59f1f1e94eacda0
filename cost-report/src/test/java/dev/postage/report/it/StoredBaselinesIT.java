package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import dev.postage.report.sample.StoredRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The baselines of earlier releases, with sizes, a service and a benchmark, still gate today's measurements. */
@Tag("ci")
@Tag("each-jdk")
@EnabledIfSystemProperty(named = "jdk", matches = "17", disabledReason = "the baselines were saved on Java 17")
final class StoredBaselinesIT {
    @TempDir
    private Path folder;

    @Test
    void failsAQuadraticProgramButCannotCheckTheRowsOfAnOlderService() throws IOException {
        new StoredRelease("8cb5178").copyTo(folder);
        String source = Files.readString(folder.resolve("Shop.java.txt"));

        assertThat(check(source).ends(4).out())
                .contains("4 scenarios", "predicted at size 1,000")
                .containsOnlyOnce("Another version of Postage");
        assertThat(check(source.replace("j < 2", "j < items")).ends(3).out())
                .contains("Quadratic instead of linear", "postage.yaml:11")
                .contains("Shop.order(Shop.java:11) makes other lines run more often", "1 fail");
    }

    @Test
    void passesTheSameBenchmarkAndFailsOneMoreObject() throws IOException {
        new StoredRelease("66019e04").copyTo(folder);
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        String members = """
                @Param("3") int arrays;
                @Benchmark public void fills(Blackhole hole) { for (int i = 0; i < arrays; i++) hole.consume(new byte[8]); }
                """;

        project.compile(members, "");
        assertThat(project.run("count --baseline benchmark").ends(0).out()).contains("1 pass");

        project.compile(members.replace("i < arrays", "i <= arrays"), "");
        assertThat(project.run("count --baseline benchmark").ends(3).out())
                .contains("4 objects instead of 3", "Bench.fills(Bench.java:6)");
    }

    private CommandLineRun check(String source) throws IOException {
        Sources.compile(folder.resolve("classes"), "", Map.of("Shop", source));
        return CommandLineRun.of(folder, "bench-code", "--baseline", "main");
    }
}
