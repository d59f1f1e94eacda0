package dev.postage.report.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UserLocaleTest {
    private static final Map<String, String> STARTED = Map.of("LC_ALL", "C.UTF-8", "HOME", "/home/a");

    @Test
    void givesBackWhatTheStartScriptHasReplaced() {
        assertThat(UserLocale.restored(STARTED, "LC_ALL=C")).isEqualTo(Map.of("LC_ALL", "C", "HOME", "/home/a"));
        assertThat(UserLocale.restored(STARTED, "LC_ALL=")).isEqualTo(Map.of("LC_ALL", "", "HOME", "/home/a"));
        assertThat(UserLocale.restored(STARTED, "LC_ALL")).isEqualTo(Map.of("HOME", "/home/a"));
        assertThat(UserLocale.restored(STARTED, "")).isEqualTo(STARTED);
    }

    @Test
    void saysWhichNameHasLostLetters() {
        String[] words = {"amqp", "gr\uFFFD\uFFFDe"};
        assertThat(UserLocale.loss(words, "/home/a", "ANSI_X3.4-1968"))
                .hasValueSatisfying(sentence -> assertThat(sentence).startsWith("the argument 'gr"));
    }

    @Test
    void takesTheReplacementCharacterWhereItCanBeMeant() {
        assertThat(UserLocale.loss(new String[] {"\uFFFD"}, "/home/\uFFFD", "UTF-8"))
                .isEmpty();
        assertThat(UserLocale.loss(new String[] {"what?"}, "/home/a", "ANSI_X3.4-1968"))
                .isEmpty();
    }

    @Test
    void namesTheFolderInWhichNoProgramCanBeStarted() {
        assertThat(lossInDamagedFolder("count", "--", "Import", "{n}", "--help"))
                .hasValueSatisfying(sentence ->
                        assertThat(sentence).startsWith("the name of the folder '/home/gr\uFFFD\uFFFDe' has"));
        assertThat(lossInDamagedFolder("count", "--help")).isEmpty();
        assertThat(lossInDamagedFolder("amqp", "inspect", "/home/a.bin")).isEmpty();
        assertThat(lossInDamagedFolder()).isEmpty();
    }

    private static Optional<String> lossInDamagedFolder(String... words) {
        return UserLocale.loss(words, "/home/gr\uFFFD\uFFFDe", "ANSI_X3.4-1968");
    }

    @Test
    void saysWhyThereIsNoSuchFile() {
        InvalidPathException letters = new InvalidPathException("größe", "unmappable characters");
        assertThat(UserLocale.explained(letters, "ANSI_X3.4-1968"))
                .isEqualTo("the name of the file 'größe' has letters that the encoding of this locale, ANSI_X3.4-1968,"
                        + " lacks, expected UTF-8: set LC_ALL=C.UTF-8");
        assertThat(UserLocale.explained(new InvalidPathException("a\0", "Nul character"), "ANSI_X3.4-1968"))
                .isEqualTo("'a\0' found, expected the name of a file: Nul character");
    }
}
