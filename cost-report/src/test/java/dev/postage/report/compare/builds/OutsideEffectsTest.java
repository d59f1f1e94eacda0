package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutsideEffectsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "deploy",
                "site-deploy",
                "deploy:deploy-file",
                "org.sonatype.plugins:nexus-staging-maven-plugin:1.7.0:deploy",
                "release:perform",
                "docker:push",
                "jib:build",
                "sonar:sonar",
                "coveralls:report",
                "publish",
                ":lib:publishAllPublicationsToSonatypeRepository",
                "artifactoryPublish",
                "dockerPush",
                "jib"
            })
    void refusesAStepThatActsOutsideTheMachine(String step) {
        assertThatThrownBy(() -> OutsideEffects.refuseIn(List.of("-B", "clean", step)))
                .isInstanceOf(OutsideEffects.RefusedException.class)
                .hasMessageContainingAll("'" + step + "'", "twice", "later step");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clean install",
                "verify -P release",
                "verify -pl deploy -Dgoal=deploy",
                "build -x publish",
                "publishToMavenLocal",
                "publishLibPublicationToBuildRepository publishPluginJar",
                "assembleRelease testReleaseUnitTest",
                ":push:test",
                "jib:dockerBuild"
            })
    void allowsWhatStaysOnIt(String arguments) {
        assertThatCode(() -> OutsideEffects.refuseIn(List.of(arguments.split(" ", -1))))
                .doesNotThrowAnyException();
    }
}
