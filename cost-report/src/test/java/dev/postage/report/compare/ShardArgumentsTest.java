package dev.postage.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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
                "-Dsurefire.suiteXmlFiles=smoke.xml",
                "-Psuite=smoke",
                "-Dsuite=smoke",
                "-PskipAuth=true",
                "--project-prop=suite=smoke",
                "--exclude-task=slowTest",
                "suite=smoke"
            })
    void shardsMustAgreeOnWhatChoosesTests(String argument) {
        assertThat(Shards.selection(List.of(argument))).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--offline",
                "-Ddb.password=secret",
                "-PapiToken=YWJj==",
                "--project-prop=signingKey=abc",
                "-DargLine=-Ddb.password=secret",
                "-Pdb=postgres://ann:secret@db:5433/shop",
                "-Preports=/builds/7/reports",
                "-Dmaven.repo.local=/builds/7/m2",
                "-Dsurefire.excludesFile=/builds/7/slow.txt",
                "-Dsurefire.excludesFile=C:\\builds\\7\\slow.txt"
            })
    void secretsAndTheJobsOwnPathsMayDiffer(String argument) {
        assertThat(Shards.selection(List.of(argument))).isEmpty();
    }

    @Test
    void theValueOfASettingCounts() {
        assertThat(Shards.selection(List.of("-Psuite=smoke"))).isNotEqualTo(Shards.selection(List.of("-Psuite=full")));
    }

    @Test
    void aSecretUnderAPlainNameCannotBeGuessedFromTheSelection() {
        List<String> stored = Shards.selection(List.of("-Plogin=4711"));

        assertThat(IntStream.range(0, 10_000).mapToObj(pin -> Shards.selection(List.of("-Plogin=" + pin))))
                .filteredOn(stored::equals)
                .hasSizeGreaterThan(10);
    }
}
