package dev.postage.report.verdict.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit codes that no script can show. The table {@code account-verdicts.txt} has the others. */
final class ExitPolicyTest {
    @Test
    void aTestWithoutCountsMayHideAnUpgradedLibrary() {
        assertThat(withMissingTest(/* otherLibraries= */ true).overrule(ExitCode.WITHIN_LIMITS))
                .contains(ExitCode.NOT_COMPARABLE);
        assertThat(withMissingTest(/* otherLibraries= */ false).overrule(ExitCode.WITHIN_LIMITS))
                .isEmpty();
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

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a report has checked nothing, NOT_COMPARABLE, NOT_COMPARABLE
            a ratchet has found a gain,   IMPROVED,       IMPROVED
            a breach has been accepted,   LIMIT_BREACHED, WITHIN_LIMITS
            """)
    void aMergeOfPassingPartsKeepsWhatOnlyTheirReportKnows(String story, ExitCode report, ExitCode expected) {
        assertThat(ExitPolicy.merged(Stream.of(report), Stream.of(ExitCode.WITHIN_LIMITS), /* failed= */ false))
                .as(story)
                .isEqualTo(expected);
    }

    @Test
    void aBenchmarkThatWasSkippedForItsCostIsNoPass() {
        ExitPolicy policy = new ExitPolicy(
                false, false, List.of(), Set.of(), false, Set.of(), false, false, /* skippedBenchmarks= */ true);

        assertThat(policy.overrule(ExitCode.WITHIN_LIMITS)).contains(ExitCode.NOT_COMPARABLE);
        assertThat(policy.overrule(ExitCode.LIMIT_BREACHED)).isEmpty();
    }

    private static ExitPolicy withMissingTest(boolean otherLibraries) {
        return new ExitPolicy(
                /* allChanges= */ false,
                /* lacksModules= */ false,
                List.of(new MissingTests(
                        List.of("CartTest"), /* mayHaveRunChange= */ false, Optional.empty(), Optional.empty())),
                otherLibraries ? Set.of("gson") : Set.of(),
                /* checkedNothing= */ false,
                Set.of(),
                /* unexplainedGrowth= */ false,
                /* uncheckedHotMethod= */ false,
                /* skippedBenchmarks= */ false);
    }
}
