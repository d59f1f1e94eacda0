package dev.postage.report.code.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Libraries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LibraryListTest {
    @TempDir
    private Path root;

    @Test
    void takesAVersionFromTheFileNameThePomOrTheManifest() throws IOException {
        Layout layout = new Layout(root);
        layout.jar("com.acme.Main").at("lib/shop-1.0.jar");
        layout.jar("org.a.A", "org.a.deep.B").at("lib/kafka_2.13-3.5.0-jre.jar");
        layout.jar("org.b.B").artifact("org.b", "b", "2.0").at("lib/my codec.jar");
        layout.jar("org.c.C").manifest("Implementation-Version: 3").at("lib/c.jar");
        layout.jar("org.d.D").at("lib/d.jar");
        layout.jar().at("lib/surefirebooter-20270105.jar");

        assertThat(entries("-cp", "lib/*", "com.acme.Main"))
                .containsEntry(Libraries.VERSIONS, "c=3 d=unversioned kafka_2.13=3.5.0-jre my_codec=2.0")
                .containsEntry(Libraries.PACKAGES, "org.a=kafka_2.13 org.b=my_codec org.c=c org.d=d");
    }

    @Test
    void listsTheJarsInsideASpringBootJar() throws IOException {
        Layout layout = new Layout(root);
        layout.jar("org.springframework.boot.loader.JarLauncher")
                .manifest("Start-Class: com.acme.Main")
                .classes("BOOT-INF/classes/", "com.acme.Main")
                .nested("BOOT-INF/lib/schema-1.4.2.jar", layout.jar("org.sample.Schema"))
                .at("shop-1.0.jar");

        assertThat(entries("-jar", "shop-1.0.jar")).containsEntry(Libraries.VERSIONS, "schema=1.4.2");
    }

    @Test
    void listsTheArtifactsInsideAShadedJar() throws IOException {
        new Layout(root)
                .jar("com.acme.Main", "org.sample.Schema", "io.other.Codec")
                .manifest("Main-Class: com.acme.Main")
                .artifact("com.acme", "shop", "1.0")
                .artifact("org.sample", "schema", "1.4.2")
                .artifact("io.other", "codec", "2")
                .at("shop-1.0.jar");

        assertThat(entries("-jar", "shop-1.0.jar"))
                .containsEntry(Libraries.VERSIONS, "codec=2 schema=1.4.2")
                .containsEntry(Libraries.PACKAGES, "io.other=codec org.sample=schema");
    }

    private Map<String, String> entries(String... arguments) {
        return new OwnPackages()
                .fingerprint(ClassPath.of(List.of(arguments), root), Optional.empty(), List.of())
                .entries();
    }
}
