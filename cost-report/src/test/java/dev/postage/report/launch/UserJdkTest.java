package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserJdkTest {
    @TempDir
    private Path home;

    @Test
    void programsAndOldTestsRunOnIt() throws Exception {
        UserJdk jdk = jdk("17.0.15");

        assertThat(jdk.measurable()).isEqualTo(new JavaHome(home, 17));
        assertThat(jdk.forOldTests()).isEqualTo(new JavaHome(home, 17));
    }

    @Test
    void ifItIsTooOldOnlyOldTestsMoveToPostagesOwn() throws IOException {
        UserJdk jdk = jdk("11.0.2");

        assertThatThrownBy(jdk::measurable)
                .hasMessage("the JDK that Postage was started with is " + home
                        + ", which is Java 11. Start it with a JDK 17 or newer");
        assertThat(jdk.forOldTests().home()).isEqualTo(Path.of(System.getProperty("java.home")));
    }

    @Test
    void anUpdateInTheSameFolderChangesItsIdentity() throws IOException {
        String before = jdk("17.0.15").identity();

        assertThat(jdk("17.0.15").identity()).isEqualTo(before);
        assertThat(jdk("17.0.16").identity()).isNotEqualTo(before);
    }

    private UserJdk jdk(String version) throws IOException {
        Path java =
                Files.writeString(Files.createDirectories(home.resolve("bin")).resolve("java"), "");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return new UserJdk(home);
    }
}
