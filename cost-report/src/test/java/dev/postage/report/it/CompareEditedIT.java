package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.result.ChangedMethod;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link EditedTests} with Maven. {@link CompareGradleGrowthIT} has them with Gradle. */
@Tag("ci")
final class CompareEditedIT {
    private static ShopProject shop;
    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        shop = MavenShop.withModules(folder, "drawer");
        shop.sh("rm -r drawer/src");
        Map<String, String> files = new HashMap<>(EditedTests.filesFor(shop, "drawer"));
        files.putAll(CompareRecountIT.changedValue("drawer", "[[|org.junit.Assert.assertTrue(rounds > 0);]]"));
        new TwoCommits(files).commitAndEdit(shop);

        found = ComparisonResult.of(shop, ".", 3);
    }

    @Test
    void mavenRunsTheBasesTestsExceptThoseRemoved() {
        EditedTests.assertDecidedByTheBasesTests(shop, found);
        assertThat(EditedTests.runsOfRemovedTests(shop))
                .as("only the first run of the base")
                .hasSize(2);
        assertThat(found.run().out()).contains("1 pass, 2 fail, 1 edited");
    }

    @Test
    void aChangedValueFailsInASecondRunOfTheBasesTestThatStartsWithoutTheFilesOfTheFirst() {
        assertThat(found.brokenBy("stock.StockTest.counts")).isNotEmpty();
        assertThat(found.methodsIn("stock")).isNotEmpty().noneMatch(ChangedMethod::fails);
        assertThat(found.sentences())
                .contains(CompareRecountIT.BLAMES_THE_VALUE)
                .doesNotContain("Could not be counted again");
    }
}
