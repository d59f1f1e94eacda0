package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangedModulesTest {
    @Test
    void findsTheModulesThatTestsHaveMovedFrom(@TempDir Path base) throws IOException {
        List<String> old = List.of(
                "old/src/test/java/CartTest.java", "core/src/main/java/Cart.java", "app/src/test/java/AppTest.java");
        for (String file : old) {
            Files.createDirectories(base.resolve(file).getParent());
            Files.createFile(base.resolve(file));
        }
        Stream<String> added = Stream.of(
                "kit/src/test/java/CartTest.java", "kit/src/main/java/Cart.java", "web/src/test/java/AppTest.java");
        List<Path> changed =
                Stream.concat(old.stream(), added).map(base::resolve).toList();

        assertThat(ChangedModules.originsOfTests(List.of(base.resolve("kit")), changed))
                .containsExactly(base.resolve("old"));
    }

    @Test
    void findsTheOutermostSourceFolderAndIgnoresDocumentation() {
        assertThat(ChangedModules.of(
                        List.of("libs/core/src/test/resources/src/a.md", "src/it/demo/src/A.java", "CHANGES.md")))
                .containsExactly("", "libs/core");
    }

    @ParameterizedTest
    @CsvSource({
        "server, server/src/main/resources/routes.txt, true",
        "server, server/build.gradle, true",
        "'', src/main/resources/routes.txt, true",
        "server, server/src/main/java/Server.java, false",
        "server, server/src/test/resources/routes.txt, false",
        "server, server/src/testFixtures/resources/routes.txt, false",
        "server, server/README.md, false",
        "server, server-api/pom.xml, false"
    })
    void findsTheChangesThatNoClassFileShows(String module, String file, boolean expected) {
        assertThat(ChangedModules.hasOtherChanges(module, List.of(file))).isEqualTo(expected);
    }

    @Test
    void namesNoModuleIfAnyOtherFileHasChanged() {
        assertThat(ChangedModules.of(List.of("core/src/main/java/A.java", "bom/pom.xml")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resources/rules.txt", "resources/Rule.java", "resources/rules.md", "java/rules.txt"})
    void namesNoModuleIfAMainResourceHasChanged(String file) {
        assertThat(ChangedModules.of(List.of("rules/src/main/" + file))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "core/src/main/java/A.java, true",
        "src/test/kotlin/ATest.kt, true",
        "docs/guide.md, true",
        "src/changes/changes.xml, true",
        "src/test/resources/A.java, false",
        "src/main/resources/help.md, false",
        "build.gradle.kts, false"
    })
    void tellsSourcesFromOtherFiles(String file, boolean expected) {
        assertThat(ChangedModules.areSources(List.of(file))).isEqualTo(expected);
    }
}
