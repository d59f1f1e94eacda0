package dev.postage.agent.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InlinedLinesTest {
    private static final String SOURCE_MAP = """
            SMAP
            Reading.kt
            Kotlin
            *S Kotlin
            *F
            + 1 Reading.kt
            com/acme/ReadingKt
            + 2 _Collections.kt
            kotlin/collections/CollectionsKt___CollectionsKt
            *L
            1#1,30:1
            1557#2:31
            1628#2,3:32
            *S KotlinDebug
            *F
            + 1 Reading.kt
            com/acme/ReadingKt
            *L
            12#1:31
            14#1:32,3
            *E
            """;

    @Test
    void mapsInlinedLinesToTheirCall() {
        InlinedLines lines = new InlinedLines("com/acme/ReadingKt", "Reading.kt", SOURCE_MAP);

        assertThat(IntStream.rangeClosed(30, 35).map(lines::sourceLine)).containsExactly(30, 12, 14, 14, 14, 35);
    }

    @Test
    void aCrossinlineLambdaIsInTheFileOfItsAuthor() {
        InlinedLines lines = new InlinedLines("com/acme/orders/MainKt$special$$inlined$rule$1", "Checks.kt", """
            SMAP
            Checks.kt
            Kotlin
            *S Kotlin
            *F
            + 1 Checks.kt
            com/acme/rules/ChecksKt$rule$1
            + 2 Main.kt
            com/acme/orders/MainKt
            *L
            1#1,15:1
            7#2,2:16
            *E
            """);

        assertThat(IntStream.of(9, 16, 17).mapToObj(line -> lines.sourceFile(line) + ":" + lines.sourceLine(line)))
                .containsExactly("com/acme/rules/Checks.kt:9", "Main.kt:7", "Main.kt:8");
        assertThat(lines.ownFile()).isEqualTo("Main.kt");
    }

    @Test
    void ignoresWhatItDoesNotUnderstand() {
        assertThat(new InlinedLines("A", "A.kt", "*S KotlinDebug\n*L\nx:y,\n:").sourceLine(7))
                .isEqualTo(7);
        assertThat(new InlinedLines("A", "A.kt", "SMAP\nindex.jsp\n*L\n1:7\n").sourceLine(7))
                .isEqualTo(7);
    }
}
