package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage compare} does not pass a change of which it has checked too little. */
@Tag("ci")
final class CompareGapsIT {
    @Test
    void saysSoIfTheBuildRunsNoTests(@TempDir Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.sh("mkdir app && mv pom.xml app");
        shop.till("app", ShopProject.FEW);
        shop.commit();
        shop.till("app", ShopProject.MANY);

        CommandLineRun run = shop.compareIn("app").ends(1);

        assertThat(run.err()).containsIgnoringWhitespaces("build ran no tests");
        assertThat(run.out()).doesNotContain("Passed");
    }
}
