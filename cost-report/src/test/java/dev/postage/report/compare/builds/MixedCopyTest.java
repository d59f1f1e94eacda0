package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MixedCopyTest {
    @TempDir
    private Path folder;

    @Test
    void takesOnlyTheClassesAndDataOfTheTestsFromTheOtherSide() throws IOException {
        for (String side : List.of("new", "old")) {
            for (String file : List.of(
                    "pom.xml",
                    "target/classes/app.yml",
                    "target/test-classes/" + side + ".class",
                    "src/test/java/TillTest.java",
                    "src/test/resources/Input.java")) {
                write(side + "/" + file, side);
            }
        }

        assertThat(mix())
                .containsExactly(
                        "pom.xml new",
                        "src/test/resources/Input.java old",
                        "target/classes/app.yml new",
                        "target/test-classes/old.class old");
    }

    @Test
    void bringsBackNoScenarioOrSuiteMemberThatIsGone() throws IOException {
        write("old/src/test/grows.feature", "Scenario: Tea");
        write("new/src/test/grows.feature", "Scenario: Tea\nScenario: Milk");
        write("old/src/test/shrinks.feature", "Scenario: Tea\nScenario Outline: Wipe");
        write("new/src/test/shrinks.feature", "Scenario: Tea");
        write("old/src/test/data.feature", "Given a basket\n| tea |");
        write("new/src/test/data.feature", "Given a basket\n| milk |");
        write("old/src/test/examples.feature", "| wipe |");
        write("new/src/test/examples.feature", "| tea |");
        write("old/src/test/suite.xml", "<suite name='all'>\n<class name='Wipe'/>");
        write("new/src/test/suite.xml", "<suite name='all'>");

        assertThat(mix())
                .containsExactly(
                        "src/test/data.feature Given a basket\n| tea |",
                        "src/test/grows.feature Scenario: Tea",
                        "src/test/suite.xml <suite name='all'>");
    }

    @Test
    void writesNothingThroughALink() throws IOException {
        Path outside = Files.createDirectory(folder.resolve("outside"));
        write("old/src/test/resources/items.txt", "old");
        write("new/pom.xml", "new");
        Files.createSymbolicLink(folder.resolve("new/src"), outside);

        assertThat(mix()).containsExactly("pom.xml new");
        assertThat(outside).isEmptyDirectory();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private List<String> mix() throws IOException {
        Path mixed = folder.resolve("mixed");
        new MixedCopy(List.of(Path.of("src/test"), Path.of("src/test/resources"), Path.of("target/test-classes")))
                .make(folder.resolve("new"), folder.resolve("old"), mixed);
        List<String> files = new ArrayList<>();
        for (Path file : FileTree.files(mixed, "*")) {
            files.add(mixed.relativize(file) + " " + Files.readString(file));
        }
        return files;
    }
}
