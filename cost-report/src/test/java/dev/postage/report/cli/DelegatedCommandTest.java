package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the codecs read text as Windows saves it, which the codec cannot do alone. */
final class DelegatedCommandTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void amqpFollowsAByteOrderMark(Charset encoding) throws IOException {
        String messages = saved("messages", "005377a10161\r\n", encoding);

        assertThat(run("amqp", "inspect", "--hex-lines", messages)).contains("amqp-value", "string a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void gmqFollowsAByteOrderMark(Charset encoding) throws IOException {
        String schema = saved("schema", "STRUCT t {\r\n CHARACTER-STRING s;\r\n};\r\n", encoding);
        String values = saved("values", "{\"s\":\"é\"}\r\n", encoding);

        assertThat(run("gmq", "encode", "--idl", schema, "--type", "t", "--json-lines", values))
                .isEqualToIgnoringNewLines("e302c3a9");
    }

    private String saved(String name, String text, Charset encoding) throws IOException {
        return Files.writeString(folder.resolve(name), "\ufeff" + text, encoding)
                .toString();
    }

    private String run(String... words) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(words)).as(console::err).isZero();
        return console.out();
    }
}
