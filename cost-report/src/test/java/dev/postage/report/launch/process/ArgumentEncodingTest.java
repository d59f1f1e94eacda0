package dev.postage.report.launch.process;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ArgumentEncodingTest {
    private static Command command(String word, String value) {
        return new Command(List.of("java", word), new TreeMap<>(Map.of("NAME", value)), Path.of(""));
    }

    @Test
    void rejectsCharactersThatTheLocaleCannotEncode() {
        assertThatThrownBy(() -> ArgumentEncoding.requireEncodable(command("Zürich", "a"), StandardCharsets.US_ASCII))
                .isInstanceOf(ProcessException.class)
                .hasMessage(
                        "'Zürich' cannot be passed to a program, because this locale's encoding is US-ASCII, not UTF-8."
                                + " Set LC_ALL=C.UTF-8");
        assertThatThrownBy(() -> ArgumentEncoding.requireEncodable(command("a", "日本"), StandardCharsets.ISO_8859_1))
                .hasMessageStartingWith("'NAME=日本' cannot be passed to a program");
    }

    @Test
    void acceptsCharactersThatTheLocaleCanEncode() {
        assertThatCode(() -> ArgumentEncoding.requireEncodable(command("Zürich", "ß"), StandardCharsets.ISO_8859_1))
                .doesNotThrowAnyException();
        assertThatCode(() -> ArgumentEncoding.requireEncodable(command("日本", "\uFFFD"), StandardCharsets.UTF_8))
                .doesNotThrowAnyException();
    }
}
