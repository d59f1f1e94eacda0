package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.instrument.ClassFilter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CoverageTest {
    private static final ClassFilter AGENT = new ClassFilter(List.of(Pattern.compile("a\\.B")));

    /** The agent's reasons are sentences, and have to be known word by word. */
    @Test
    void distinguishesAgentClassesFromProgramClasses() {
        assertThat(excluded("dev/postage/agent/CostAgent", "java/lang/PostageThread", "sun/instrument/Any"))
                .isZero();
        assertThat(excluded("a/B", "java/lang/VirtualThread")).isEqualTo(2);
    }

    private static long excluded(String... classes) {
        List<Coverage.Uncounted> excluded = Stream.of(classes)
                .map(name -> new Coverage.Uncounted(name, AGENT.excluded(name).orElseThrow()))
                .toList();
        return new Coverage(0, 0, 0, 0, excluded, List.of()).excludedOfProgram();
    }
}
