package dev.postage.report.compare.sides;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the report of a stopped comparison names as missing. */
final class FindingsTest {
    private static final Upgrade NO_DIFFERENCES = Upgrade.of(List.of(), List.of());

    private final Findings findings = new Findings(new Unheard(), List.of("tests", "benchmarks"));

    private static final class Unheard implements Findings.Verdicts {
        @Override
        public void checked(String part, ReportDocument soFar) {}

        @Override
        public void counted(ReportDocument cases) {}
    }

    @Test
    void namesThePartsThatHadNotEnded() {
        findings.finish("tests", NO_DIFFERENCES);

        assertThat(missing()).containsExactly("benchmarks");
    }

    @Test
    void namesAPartThatEndedBecauseOfTheStop() {
        Thread.currentThread().interrupt();
        try {
            findings.finish("tests", NO_DIFFERENCES);
        } finally {
            Thread.interrupted();
        }

        assertThat(missing()).containsExactly("tests and benchmarks");
    }

    private List<String> missing() {
        return findings.stopped().scenarios().stream()
                .map(ReportDocument.Entry::name)
                .toList();
    }
}
