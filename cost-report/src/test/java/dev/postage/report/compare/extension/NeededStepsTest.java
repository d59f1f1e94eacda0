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

    private static MojoExecution step(String text, String id) {
        String[] parts = text.split("[:@]", -1);
        Plugin plugin = new Plugin();
        plugin.setArtifactId("maven-" + parts[0] + "-plugin");
        MojoExecution step = new MojoExecution(plugin, parts[1], id);
        step.setLifecyclePhase(parts[2]);
        return step;
    }
}
