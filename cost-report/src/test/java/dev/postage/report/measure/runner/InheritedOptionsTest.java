package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The options that a test passes on to its measured JVM must not make a baseline incomparable. */
final class InheritedOptionsTest {
    private static final String COVERAGE = "-javaagent:lib/jacoco.jar=destfile=a.exec";

    @Test
    void removesOnlyTheInheritedOptionsFromTheFlags() {
        InheritedOptions options = new InheritedOptions(List.of("-Xss4m", "-Xmx1g"));

        assertThat(options.removedFromFlags("-Xbatch -Xss4m -ea -Xmx1g")).isEqualTo("-Xbatch -ea");
        assertThat(options.removedFromFlags("-Xbatch -Xmx1gb")).isEqualTo("-Xbatch -Xmx1gb");
    }

    @Test
    void keepsPostagesOwnFlagIfTheTestHasTheSameOne() {
        assertThat(new InheritedOptions(List.of("-Xss4m")).removedFromFlags("-Xbatch -Xss4m -ea -Xss4m"))
                .isEqualTo("-Xbatch -Xss4m -ea");
    }

    @Test
    void recognisesAnOptionThatTheJvmReportsInAnotherEncoding() {
        assertThat(new InheritedOptions(List.of("-Dcaf\u00e9=1")).removedFromFlags("-Xbatch -Dcaf??=1"))
                .isEqualTo("-Xbatch");
    }

    @Test
    void recordsTheNamesWithoutValuesAndLeavesOutInheritedAgents() {
        Fingerprint counted = new Fingerprint(
                new TreeMap<>(Map.of(Fingerprint.OTHER_AGENTS, "jacoco.jar (before), apm.jar (before)")));

        assertThat(new InheritedOptions(List.of(COVERAGE, "-Dregion=eu", "-Xbootclasspath/a:boot.jar"))
                        .entries(counted))
                .isEqualTo(Map.of(
                        Fingerprint.OTHER_AGENTS, "apm.jar (before)",
                        Fingerprint.INHERITED_OPTIONS, "-javaagent:jacoco.jar -Dregion -Xbootclasspath/a"));
        assertThat(new InheritedOptions(List.of()).entries(counted)).isEmpty();
    }
}
