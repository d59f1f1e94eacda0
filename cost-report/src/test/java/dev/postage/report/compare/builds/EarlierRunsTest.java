package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fact is written as {@code module,key,value}. */
final class EarlierRunsTest {
    private static final Set<Path> APP = Set.of(Path.of("app"));

    @Test
    void aRunLeavesOutTheStepsOfAllEarlierOnesAndRepeatsOnlyTheLatestFailures(@TempDir Path folder) throws IOException {
        EarlierRuns runs = new EarlierRuns();
        runs.add(facts("api,finished,deploy"), APP);
        runs.add(facts("app,finished,deploy"), Set.of(Path.of("web")));
        BuildExchange exchange = new BuildExchange(folder);
        exchange.reset();

        runs.writeTo(exchange);

        assertThat(exchange.values("finished")).containsExactly("api\tdeploy", "app\tdeploy");
        assertThat(exchange.values("failed")).containsExactly("web");
    }

    @Test
    void aModuleKeepsItsClassPathButNotItsFailure() {
        EarlierRuns runs = new EarlierRuns();
        runs.add(facts("api,classpath,junit.jar", "app,tests-failed,"), APP);

        assertThat(runs.completed(facts())).isEqualTo(facts("api,classpath,junit.jar"));
    }

    @Test
    void aBuildOnlyStartsOverWithoutPostageIfNoStepCanHaveRun() {
        assertThat(InPlaceBuild.failedBeforeAnyStep(facts(",loaded,"))).isTrue();
        assertThat(InPlaceBuild.failedBeforeAnyStep(facts(",loaded,", ",reactor,")))
                .isFalse();
        assertThat(InPlaceBuild.failedBeforeAnyStep(facts())).isFalse();
    }

    @Test
    void aStepThatHasFailedOnItsOwnEndsTheBuild() {
        assertThat(InPlaceBuild.failedElsewhere(facts("app,tests-failed,", "api,broken,upload refused"), APP))
                .isTrue();
        assertThat(InPlaceBuild.failedElsewhere(facts("app,tests-failed,", "web,broken,"), APP))
                .isFalse();
        assertThat(InPlaceBuild.failedElsewhere(facts("app,tests-failed,", "app,broken,coverage"), APP))
                .isFalse();
        assertThat(InPlaceBuild.failedElsewhere(facts("all,broken,coverage"), APP))
                .isFalse();
    }

    private static Facts facts(String... rows) {
        return new Facts(Stream.of(rows)
                .map(row -> Fact.parse(row.replace(',', '\t')).orElseThrow())
                .toList());
    }
}
