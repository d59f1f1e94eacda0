package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ChangedModulesTest {
    @Test
    void findsTheOutermostSourceFolderAndIgnoresDocumentation() {
        assertThat(ChangedModules.of(
                        List.of("libs/core/src/test/resources/src/a.md", "src/it/demo/src/A.java", "CHANGES.md")))
                .containsExactly("", "libs/core");
    }

    @Test
    void namesNoModuleIfAnyOtherFileHasChanged() {
        assertThat(ChangedModules.of(List.of("core/src/main/java/A.java", "bom/pom.xml")))
                .isEmpty();
    }
}
