package dev.postage.report.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LineBreaksTest {
    @Test
    void neverBreaksAPathOrAUrl() {
        assertThat(LineBreaks.wrap("see https://example.com/a/long/path for more", 20))
                .containsExactly("see", "    https://example.com/a/long/path", "    for more");
    }

    @Test
    void breaksAnyOtherWordThatIsTooLong() {
        assertThat(LineBreaks.wrap("in " + "a".repeat(25), 20))
                .containsExactly("in " + "a".repeat(16), "    " + "a".repeat(9));
    }

    @Test
    void keepsACommandOnOneLine() {
        assertThat(LineBreaks.wrap("To list them, run 'postage read --all'. Done", 30))
                .containsExactly("To list them, run", "    'postage read --all'. Done");
        assertThat(LineBreaks.wrap("Try this: postage upgrade a b c -- Main", 20))
                .containsExactly("Try this:", "    postage upgrade a b c -- Main");
    }

    @Test
    void leavesTheIndentedLinesOfAMessage() {
        String command = "  run" + " this".repeat(40);

        assertThat(LineBreaks.of("word ".repeat(25) + "end:\n" + command))
                .containsExactly("word ".repeat(24).strip(), "    word end:", command);
    }
}
