package dev.postage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BuildServerTest {
    @ParameterizedTest
    @CsvSource({
        "CI,true",
        "CI,1",
        "CI,woodpecker",
        "TF_BUILD,True",
        "JENKINS_URL,https://jenkins.example/",
        "TEAMCITY_VERSION,2025.03",
        "bamboo_planKey,SHOP-MAIN",
        "CODEBUILD_BUILD_ID,shop:7",
        "GITHUB_ACTIONS,true",
        "GITLAB_CI,true",
        "BUILDKITE,true",
        "GO_PIPELINE_LABEL,7"
    })
    void recognisesAServerByItsVariable(String name, String value) {
        assertThat(BuildServer.variable(Map.of(name, value))).contains(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "false", "False", "0"})
    void ignoresCiIfItIsFalseButStillChecksOtherVariables(String value) {
        assertThat(BuildServer.variable(Map.of("CI", value, "HOME", "/home/ann")))
                .isEmpty();
        assertThat(BuildServer.variable(Map.of("CI", value, "TF_BUILD", "True")))
                .contains("TF_BUILD");
    }
}
