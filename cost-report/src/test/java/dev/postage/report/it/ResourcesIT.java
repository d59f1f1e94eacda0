package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that reads its settings once, before any test, as a framework does. */
@Tag("ci")
final class ResourcesIT {
    private static final String SHOP = """
            import java.nio.file.*;
            public class Shop {
              static int rounds;
              static void sells() { for (int i = 0; i < rounds; i++) String.valueOf(i); }
              public static void main(String[] names) throws Exception {
                var settings = new java.util.Properties();
                for (String name : names) {
                  settings.load(Files.newInputStream(Path.of(Shop.class.getResource(name + ".properties").toURI())));
                }
                rounds = Integer.parseInt(settings.getProperty("rounds"));
                sells();
              }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void onlyAMainResourceThatWasReadIsACauseAndItsContentStaysSecret() throws Exception {
        Sources.compile(folder.resolve("target/classes"), "", Map.of("Shop", SHOP));
        Files.createDirectories(folder.resolve("target/test-classes"));
        Files.createDirectories(folder.resolve("src/main/java"));
        run(10);
        CommandLineRun.of(folder, "read", "shop.counts", "--save-baseline", "main")
                .ends(0);
        run(1_000);

        assertThat(CommandLineRun.of(folder, "read", "shop.counts", "--baseline", "main", "--json", "x.json")
                        .ends(3)
                        .out())
                .contains("application.properties has changed")
                .doesNotContain("also changed", "hunter2");
        for (String file : List.of("shop.counts", "baselines/main.tests", "x.json")) {
            assertThat(folder.resolve(file))
                    .content(StandardCharsets.ISO_8859_1)
                    .contains("application.properties")
                    .doesNotContain("hunter2");
        }
    }

    private void run(int rounds) throws Exception {
        for (String name : List.of("classes/application", "classes/git", "classes/unread", "test-classes/fixture")) {
            Files.writeString(folder.resolve("target/" + name + ".properties"), "password=hunter2\nrounds=" + rounds);
        }
        Files.writeString(folder.resolve("target/classes/version.properties"), "id=4632c14" + rounds);
        String classPath = "target/classes" + File.pathSeparator + "target/test-classes";
        SuiteJvm.run(
                folder,
                "shop",
                "test=Shop#sells",
                List.of("-cp", classPath, "Shop", "git", "version", "fixture", "application"));
    }
}
