package dev.postage.start.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleCheckTest {
    private static final String POM = "<project><packaging>pom</packaging><name>a</name><description>b</description>"
            + "<url>c</url><licenses>d</licenses><developers>e</developers><scm>f</scm></project>";

    @TempDir
    private Path folder;

    private final Map<String, String> files = new LinkedHashMap<>(Map.of(
            "a.pom", POM,
            "a.pom.asc", "",
            "a.pom.md5", "64fc6b2543ccb9ba4054e9f8a5326c98",
            "a.pom.sha1", "6d4bd6974ba80f19b03c71e821f025a40ede976c"));

    private Path bundle() throws IOException {
        Path file = folder.resolve("bundle.zip");
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
            for (Map.Entry<String, String> entry : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    @Test
    void findsNothingWrongWithACompleteBundle() throws Exception {
        assertThat(BundleCheck.faults(bundle())).isEmpty();
    }

    @Test
    void refusesMoreBytesThanTheMonthlyQuota() throws Exception {
        String megabyte = "x".repeat(1_000_000);
        for (int i = 0; i < 80; i++) {
            files.put("part" + i, megabyte);
        }
        assertThat(BundleCheck.faults(bundle())).singleElement().asString().contains("has 81 MB", "allows 80 MB");
    }

    @Test
    void refusesMoreFilesThanTheMonthlyQuota() throws Exception {
        while (files.size() < 1000) {
            files.put("part" + files.size(), "");
        }
        files.put("folder/", "");
        assertThat(BundleCheck.faults(bundle())).isEmpty();
        files.put("folder/file", "");
        assertThat(BundleCheck.faults(bundle())).singleElement().asString().contains("1001 files");
    }

    @Test
    void refusesAPomWithoutAnAddress() throws Exception {
        files.put("b.pom", POM.replace("<url>c</url>", "<url/>").replace("<scm>f</scm>", ""));
        assertThat(BundleCheck.faults(bundle())).contains("b.pom has no <url>", "b.pom has no <scm>");
    }

    @Test
    void refusesWhatIsMissingAndWrongSums() throws Exception {
        files.put("a.jar", "");
        files.put("a.jar.md5", "0");
        assertThat(BundleCheck.faults(bundle()))
                .containsExactlyInAnyOrder(
                        "a.jar.asc is missing", "a.jar.md5 is not the sum of a.jar", "a.jar.sha1 is missing");
    }

    @Test
    void refusesAJarWithoutSourcesAndJavadoc() throws Exception {
        files.put("b.pom", POM.replace("<packaging>pom</packaging>", ""));
        assertThat(BundleCheck.faults(bundle()))
                .contains("b.jar is missing", "b-sources.jar is missing", "b-javadoc.jar is missing");
    }
}
