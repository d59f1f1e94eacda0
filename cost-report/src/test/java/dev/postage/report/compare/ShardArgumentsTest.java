package dev.postage.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShardArgumentsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "verify",
                "-Pfast",
                "-DskipITs",
                "-Dtest=Cart*",
                "-DexcludedGroups=slow",
                "--tests=Cart*",
                "-Dsurefire.excludesFile=ci/slow.txt",
                "-Dsurefire.suiteXmlFiles=smoke.xml"
            })
    void shardsMustAgreeOnWhatChoosesTests(String argument) {
        assertThat(Shards.choosesTests(argument)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--offline",
                "-Ddb.password=secret",
                "-Dmaven.repo.local=/builds/7/m2",
                "-Dsurefire.excludesFile=/builds/7/slow.txt",
                "-Dsurefire.excludesFile=C:\\builds\\7\\slow.txt"
            })
    void secretsAndTheJobsOwnPathsMayDiffer(String argument) {
        assertThat(Shards.choosesTests(argument)).isFalse();
    }
}
