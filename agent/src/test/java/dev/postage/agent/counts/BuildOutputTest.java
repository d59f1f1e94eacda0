package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BuildOutputTest {
    @ParameterizedTest
    @CsvSource({
        "testFixtures, true",
        "integrationTests, true",
        "it, true",
        "main, false",
        "latest, false",
        "java11, false"
    })
    void recognisesTheSourceSetsOfTests(String name, boolean ofTests) {
        assertThat(BuildOutput.isTestSourceSet(name)).isEqualTo(ofTests);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "target/shop.jar",
                "/src/shop/core/target/core-1.0.jar",
                "/src/shop/core/build/libs/core.jar",
                "C:\\src\\shop\\build\\libs\\shop.jar",
                "/src/shop/target/scala-2.13/shop.jar",
                "/src/shop/target/quarkus-app/app/shop.jar"
            })
    void containsTheJarsOfModules(String jar) {
        assertThat(BuildOutput.contains(jar)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "shop.jar",
                "libs/gson.jar",
                "/src/retarget/gson.jar",
                "/src/shop/target/dependency/gson.jar",
                "/src/shop/target/lib/gson.jar",
                "/src/shop/target/quarkus-app/lib/main/gson.jar",
                "/src/shop/build/install/shop/lib/gson.jar",
                "/home/ann/.m2/repository/com/target/lib/1.0/lib-1.0.jar"
            })
    void leavesOutCopiedAndDownloadedJars(String jar) {
        assertThat(BuildOutput.contains(jar)).isFalse();
    }
}
