package dev.postage.report.compare.extension;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecution;
import org.junit.jupiter.api.Test;

final class RepeatedStepsTest {

    private final List<MojoExecution> plan = Stream.of(
                    "clean:clean@clean",
                    "jacoco:prepare-agent@initialize",
                    "antrun:run@generate-sources",
                    "compiler:compile@compile",
                    "surefire:test@test",
                    "jar:jar@package",
                    "docker:build@package",
                    "docker:start@pre-integration-test",
                    "flyway:migrate@pre-integration-test",
                    "failsafe:integration-test@integration-test",
                    "docker:stop@post-integration-test",
                    "wagon:copy@post-integration-test",
                    "jacoco:report@verify",
                    "failsafe:verify@verify",
                    "deploy:deploy@deploy")
            .map(text -> NeededStepsTest.step(text, "own"))
            .toList();

    @Test
    void aModuleThatWasNotReachedRunsEverything() {
        assertThat(running(0, false, false)).hasSameSizeAs(plan);
    }

    @Test
    void aFinishedModuleKeepsOnlyItsSkippedCompilerAndItsReports() {
        assertThat(running(plan.size(), false, false)).containsExactly("compiler:compile", "jacoco:report");
    }

    @Test
    void theRootSetsItsPropertiesAgainButStartsNoServer() {
        assertThat(running(plan.size(), false, true))
                .containsExactly("jacoco:prepare-agent", "compiler:compile", "jacoco:report");
    }

    @Test
    void failedTestsGetTheirPropertiesAndServersAgainAndTheRemainingStepsFollow() {
        assertThat(running(plan.size() - 2, true, false))
                .containsExactly(
                        "jacoco:prepare-agent",
                        "compiler:compile",
                        "surefire:test",
                        "docker:start",
                        "flyway:migrate",
                        "failsafe:integration-test",
                        "docker:stop",
                        "jacoco:report",
                        "failsafe:verify",
                        "deploy:deploy");
    }

    @Test
    void aBuildThatHasIgnoredTheFailuresDoesNotPublishAgain() {
        assertThat(running(plan.size(), true, false))
                .contains("surefire:test")
                .doesNotContain("deploy:deploy", "docker:build", "wagon:copy", "antrun:run");
    }

    private List<String> running(int finished, boolean testsFailed, boolean isRoot) {
        List<MojoExecution> running = new ArrayList<>(plan);
        running.removeAll(new RepeatedSteps(plan, step -> plan.indexOf(step) < finished, testsFailed)
                .leftOut(step -> step.getGoal().matches("prepare-agent|start|build"), isRoot));
        return running.stream().map(NeededSteps::nameOf).toList();
    }
}
