package dev.postage.report.cost.code.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.cost.code.changes.MainResources;
import dev.postage.report.cost.code.changes.ProjectCode;
import dev.postage.report.cost.code.changes.ProjectFiles;
import dev.postage.report.cost.code.classes.CompiledClass;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test {@code A.adds} is gone, and another has appeared. */
final class RewrittenTestsTest {
    private static final String SOURCE = """
            import static org.junit.jupiter.api.Assertions.*;
            class Till { static int add() { return 1; } static void wipe() {} }
            class Other { void asserts() { assertEquals(1, 1); assertTrue(true); } }
            class %s { void %s() { %s } }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a further assertion   | assertEquals(1, Till.add());             | A | assertEquals(1, Till.add()); assertTrue(true); | true
            another assertion     | assertEquals(1, Till.add());             | A | assertTrue(Till.add() > 0);                    | true
            a call in a lambda    | Till.add();                              | A | assertAll(() -> Till.add());                   | true
            a dropped call        | Till.add(); Till.wipe();                 | A | Till.add();                                    | false
            one in an old lambda  | Till.add(); assertAll(() -> Till.wipe());| A | assertAll(() -> Till.add());                   | false
            a dropped side effect | Till.add(); java.io.File.listRoots();    | A | Till.add();                                    | false
            only assertions       | assertTrue(true);                        | A | assertTrue(true); Till.add();                  | false
            another class         | Till.add();                              | B | Till.add();                                    | false
            """)
    void followsATestOnlyIfItsSuccessorDoesAllThatItDid(
            String story, String old, String type, String body, boolean same) throws IOException {
        TestCodeUse base = TestCodeUse.of(List.of(compile("base", SOURCE.formatted("A", "adds", old))));
        ProjectCode now = compile("now", SOURCE.formatted(type, "addsOne", body));

        assertThat(RewrittenTests.match(base, Set.of("A.adds()V"), now, Set.of(type + ".addsOne()V")))
                .as(story)
                .isEqualTo(same ? Map.of("A.adds()V", "A.addsOne()V") : Map.of());
    }

    private ProjectCode compile(String name, String source) throws IOException {
        Path output =
                Sources.compile(folder.resolve(name), System.getProperty("java.class.path"), Map.of("All", source));
        List<CompiledClass> classes = new ArrayList<>();
        for (Path file : FileTree.files(output, "*.class")) {
            classes.add(CompiledClass.of(Files.readAllBytes(file), true).orElseThrow());
        }
        return new ProjectCode(
                classes.stream().flatMap(type -> type.methods().stream()).toList(),
                Map.of(),
                Map.of(),
                new ProjectFiles(classes, classes, Map.of(), Set.of(), MainResources.UNKNOWN));
    }
}
