package dev.postage.report.verdict.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.Upgrade;
import dev.postage.report.sample.SampleSuite;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.SuiteChanges;
import dev.postage.report.verdict.suite.SuiteJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three jars are upgraded, two of them of one family. Each has a test of its own. */
final class UpgradesTest {
    private static final String API = "json-api-2.0.jar";
    private static final String BIND = "json-bind-2.0.jar";
    private static final String LOG = "log-2.0.jar";

    @TempDir
    private Path folder;

    @Test
    void aFamilyIsOneCauseLedByTheJarThatGrewMost() throws IOException {
        Upgrade upgrade = upgrade(200_000, 900_000, 300_000);

        List<GrowthCause> causes = upgrade.merged(upgrade.cause(API), upgrade.cause(LOG), upgrade.cause(BIND));

        assertThat(causes).map(UpgradesTest::jars).containsExactly(List.of(BIND, API), List.of(LOG));
        assertThat(causes.get(0).tests())
                .map(test -> test.cost().method().name())
                .containsExactly("bind", "api");
    }

    @Test
    void keepsAnotherSuspectOnlyIfEveryPartNamesIt() throws IOException {
        Upgrade upgrade = upgrade(200_000, 900_000, 100_000);

        assertThat(upgrade.merged(upgrade.cause(API, LOG), upgrade.cause(BIND)))
                .map(UpgradesTest::jars)
                .containsExactly(List.of(BIND, API));
        assertThat(upgrade.merged(upgrade.cause(API, LOG), upgrade.cause(BIND, LOG)))
                .map(UpgradesTest::jars)
                .containsExactly(List.of(BIND, API, LOG));
    }

    @Test
    void aJarThatGrewOnlyInOtherTestsDoesNotTakeTheLead() throws IOException {
        Upgrade upgrade = upgrade(200_000, 100_000, 900_000);

        assertThat(upgrade.merged(upgrade.cause(API, LOG)))
                .map(UpgradesTest::jars)
                .containsExactly(List.of(API, LOG));
    }

    @Test
    void aJarOfAnotherFamilyTakesTheLeadIfTheGrowthIsInItsCode() throws IOException {
        Upgrade upgrade = upgrade(100_000, 100_000, 900_000);
        GrowthCause guess =
                new GrowthCause(upgrade.change(API), upgrade.cause(LOG).tests(), List.of(upgrade.change(LOG)));

        assertThat(upgrade.merged(guess)).map(UpgradesTest::jars).containsExactly(List.of(LOG, API));
    }

    private static List<String> jars(GrowthCause cause) {
        return Stream.concat(Stream.of(cause.change()), cause.alternatives().stream())
                .map(change -> change.key().descriptor())
                .toList();
    }

    private Upgrade upgrade(long api, long bind, long log) throws IOException {
        SavedSuite base = SuiteBaseline.of(shop("1.0", 100_000, 100_000, 100_000));
        JudgedSuite suite = new SuiteJudge(Optional.of(base), List.of()).judge(shop("2.0", api, bind, log));
        return new Upgrade(new SuiteChanges(base, suite, Set.of(), InlinedChanges.NONE), suite);
    }

    private SuiteCost shop(String version, long api, long bind, long log) throws IOException {
        return new SampleSuite()
                .source("Shop", "class Shop {}")
                .row("ShopTest.api", 1, api, "json-api-" + version + ".jar")
                .row("ShopTest.bind", 1, bind, "json-bind-" + version + ".jar")
                .row("ShopTest.log", 1, log, "log-" + version + ".jar")
                .read(folder);
    }

    private record Upgrade(SuiteChanges changes, JudgedSuite suite) {
        List<GrowthCause> merged(GrowthCause... causes) {
            return new Upgrades(new Evidence(changes, suite)).merged(List.of(causes));
        }

        /** Blames a jar for the test that is named after it. */
        GrowthCause cause(String jar, String... alternatives) {
            List<JudgedTest> tests = suite.tests().stream()
                    .filter(test -> jar.contains(test.cost().method().name()))
                    .toList();
            return new GrowthCause(
                    change(jar),
                    tests,
                    Stream.of(alternatives).map(this::change).toList());
        }

        CodeChange change(String jar) {
            return changes.code().stream()
                    .filter(change -> change.key().descriptor().equals(jar))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
