package dev.postage.report.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsTheEncodingOfAByteOrderMark(Charset encoding) throws IOException {
        Path file = Files.write(folder.resolve("a.txt"), "\ufeffGröße\r\n日本\r\n".getBytes(encoding));
        assertThat(TextFile.read(file)).isEqualTo("Größe\n日本\n");
    }

    @Test
    void rejectsUtf16WithoutAMark() throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "one\n", StandardCharsets.UTF_16LE);
        assertThatThrownBy(() -> TextFile.read(file))
                .hasMessage(file + ", line 1: this is not valid UTF-8. Save the file as UTF-8");
    }

    @Test
    void rejectsUtf16ThatEndsInsideACharacter() throws IOException {
        Path file = Files.write(folder.resolve("a.txt"), new byte[] {(byte) 0xff, (byte) 0xfe, '\n', 0, 'b'});
        assertThatThrownBy(() -> TextFile.read(file)).hasMessageContaining("line 2: this is not valid UTF-16LE");
    }

    /** A wrongly guessed character would change a name. */
    @Test
    void rejectsAnUnknownEncodingInsteadOfGuessing() throws IOException {
        Path file = Files.write(folder.resolve("a.txt"), "one\nGröße\n".getBytes(Charset.forName("windows-1252")));
        assertThatThrownBy(() -> TextFile.read(file))
                .isInstanceOf(IOException.class)
                .hasMessage(file + ", line 2: this is not valid UTF-8. Save the file as UTF-8");
    }

    @Test
    void refusesAFileOverTheLimit() throws IOException {
        Path file = folder.resolve("big.json");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(1_000_000);
            assertThat(TextFile.readAtMost(file, 1)).hasSize(1_000_000);
            sparse.setLength(128_000_001);
        }
        assertThatThrownBy(() -> TextFile.read(file))
                .hasMessageStartingWith(file + " is larger than the limit of 128 MB.");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void refusesAnEndlessStream() {
        assertThatThrownBy(() -> TextFile.readAtMost(Path.of("/dev/zero"), 1)).hasMessageContaining("limit of 1 MB");
    }

    @Test
    void theLimitCanBeRaised() throws IOException {
        assertThat(TextFile.limitMb(Map.of("POSTAGE_MAX_FILE_MB", "2000"))).isEqualTo(2000);
        assertThatThrownBy(() -> TextFile.limitMb(Map.of("POSTAGE_MAX_FILE_MB", "1g")))
                .hasMessage("POSTAGE_MAX_FILE_MB is '1g'. Set it to a number from 1 to 2000");
    }

    @Test
    void namesTheFileThatDoesNotFitIntoTheHeap() throws IOException {
        Path file = Files.createFile(folder.resolve("a.txt"));
        assertThatThrownBy(() -> TextFile.parse(file, text -> new long[Integer.MAX_VALUE]))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("Postage itself ran out of memory while reading " + file);
    }
}
