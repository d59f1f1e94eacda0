package dev.postage.report.runner.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ThreadFilter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnPackagesTest {
    @TempDir
    private Path folder;

    private String packages(List<String> points, String... words) {
        Program program = new Program(List.of(words), folder);
        return OwnPackages.of(new ScenarioPlan("any", program, points, List.of(), ThreadFilter.standard()));
    }

    @Test
    void beginsWhereTheProgramDoesAndWhereItHandlesMessages() {
        assertThat(packages(List.of(), "-cp", "a.jar", "com.acme.shop.Main", "{n}"))
                .isEqualTo("com.acme");
        assertThat(packages(List.of("org.shop.A#b", "@org.springframework.Any"), "-cp", "a.jar", "com.acme.Main"))
                .isEqualTo("com.acme org.shop");
        assertThat(packages(List.of(), "-cp", "a.jar", "org.apache.kafka.tools.Main"))
                .isEqualTo("org.apache.kafka");
        assertThat(packages(List.of(), "-cp", "a.jar", "shop.Main")).isEqualTo("shop");
        assertThat(packages(List.of(), "-cp", "a.jar", "Main")).isEmpty();
    }

    @Test
    void findsTheClassThatAJarStarts() throws Exception {
        write("shaded.jar", "Main-Class", "com.acme.Main");
        write("boot.jar", "Start-Class", "com.shop.Main");
        assertThat(packages(List.of(), "-jar", "shaded.jar", "{n}")).isEqualTo("com.acme");
        assertThat(packages(List.of(), "-jar", "boot.jar", "{n}")).isEqualTo("com.shop");
        assertThat(packages(List.of(), "-jar", "missing.jar", "{n}")).isEmpty();
    }

    private void write(String name, String attribute, String value) throws Exception {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue(attribute, value);
        try (var out = Files.newOutputStream(folder.resolve(name))) {
            new JarOutputStream(out, manifest).close();
        }
    }
}
