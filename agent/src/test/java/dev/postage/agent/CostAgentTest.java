package dev.postage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CostAgentTest {
    /** Up to 8 the version has a leading 1. */
    @ParameterizedTest
    @CsvSource({"1.5, 5", "1.8, 8", "9, 9", "11, 11", "16, 16"})
    void saysInOneSentenceThatTheJavaVersionIsTooOld(String specification, String major) {
        assertThat(CostAgent.problemWith(specification))
                .isEqualTo("Java 17 or newer is required, but this is Java " + major
                        + ". Run the program on a newer JVM.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"17", "21", "25", "100"})
    void startsFromJava17On(String specification) {
        assertThat(CostAgent.problemWith(specification)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Eclipse OpenJ9 VM", "IBM J9 VM", "Substrate VM", "Espresso 64-Bit VM"})
    void saysInOneSentenceThatItIsMadeForAnotherVirtualMachine(String name) {
        assertThat(CostAgent.problemWithVm(name))
                .isEqualTo(name + " is not supported. Run the program on a HotSpot-based JDK, such as Temurin.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OpenJDK 64-Bit Server VM", "Java HotSpot(TM) 64-Bit Server VM", ""})
    void startsOnHotSpot(String name) {
        assertThat(CostAgent.problemWithVm(name)).isNull();
    }

    @Test
    void startsHere() {
        assertThat(CostAgent.problemWith(System.getProperty("java.specification.version")))
                .isNull();
    }
}
