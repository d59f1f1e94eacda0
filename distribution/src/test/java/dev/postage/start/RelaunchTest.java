package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RelaunchTest {
    @Test
    void keepsTheOptionsOfVariablesOffTheCommandLine() {
        Map<String, String> environment =
                Map.of("JAVA_TOOL_OPTIONS", "-Dpassword=\"open sesame\"\n-Xmx2g", "_JAVA_OPTIONS", "-javaagent:a.jar");
        List<String> options =
                List.of("-Dpassword=open sesame", "-Xmx2g", "-Xmx2", "-Dname=two words", "-javaagent:a.jar");

        assertThat(Relaunch.ownOptions(options, environment)).containsExactly("-Xmx2", "-Dname=two words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Größe#zähle", "*.jar?", "say \"a + b\" 100%", "C:\\temp\\", "line\nbreak", ""})
    void anArgumentTravelsInCharactersThatNoSystemChanges(String argument) throws Exception {
        String encoded = Relaunch.encoded(argument);

        assertThat(encoded).matches("[\\w%+.-]*");
        assertThat(URLDecoder.decode(encoded, StandardCharsets.UTF_8)).isEqualTo(argument);
    }
}
