package dev.postage.report.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.MethodKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MethodNamesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "()V | a.B.c()",
                "(I[JLjava/lang/String;[[Lx/List;)V | a.B.c(int, long[], String, List[][])",
                "(LFoo;)LFoo; | a.B.c(Foo)",
                "broken | a.B.cbroken",
                "(Lx | a.B.c(Lx",
                "([[)V | a.B.c([[)",
                "(Q)V | a.B.c(Q)"
            })
    void methodsAreShownAsPeopleReadThem(String descriptor, String shown) {
        assertThat(MethodNames.of(new MethodKey("a.B", "c", descriptor))).isEqualTo(shown);
    }
}
