package dev.postage.report.verdict.overall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit codes that no script can show. The table {@code overall-verdicts.txt} has the others. */
final class ExitPolicyTest {
    @Test
    void aTestWithoutCountsMayHideAnUpgradedLibrary() {
        assertThat(withMissingTest(/* otherLibraries= */ true).applying()).containsExactly("missing tests");
        assertThat(withMissingTest(/* otherLibraries= */ false).applying()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            all growth is accepted,       false, false, WITHIN_LIMITS
            some of it is not,            true,  true,  LIMIT_BREACHED
            another limit is not decided, false, true,  NOT_COMPARABLE
            """)
    void acceptingGrowthGivesAPassOnlyIfNothingElseIsOpen(
            String story, boolean stillBroken, boolean incomplete, ExitCode expected) {
        assertThat(ExitPolicy.afterWaivers(ExitCode.LIMIT_BREACHED, stillBroken, incomplete))
                .as(story)
                .isEqualTo(expected);
    }

    @Test
    void aBenchmarkThatWasSkippedForItsCostIsNoPass() {
        Gaps gaps = new Gaps(List.of(), List.of(), List.of("CartBenchmark.add"), List.of(), /* everything= */ false);

        assertThat(policy(gaps, Set.of()).applying()).containsExactly("skipped benchmarks");
    }

    @Test
    void theOtherModulesMustCheckTheWholeChangeIfOneIsMissing() {
        Gaps complete = new Gaps(List.of(), List.of(), List.of(), List.of(), /* everything= */ false);
        Gaps lacking = new Gaps(List.of("app"), List.of(), List.of(), List.of(), /* everything= */ false);

        assertThat(policy(complete, Set.of()).requiresAllChanges()).isFalse();
        assertThat(policy(lacking, Set.of()).requiresAllChanges()).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            the user asks for it,           true,  false, false
            a method has grown unexplained, false, true,  false
            a hot method was not checked,   false, false, true
            """)
    void everyChangeMustBeCheckedIf(String story, boolean asked, boolean grown, boolean hot) {
        Gaps none = new Gaps(List.of(), List.of(), List.of(), List.of(), /* everything= */ false);
        ExitPolicy policy = new ExitPolicy(
                new ExitPolicy.Demands(asked, /* limits= */ false),
                none,
                Set.of(),
                new ExitPolicy.UncheckedCode(Set.of(), grown, hot, /* runaway= */ false));

        assertThat(policy.requiresAllChanges()).as(story).isTrue();
    }

    private static ExitPolicy withMissingTest(boolean otherLibraries) {
        MissingTests missing = new MissingTests(
                List.of("CartTest"), /* mayHaveRunChange= */ false, Optional.empty(), Optional.empty());
        Gaps gaps = new Gaps(List.of(), List.of(missing), List.of(), List.of(), /* everything= */ false);
        return policy(gaps, otherLibraries ? Set.of("gson") : Set.of());
    }

    private static ExitPolicy policy(Gaps gaps, Set<String> changedLibraries) {
        ExitPolicy.UncheckedCode none = new ExitPolicy.UncheckedCode(
                Set.of(), /* unexplainedGrowth= */ false, /* hotMethod= */ false, /* runaway= */ false);
        return new ExitPolicy(
                new ExitPolicy.Demands(/* allChanges= */ false, /* limits= */ false), gaps, changedLibraries, none);
    }
}
