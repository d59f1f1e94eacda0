package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JacocoBaselineTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing | jacocoagent.jar (before)                   | ''               | true
            nothing | jacocoagent.jar (before), apm.jar (before) | apm.jar (before) | true
            nothing | jacocoagent.jar (before), apm.jar (before) | ''               | false
            salt    | jacocoagent.jar (before)                   | ''               | false
            """)
    void aTestJvmStaysComparableWithABaselineThatNamesJacoco(String pinned, String before, String now, boolean same) {
        assertThat(of(pinned, before).differencesTo(of(pinned, now)).isEmpty()).isEqualTo(same);
    }

    private static Fingerprint of(String pinned, String agents) {
        return new Fingerprint(new TreeMap<>(Map.of("pinned", pinned, Fingerprint.OTHER_AGENTS, agents)));
    }
}
