package dev.postage.report.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.TestConsole;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.console.JvmSettings;
import dev.postage.report.console.Session;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.sample.Sources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecompilerTest {
    private static final String SHOP = """
            package shop;
            public class Shop {
                static final int ROUNDS = 20;
                static int handle() { final int step = 2; return step * Math.abs(7); }
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            only a comment   | public class | /* sells */ public class | true
            another number   | abs(7)       | abs(8)                   | false
            another constant | 20           | 5000                     | false
            a new class      | Math.abs(7)  | Audit.all()              | false
            a missing class  | Math.abs(7)  | Lombok.all()             |
            """)
    void findsWhetherAnEditChangesTheCode(String story, String before, String now, Boolean same) throws Exception {
        Path classes = folder.resolve("classes");
        Sources.compile(classes, ".", Map.of("Shop", SHOP));
        Path sources = Files.createDirectories(folder.resolve("src/shop"));
        Path shop = Files.writeString(sources.resolve("Shop.java"), SHOP.replace(before, now));
        Files.writeString(
                sources.resolve("Audit.java"), "package shop; class Audit { static int all() { return 1; } }");
        ClassPath classPath = ClassPath.of(List.of("-cp", "classes", "shop.Shop"), folder);
        JvmSettings settings =
                new JvmSettings(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);

        try (Cleanup cleanup = new Cleanup()) {
            Session session = new Session(settings, new TestConsole(folder, Map.of()).console(), cleanup);
            Recompiler compiler = new Recompiler(session, classPath, new ClassFiles(List.of(classes)));

            assertThat(compiler.compare(Map.of("shop.Shop", shop)).get("shop.Shop"))
                    .as(story)
                    .isEqualTo(same);
        }
    }
}
