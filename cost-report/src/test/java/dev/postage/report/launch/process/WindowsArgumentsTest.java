package dev.postage.report.launch.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WindowsArgumentsTest {
    @Test
    void leavesToTheJdkWhatItQuotesCorrectly() {
        List<String> words = List.of("C:\\Program Files\\java.exe", "", "a b", "C:\\a b\\", "a&b");
        assertThat(WindowsArguments.quoted(words)).isEqualTo(words);
    }

    @Test
    void protectsQuotesAndWildcards() {
        assertThat(WindowsArguments.quoted(List.of("java.exe", "\"a b\"", "a\\\"b", "lib\\*", "?\\")))
                .containsExactly("java.exe", "\"\\\"a b\\\"\"", "\"a\\\\\\\"b\"", "\"lib\\*\"", "\"?\\\\\"");
    }

    @Test
    void keepsTheShellsOperatorsInQuotesForABatchFile() {
        assertThat(WindowsArguments.quoted(List.of("mvn.CMD", "a<=1", "x=\"a&b\"")))
                .containsExactly("mvn.CMD", "\"a<=1\"", "\"x=\"\"a&b\"\"\"");
    }

    @Test
    void passesAShellCommandAsItWasWritten() {
        assertThat(WindowsArguments.quoted(WindowsArguments.inShell("\"a b\" \"c\"")))
                .containsExactly("cmd", "/d", "/s", "/c", "\"\"a b\" \"c\"\"");
    }
}
