package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure that comes with a library's release names the library, ahead of the line that calls it. */
@Tag("ci")
final class LibraryUpgradeIT {
    private static final String SCHEMA = """
            package org.sample;
            public class Schema {
                public static int validate() { int sum = 0; for (int i = 0; i < %d; i++) sum += i; return sum; }
            }
            """;
    private static final String SHOP = """
            public class Shop {
                public static void main(String[] args) {
                    for (int i = Integer.parseInt(args[0]); i > 0; i--) org.sample.Schema.validate();
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void namesTheJarAndBothVersions() throws Exception {
        Path old = release("1.4.2", 100);
        Sources.compile(folder.resolve("classes"), old.toString(), Map.of("Shop", SHOP));
        count("--save-baseline", old).ends(0);
        assertThat(folder.resolve("baselines/main.txt")).content().contains("program.libraries schema-check=1.4.2\n");

        assertThat(count("--baseline", release("1.5.0", 400))
                        .ends(3)
                        .out()
                        .lines()
                        .limit(3))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Failed in Shop"),
                        line -> assertThat(line).endsWith("Changed since the baseline: schema-check 1.4.2 -> 1.5.0."),
                        line -> assertThat(line).contains("Shop.java:3"));
    }

    private Path release(String version, int rounds) throws IOException {
        Path classes = Sources.compile(folder.resolve(version), "", Map.of("Schema", SCHEMA.formatted(rounds)));
        Path jar = Files.createDirectories(folder.resolve("lib")).resolve("schema-check-" + version + ".jar");
        int exitCode = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), ".");
        assertThat(exitCode).isZero();
        return jar;
    }

    private CommandLineRun count(String option, Path jar) throws IOException {
        String classPath = "classes" + File.pathSeparator + jar;
        return CommandLineRun.of(
                folder, "count", "--at", "1,10,20", option, "main", "--", "-cp", classPath, "Shop", "{n}");
    }
}
