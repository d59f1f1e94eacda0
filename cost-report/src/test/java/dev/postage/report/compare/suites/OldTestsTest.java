package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.builds.BuiltModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The base runs the test {@code A.runs} and a scenario, which has neither a class nor a method. */
final class OldTestsTest {
    private static final ReportedTest SCENARIO = new ReportedTest("", "Checkout", "Empties the shop");

    @TempDir
    private Path folder;

    private SavedSuites before;
    private CountedSuites now;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsTheFeatureFilesOnlyIfEveryScenarioStillRuns(boolean stillRuns) throws Exception {
        OldTests tests = oldTests("cucumber-core-7.18.0.jar", stillRuns).orElseThrow();
        BuiltModule module = now.build().modules().get(0);
        Path feature = Files.createFile(module.classPaths().testClasses().get(0).resolve("checkout.feature"));

        tests.port(module, true, before, before.classes().main().editsIn(now.classes()), now);

        assertThat(tests.kept()).containsExactly("A.runs");
        assertThat(Files.exists(feature)).isEqualTo(stillRuns);
    }

    @Test
    void runsNothingIfALostTestBelongsToAnUnknownFramework() throws Exception {
        assertThat(oldTests("stories-1.0.jar", /* stillRuns= */ false)).isEmpty();
    }

    private Optional<OldTests> oldTests(String jar, boolean stillRuns) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, Map.of("base", "a=9", "now", "a=90 edited", "jar", jar));
        CountedSuites base = builds.counted(ScriptedBuilds.BASE);
        base.tests().outcomes().passed().add(SCENARIO);
        before = SavedSuites.of(base, DataMappings.NONE);
        now = builds.counted(ScriptedBuilds.NOW);
        if (stillRuns) {
            now.tests().outcomes().passed().add(SCENARIO);
        }
        return OldTests.of("", ModuleBase.none(""), before, now);
    }
}
