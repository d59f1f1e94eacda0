package dev.postage.report.cost.waste;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is advised for a call that builds an expensive object for each message. */
final class ReusableTest {
    @ParameterizedTest
    @CsvSource({
        "java.text.SimpleDateFormat#<init>, true",
        "java.text.NumberFormat#getCurrencyInstance, true",
        "javax.xml.parsers.DocumentBuilderFactory#newInstance, true",
        "org.yaml.snakeyaml.Yaml#<init>, true",
        "java.time.format.DateTimeFormatter#ofPattern, false",
        "com.fasterxml.jackson.databind.ObjectMapper#<init>, false",
        "java.net.http.HttpClient$Builder#build, false"
    })
    void advisesOneForEachThreadOnlyIfTheObjectIsNotThreadSafe(String callee, boolean perThread) {
        assertThat(advice(callee).contains("for each thread")).isEqualTo(perThread);
    }

    @Test
    void statesAConditionForEveryKindThatHasSettings() {
        assertThat(Reusable.ALL)
                .filteredOn(kind -> !kind.problem().contains("JSON provider"))
                .allSatisfy(kind -> assertThat(kind.remedyFor(List.of())).contains("If "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.lang.String#replace",
                "java.text.SimpleDateFormat#format",
                "com.fasterxml.jackson.databind.ObjectMapper#readValue",
                "com.acme.OrderMapper#<init>"
            })
    void givesNoAdviceForACallThatBuildsNothingExpensive(String callee) {
        assertThat(Reusable.builtIn(callee)).isEmpty();
    }

    private static String advice(String callee) {
        return Reusable.builtIn(callee).orElseThrow().remedy();
    }
}
