package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.process.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlagConflictHintTest {
    private static final String NOT_STARTED = "Error occurred during initialization of VM";

    private static String hint(String options, String... lines) {
        String words = "java -Xshare:off -XX:+UseSerialGC -javaagent:postage.jar " + options + " app.Main -Xown";
        Command command = new Command(List.of(words.split(" ")), new TreeMap<>(), Path.of(""));
        return FlagConflictHint.of(command, List.of(lines)).orElse("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -XX:AOTMode=on -XX:AOTCache=a.aot | Unable to use AOT cache.             | Remove -XX:AOTMode=on from
            -Xss1m -Xshare:on                 | Unable to use shared archive.        | Remove -Xshare:on from
            -Xss1m -XX:+AggressiveHeap        | Multiple garbage collectors selected | . -XX:+AggressiveHeap selects
            -Xss1m -XX:+UseJVMCICompiler      | UseJVMCICompiler needs more threads  | program's -XX:+UseJVMCICompiler.
            -Xss1m -XX:OnError=secret -Da=b   | Something else                       | -Xss1m, -XX:OnError=***.
            """)
    void namesTheFlagsToRemove(String options, String reason, String expected) {
        assertThat(hint(options, NOT_STARTED, reason)).contains(expected);
    }

    @Test
    void blamesNoFlagForAnotherFailure() {
        assertThat(hint("-Xshare:on", "no shop")).isEmpty();
        assertThat(hint("-Da=b", NOT_STARTED)).isEmpty();
        assertThat(hint("-Xss1m", NOT_STARTED, "agent library failed Agent_OnLoad: instrument"))
                .isEmpty();
        assertThat(hint("-Xss1m", NOT_STARTED, "Could not reserve enough space for object heap"))
                .isEmpty();
    }
}
