package dev.postage.report.compare.extension;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step is written as {@code plugin:goal@phase}. */
final class NeededStepsTest {

    private static final String UNIT_TESTS = "surefire:test@test";
    private static final String INTEGRATION_TESTS = "failsafe:integration-test@integration-test";

    @Test
    void aBuildEndsWithItsUnitTests() {
        assertThat(leftOut(
                        false,
                        "antrun:run@generate-sources",
                        "exec:java@test",
                        UNIT_TESTS,
                        "exec:exec@test",
                        "docker:stop@test",
                        "jar:jar@package",
                        "cargo:deploy@pre-integration-test",
                        "wagon:copy@verify"))
                .containsExactly("exec:exec", "jar:jar", "cargo:deploy", "wagon:copy");
    }

    @Test
    void aSiblingGetsThePackageButNothingElseOfThatPhase() {
        assertThat(leftOut(true, UNIT_TESTS, "jar:jar@package", "shade:shade@package", "antrun:run@package"))
                .containsExactly("antrun:run");
    }

    @Test
    void integrationTestsGetTheirPackageAndTheirServer() {
        assertThat(leftOut(
                        false,
                        "spring-boot:repackage@package",
                        "exec:exec@package",
                        "cargo:deploy@pre-integration-test",
                        INTEGRATION_TESTS,
                        "antrun:run@integration-test",
                        "cargo:undeploy@post-integration-test",
                        "cargo:uninstall@post-integration-test",
                        "wagon:copy@post-integration-test",
                        "failsafe:verify@verify",
                        "gpg:sign@verify"))
                .containsExactly("exec:exec", "antrun:run", "wagon:copy", "gpg:sign");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jib:dockerBuild",
                "docker:build",
                "micronaut:docker",
                "spring-boot:build-image",
                "install:install",
                "wagon:upload"
            })
    void noTestNeedsTheCopyToPublish(String step) {
        assertThat(leftOut(true, step + "@compile", step + "@pre-integration-test", INTEGRATION_TESTS))
                .containsExactly(step, step);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "after:test",
                "unit-test",
                "after:package[100]",
                "build",
                "after:build",
                "before:verify",
                "after:integration-test",
                "after:verify",
                "before:install",
                "after:deploy",
                "each",
                "after:each",
                "all",
                "after:all",
                "ship-it",
                ""
            })
    void leavesOutAScriptUnlessItsPhaseIsKnownToBeNeeded(String phase) {
        assertThat(leftOut(true, UNIT_TESTS, INTEGRATION_TESTS, "exec:exec@" + phase))
                .containsExactly("exec:exec");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "before:all",
                "validate",
                "initialize",
                "sources",
                "after:sources",
                "process-resources",
                "compile[5]",
                "process-classes",
                "after:compile",
                "ready",
                "generate-test-sources",
                "after:test-resources",
                "process-test-classes",
                "before:test",
                "before:integration-test[-1]"
            })
    void keepsAScriptThatPreparesTheTests(String phase) {
        assertThat(leftOut(false, "exec:exec@" + phase, UNIT_TESTS, INTEGRATION_TESTS))
                .isEmpty();
    }

    @Test
    void aCustomLifecycleStillCompilesTestsAndStopsItsServer() {
        MojoExecution script = step("exec:exec@ship", "own");

        assertThat(leftOut(false, "compiler:compile@make", "surefire:test@try", "docker:stop@tidy", "exec:exec@ship"))
                .containsExactly("exec:exec");
        assertThat(new NeededSteps(List.of(script), false).mayBeMissed(script)).isTrue();
    }

    @Test
    void keepsAGoalFromTheCommandLine() {
        MojoExecution step = new MojoExecution(step("jooq:generate@", "").getPlugin(), "generate", "default-cli") {
            @Override
            public Source getSource() {
                return Source.CLI;
            }
        };

        assertThat(new NeededSteps(List.of(step), false).others()).isEmpty();
        assertThat(Phases.isGoal("jooq-codegen:generate")).isTrue();
        assertThat(Phases.isGoal("after:deploy")).isFalse();
    }

    @Test
    void keepsTheStepsOfAnUnknownPackaging() {
        MojoExecution own = step("hpi:hpi@package", "default-hpi");

        assertThat(new NeededSteps(List.of(own), true).others()).isEmpty();
    }

    private static List<String> leftOut(boolean used, String... steps) {
        List<MojoExecution> plan = new ArrayList<>();
        for (String text : steps) {
            plan.add(step(text, "own"));
        }
        return new NeededSteps(plan, used)
                .others().stream().map(NeededSteps::nameOf).toList();
    }

    static MojoExecution step(String text, String id) {
        String[] parts = text.split("[:@]", 3);
        Plugin plugin = new Plugin();
        plugin.setArtifactId("maven-" + parts[0] + "-plugin");
        MojoExecution step = new MojoExecution(plugin, parts[1], id);
        step.setLifecyclePhase(parts[2]);
        return step;
    }
}
