package dev.postage.report.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.result.ChangedMethod.Totals;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which rows of the table of changed methods can be marked, and how they are named. */
final class ChangedMethodTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            it is cheaper,           2100,  70,  1, false
            it moved a little,       10100, 70,  1, false
            it runs more,            10101, 70,  1, true
            a rare object,           9400,  80,  1, false
            an object in each call,  9400,  170, 1, true
            one more statement,      9400,  70,  2, true
            """)
    void hasGrownOnlyIfItsRowShowsThat(String story, long instructions, long objects, long statements, boolean grown) {
        ChangedMethod.Compared cost = new ChangedMethod.Compared(
                "tests",
                Optional.of(new Totals(100, 10_000, 70, 1, 0, 0)),
                new Totals(100, instructions, objects, statements, 0, 0),
                false,
                Optional.empty(),
                false,
                false);

        assertThat(cost.hasGrown()).as(story).isEqualTo(grown);
    }

    @Test
    void theLambdasOfAStaticInitialiserAreNotCalledByItsName() {
        ChangedCode code = new ChangedCode(
                CodeChange.Kind.CHANGED,
                "shop.Codes",
                Optional.of("<clinit>"),
                Optional.of("()V"),
                Optional.of("Codes.java"),
                Optional.of(4));
        ChangedMethod method = new ChangedMethod(
                code,
                List.of(),
                new ChangedMethod.Doubling(Optional.empty(), false, Optional.empty()),
                List.of(),
                List.of(),
                Optional.empty());

        assertThat(new ChangedMethodWords(method).name()).isEqualTo("Codes.lambda$static(Codes.java:4)");
    }
}
