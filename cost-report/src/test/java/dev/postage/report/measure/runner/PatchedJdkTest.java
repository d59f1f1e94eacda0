package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PatchedJdkTest {
    @ParameterizedTest
    @CsvSource({
        "-Dagent=on, true",
        "-Xmx256m, true",
        "-Xmx32m, false",
        "-javaagent:other.jar, false",
        "-agentlib:jdwp, false",
        "-Xverify:all, false",
        "@options, false"
    })
    void addsTheStartupClassesWhereTheyFitAndKeepsThemOutOfTheFingerprint(
            String option, boolean added, @TempDir Path folder) throws IOException {
        Path jar = Files.createFile(folder.resolve("startup-work.jar"));
        PatchedJdk jdk = new PatchedJdk(folder.resolve("base"), Clock.WORK);
        String patch = jdk.options(new Program(List.of(option, "Shop"), folder)).get(0);
        assertThat(patch.contains(jar.toString())).isEqualTo(added);
        assertThat(jdk.withoutPaths(patch)).isEqualTo("--patch-module=java.base=pinned");
    }
}
