package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PostageJdkTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"1.8, false", "11, false", "17, false", "24, false", "25, true", "27, true"})
    void needsJava25(String version, boolean enough) {
        assertThat(PostageJdk.isRecentEnough(version)).isEqualTo(enough);
    }

    @Test
    void prefersTheVariableToThePath() throws IOException {
        Path named = jdk("27");
        assertThat(PostageJdk.find(named.toString(), path(jdk("25.0.3").resolve("bin"))))
                .isEqualTo(named.toFile());
    }

    @Test
    void skipsOlderJdksOnThePathAndFollowsLinks() throws IOException {
        Path recent = jdk("25.0.3");
        Path links = Files.createDirectory(folder.resolve("links"));
        Files.createSymbolicLink(links.resolve("java"), recent.resolve("bin/java"));
        String path = path(
                jdk("1.8.0_392").resolve("bin"),
                folder.resolve("missing"),
                jdk("21.0.7").resolve("bin"),
                links);

        assertThat(PostageJdk.find("", path)).isEqualTo(recent.toRealPath().toFile());
    }

    @Test
    void refusesAWrongVariableEvenIfThePathWouldDo() throws IOException {
        Path old = jdk("21.0.7");
        String path = path(jdk("25").resolve("bin"));
        assertThatThrownBy(() -> PostageJdk.find(old.toString(), path))
                .hasMessage("POSTAGE_JAVA_HOME is " + old + ", but it must be the folder of a JDK 25 or newer");
    }

    @Test
    void saysWhatToInstall() throws IOException {
        String path = path(jdk("17.0.15").resolve("bin"));
        assertThatThrownBy(() -> PostageJdk.find("", path))
                .hasMessage(
                        "Postage itself runs on Java 25, so install a JDK 25 beside yours and set POSTAGE_JAVA_HOME to its folder");
    }

    private Path jdk(String version) throws IOException {
        Path home = folder.resolve("jdk " + version);
        Path java =
                Files.createFile(Files.createDirectories(home.resolve("bin")).resolve("java"));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"Acme\"\nJAVA_VERSION=\"" + version + "\"\n");
        return home;
    }

    private static String path(Path... folders) {
        return Stream.of(folders).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
