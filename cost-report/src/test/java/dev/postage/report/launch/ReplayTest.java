package dev.postage.report.launch;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayTest {
    private static final List<String> HANDLER = List.of("shop.Till#add");

    @TempDir
    private Path folder;

    @Test
    void theLinesOfAFileAreTheSameHoweverItWasSaved() throws Exception {
        Files.writeString(folder.resolve("plain"), "tea\n\ncafé\n");
        Files.writeString(folder.resolve("marked"), "\uFEFFtea\r\n  \r\ncafé");
        Files.writeString(folder.resolve("wide"), "tea\r\n\r\ncafé\r\n", UTF_16);

        for (String file : List.of("plain", "marked", "wide")) {
            assertThat(messages(file)).containsExactly("line 1 of " + file + ": tea", "line 3 of " + file + ": café");
        }
    }

    @Test
    void theFilesOfAFolderComeInTheOrderOfTheirNames() throws Exception {
        Path orders = Files.createDirectory(folder.resolve("orders"));
        Files.writeString(orders.resolve("b.json"), "two\nlines");
        Files.writeString(orders.resolve("a.json"), "one");

        assertThat(messages("orders")).containsExactly("orders/a.json: one", "orders/b.json: two\nlines");
    }

    @Test
    void aCaptureHasOneMessageForEachWholeTransfer() throws Exception {
        String header = "414d515000010000";
        String first = "0000001702000000" + "005314c0070643404040 4041" + "616263";
        String last = "0000001102000000" + "005314c0020143" + "6465";
        byte[] capture = HexFormat.of().parseHex((header + first + last).replace(" ", ""));
        Files.write(folder.resolve("whole"), capture);
        Files.write(folder.resolve("cut"), Arrays.copyOf(capture, capture.length - 1));

        assertThat(messages("whole")).containsExactly("message 1 of whole: abcde");
        assertThatThrownBy(() -> messages("cut")).hasMessageContaining("no whole capture");
    }

    @Test
    void aFileNeedsBetweenOneAndAHundredThousandMessages() throws Exception {
        Files.writeString(folder.resolve("empty"), "\n");
        Files.writeString(folder.resolve("large"), "x\n".repeat(100_001));

        assertThatThrownBy(() -> messages("empty")).hasMessage("cannot replay empty: it has no messages");
        assertThatThrownBy(() -> messages("large")).hasMessageContaining("Replay a part");
        assertThatThrownBy(() -> messages("missing")).hasMessageContaining("no such file");
    }

    @Test
    void theFirstGroupNamesTheKind() throws Exception {
        Files.writeString(folder.resolve("fix"), "8=FIX|35=D|\nheartbeat\n");
        Replay replay = Replay.of("fix", HANDLER, Optional.of("35=(\\w+)"));

        assertThat(replay.kinds(replay.messages(folder))).containsExactly("D", "");
    }

    @Test
    void aReplayNeedsOneMethodAndAPatternWithAGroup() {
        assertThatThrownBy(() -> Replay.of("fix", List.of(), Optional.empty())).hasMessageContaining("one delivery");
        assertThatThrownBy(() -> Replay.of("fix", HANDLER, Optional.of("35=D"))).hasMessageContaining("no group");
        assertThatThrownBy(() -> Replay.of("fix", HANDLER, Optional.of("(35"))).hasMessageContaining("character");
    }

    private List<String> messages(String file) throws LaunchException {
        return Replay.of(file, HANDLER, Optional.empty()).messages(folder).stream()
                .map(message -> message.name() + ": " + message.text(100))
                .toList();
    }
}
