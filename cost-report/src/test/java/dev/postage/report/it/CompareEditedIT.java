package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link EditedTests} with Maven. {@link CompareGradleGrowthIT} has them with Gradle. */
@Tag("ci")
final class CompareEditedIT {
    @Test
    void mavenRunsTheBasesTestsExceptThoseRemoved(@TempDir Path folder) throws Exception {
        ShopProject shop = MavenShop.withModules(folder, "drawer");
        shop.sh("rm -r drawer/src");
        new TwoCommits(EditedTests.filesFor(shop, "drawer")).commitAndEdit(shop);

        ComparisonResult found = ComparisonResult.of(shop, ".", 3);

        EditedTests.assertDecidedByTheBasesTests(shop, found);
        assertThat(EditedTests.runsOfRemovedTests(shop))
                .as("only the first run of the base")
                .hasSize(2);
        assertThat(found.run().out()).contains("1 pass, 1 fail, 1 edited");
    }
}
