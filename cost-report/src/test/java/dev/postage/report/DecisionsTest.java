package dev.postage.report;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Ceiling;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps decisions in the layer that owns them. */
final class DecisionsTest {
    private static final JavaClasses MAIN = LayersTest.MAIN;

    @Test
    void onlyVerdictAcceptsACost() {
        assertUsedOnlyIn("verdict", Waiver.class, "applyTo");
        assertUsedOnlyIn("verdict", Ceiling.class, "covers");
        assertUsedOnlyIn("verdict", AcceptLine.class, "names");
    }

    @Test
    void onlyADraftChoosesTheOutcomeOfAResult() {
        Stream<String> choosing = MAIN.stream()
                .filter(type -> type.getPackageName().matches(".*\\.report\\.(result|document).*"))
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(DecisionsTest::choosesAnExitCode)
                .map(method -> method.getOwner().getSimpleName() + "." + method.getName());
        // the second copies that choice into each suite, and the third decodes the verdict of one row
        assertThat(choosing).containsExactlyInAnyOrder("Draft.outcome", "TestSuite.overruledBy", "Word.exitCode");
    }

    /** Whether a method names an exit code, and also returns one or turns one into a number. */
    private static boolean choosesAnExitCode(JavaCodeUnit method) {
        return method.getFieldAccesses().stream()
                        .anyMatch(use -> use.getTargetOwner().isEquivalentTo(ExitCode.class))
                && (method.getRawReturnType().isEquivalentTo(ExitCode.class)
                        || method.getAccessesFromSelf().stream()
                                .anyMatch(use -> use.getTargetOwner().isEquivalentTo(ExitCode.class)
                                        && use.getName().equals("code")));
    }

    private static void assertUsedOnlyIn(String layer, Class<?> owner, String method) {
        assertThat(owner).hasDeclaredMethods(method);
        noClasses()
                .that()
                .resideOutsideOfPackage("..report." + layer + "..")
                .should()
                .accessTargetWhere(describe(
                        "it is " + method,
                        use -> use.getTargetOwner().isEquivalentTo(owner)
                                && use.getName().equals(method)))
                .check(MAIN);
    }
}
