package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a file of messages to a gate, and through the life of its baseline. */
@Tag("ci")
final class ReplayIT {
    private static final String SOURCE = """
            package shop;

            public final class Till {
                static Object last;

                void handle(String message) {
                    for (int i = 0; i < 1000; i++) {
                        last = message;
                    }
                    if (message.startsWith("refund")) refund();
                    if (message.startsWith("void")) cancel();
                    if (message.startsWith("secret")) throw new IllegalArgumentException(message);
                }

                void refund() {
                    for (int i = 0; i < REFUND; i++) last = this;
                }

                void cancel() {
                    for (int i = 0; i < CANCEL; i++) last = this;
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void aRareMessageFailsUntilItsCostIsAccepted() throws IOException {
        Files.writeString(folder.resolve("day.txt"), "order 1\n".repeat(248) + "refund 2\nvoid 3\n");
        build(1, 1);
        run("init --replay day.txt --delivery shop.Till#handle --kind ^(\\w+) -- -cp classes")
                .ends(0);

        build(2001, 1);
        assertThat(run("check").ends(3).out())
                .contains("line 249 of day.txt", "Till.refund(Till.java:16): +14,000 instructions", "--accept");
        assertThat(run("check --accept").ends(0).err())
                .contains("Postage-Accept: shop.Till#refund up to 56 more instructions");

        build(2001, 2001);
        assertThat(run("check").ends(3).out())
                .contains("line 250 of day.txt", "Till.cancel(Till.java:20)")
                .doesNotContain("Till.refund");

        run("check --save-baseline main").ends(0);
        assertThat(folder.resolve("baselines/main.d").toFile().list()).containsExactly("till.messages");
    }

    @Test
    void aHandlerThatThrowsIsReportedWithTheLineButNotItsContent() throws IOException {
        Files.writeString(folder.resolve("day.txt"), "order 1\nsecret hunter2\n");
        build(1, 1);

        CommandLineRun count = run("count --replay day.txt --delivery shop.Till#handle -- -cp classes")
                .ends(1);

        assertThat(count.out() + count.err())
                .contains("IllegalArgumentException at line 2 of day.txt")
                .doesNotContain("hunter2");
    }

    private void build(int refund, int cancel) throws IOException {
        String source = SOURCE.replace("REFUND", Integer.toString(refund)).replace("CANCEL", Integer.toString(cancel));
        Sources.compile(folder.resolve("classes"), ".", Map.of("Till", source));
    }

    private CommandLineRun run(String words) throws IOException {
        return CommandLineRun.of(folder, words.split(" "));
    }
}
