package dev.postage.agent.probe.vm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.sites.BuiltInMetric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;

/** JDK 17 stands in for a future release, because it also lacks some methods of the newest tested one. */
@EnabledOnJre(JRE.JAVA_17)
final class JdkMethodCheckTest {
    private static final int UNTESTED = JdkRelease.NEWEST_TESTED + 1;

    @Test
    void namesTheMissingMethodOfAFormula() {
        assertThat(problem(UNTESTED, true, BuiltInMetric.BYTES_PROCESSED))
                .contains("Java " + UNTESTED + " lacks", "java.lang.StringCoding#countPositives", "Update Postage");
    }

    @Test
    void ignoresFormulasIfAllInstructionsAreCounted() {
        assertThat(problem(UNTESTED, false, BuiltInMetric.BYTES_PROCESSED)).isEmpty();
    }

    @Test
    void namesTheMissingMethodOrClassOfAProbe() {
        assertThat(problem(UNTESTED, false, BuiltInMetric.THREADS_STARTED))
                .contains("Thread#inheritScopedValueBindings");
        assertThat(problem(UNTESTED, false, BuiltInMetric.WAIT_MICROS)).contains("DelayScheduler#loop");
    }

    @Test
    void keepsTheMetricsWhoseMethodsExist() {
        assertThat(problem(UNTESTED, true, BuiltInMetric.BYTES_DIRECT)).isEmpty();
        assertThat(problem(UNTESTED, true, BuiltInMetric.SQL_STATEMENTS)).isEmpty();
    }

    @Test
    void checksNothingOnATestedRelease() {
        assertThat(BuiltInMetric.values())
                .allMatch(metric ->
                        problem(JdkRelease.NEWEST_TESTED, true, metric).isEmpty());
    }

    private static String problem(int release, boolean usesFormulas, BuiltInMetric metric) {
        return new JdkMethodCheck(release, usesFormulas).problem(metric, new Class<?>[0]);
    }
}
