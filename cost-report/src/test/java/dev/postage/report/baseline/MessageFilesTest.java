package dev.postage.report.baseline;

import static dev.postage.report.sample.SampleMessages.baseline;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.runs.MessageCounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MessageFilesTest {
    @TempDir
    private Path folder;

    @Test
    void theMessagesAreKeptInASmallFileBesideTheBaseline() throws Exception {
        BaselineFile saved = baseline(message -> message % 7);
        Baselines baselines = new Baselines(folder);
        baselines.write(saved);

        assertThat(messagesOf(baselines.read("main"))).isPresent().isEqualTo(messagesOf(saved));
        assertThat(Files.size(file())).isLessThan(500);
    }

    @Test
    void theMessagesOfAnotherCostAreNotUsed() throws Exception {
        Baselines baselines = new Baselines(folder);
        baselines.write(baseline(_ -> 0));
        String earlier = Files.readString(file());
        baselines.write(baseline(_ -> 5_000));
        Files.writeString(file(), earlier);

        assertThat(messagesOf(baselines.read("main"))).isEmpty();
    }

    @Test
    void aFileThatIsCutOffIsRefused() throws Exception {
        Baselines baselines = new Baselines(folder);
        baselines.write(baseline(message -> message));
        String text = Files.readString(file());
        Files.writeString(file(), text.substring(0, text.length() - 9));

        assertThatThrownBy(() -> baselines.read("main")).hasMessageContainingAll("shop.messages", "damaged");
    }

    private Path file() {
        return folder.resolve("main.d/shop.messages");
    }

    private static Optional<MessageCounts> messagesOf(BaselineFile baseline) {
        return baseline.scenarios().get("shop").breakdown().messages();
    }
}
