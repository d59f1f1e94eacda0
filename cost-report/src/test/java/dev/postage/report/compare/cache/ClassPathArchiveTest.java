package dev.postage.report.compare.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassPathArchiveTest {
    private final ClassPathArchive archive = new ClassPathArchive(
            List.of(Path.of("target/classes"), Path.of("target/core.jar"), Path.of("target/absent")));

    @TempDir
    private Path folder;

    private byte[] packed;

    @BeforeEach
    void packTheBase() throws IOException {
        for (String side : List.of("base", "fresh")) {
            write(side + "/src/resources/rules.txt", "old rules");
        }
        build("base", "old", "db=shop\npassword=hunter2");
        packed = archive.pack(folder.resolve("base"), List.of(folder.resolve("base/target")));
    }

    @Test
    void restoresTheCodeAndResourcesOfTheBase() throws IOException {
        build("later", "new", "db=shop\npassword=changed");

        assertThat(archive.unpack(packed, folder.resolve("fresh"), folder.resolve("later")))
                .isTrue();

        Path classes = folder.resolve("fresh/target/classes");
        assertThat(classes.resolve("shop/Till.class")).hasContent("old till");
        assertThat(classes.resolve("rules.txt")).hasContent("old rules");
        assertThat(classes.resolve("filtered.properties")).hasContent("db=shop\npassword=changed");
        assertThat(classes.resolve("git.properties")).hasContent("new commit");
        try (FileSystem jar = FileSystems.newFileSystem(folder.resolve("fresh/target/core.jar"))) {
            assertThat(Files.readString(jar.getPath("core/Drawer.class"))).isEqualTo("old drawer");
        }
        assertThat(folder.resolve("fresh/target/absent")).doesNotExist();
    }

    @Test
    void leavesNothingBehindIfAGeneratedResourceDiffers() throws IOException {
        build("later", "new", "db=other\npassword=hunter2");

        assertThat(archive.unpack(packed, folder.resolve("fresh"), folder.resolve("later")))
                .isFalse();

        assertThat(folder.resolve("fresh/target")).isEmptyDirectory();
    }

    @Test
    void storesNoResource() throws IOException {
        StringBuilder content = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(packed))) {
            while (zip.getNextEntry() != null) {
                content.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }

        assertThat(content).contains("old till").doesNotContain("hunter2", "db=shop", "old rules");
    }

    private void build(String side, String age, String filtered) throws IOException {
        write(side + "/target/classes/shop/Till.class", age + " till");
        write(side + "/target/classes/rules.txt", age + " rules");
        write(side + "/target/classes/git.properties", age + " commit");
        write(side + "/target/classes/filtered.properties", filtered);
        try (FileSystem jar =
                FileSystems.newFileSystem(folder.resolve(side + "/target/core.jar"), Map.of("create", "true"))) {
            Files.writeString(Files.createDirectory(jar.getPath("core")).resolve("Drawer.class"), age + " drawer");
        }
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }
}
