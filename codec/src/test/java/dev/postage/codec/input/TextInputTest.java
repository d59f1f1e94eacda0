package dev.postage.codec.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.codec.bytes.CodecException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text as it is saved on other machines than ours. */
class TextInputTest {
    private static TextInput open(byte[] bytes) {
        return TextInput.utf8(new ByteArrayInputStream(bytes));
    }

    @Test
    void readsEveryCharacterThatIsText() throws Exception {
        byte[] bytes = "größe 😀\n\ufffd".getBytes(StandardCharsets.UTF_8);
        assertThat(open(bytes).text()).isEqualTo("größe 😀\n\ufffd");
        assertThat(lines(open(bytes))).containsExactly("größe 😀", "\ufffd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\n\nb", "a\n\nb\n", "a\r\n\r\nb\r\n", "a\r\n\r\nb", "a\r\rb\r"})
    void endsLinesAsAnySystemDoes(String text) throws Exception {
        assertThat(lines(open(text.getBytes(StandardCharsets.UTF_8)))).containsExactly("a", "", "b");
    }

    @Test
    void givesTheWholeTextWithOneKindOfLineEnd() throws Exception {
        assertThat(open("a\r\nb\rc\n\r\n".getBytes(StandardCharsets.UTF_8)).text())
                .isEqualTo("a\nb\nc\n\n");
        assertThat(open(new byte[0]).text()).isEmpty();
        assertThat(open(new byte[] {'a'}).line()).contains("a");
    }

    @Test
    void refusesALineThatIsNotUtf8AndReadsTheNext() throws Exception {
        TextInput text = open("gr\u00fcn\ngreen".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(text::line)
                .hasMessage("at offset 2: expected UTF-8 text but found another encoding or binary data");
        assertThat(text.line()).contains("green");
        assertThat(text.line()).isEmpty();
        assertThatThrownBy(() -> open(new byte[] {'a', '\n', (byte) 0xe4}).text())
                .hasMessage("line 2: this is not valid UTF-8. Save the file as UTF-8");
    }

    private static List<String> lines(TextInput text) throws IOException, CodecException {
        List<String> lines = new ArrayList<>();
        for (Optional<String> line = text.line(); line.isPresent(); line = text.line()) {
            lines.add(line.get());
        }
        return lines;
    }
}
