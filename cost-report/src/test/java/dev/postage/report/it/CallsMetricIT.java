package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.programs.Till;
import dev.postage.report.result.Measured;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first extra metric on its whole way, from a limit to the agent and back into baselines, reports and flame graphs. */
@Tag("ci")
final class CallsMetricIT {
    private static final String TILL = Till.class.getName();
    private static final String LOOK_UP = "calls(" + TILL + ".Prices#lookUp)";
    private static final String DISCOUNT = "calls(" + TILL + ".Prices#discount)";

    @TempDir
    private Path folder;

    @Test
    void oneMoreCallBreaksItsLimitAndIsShownEverywhere() throws Exception {
        configure("{env:ARTICLES}");
        run("bench-code", "--save-baseline", "main").ends(0);
        assertThat(folder.resolve("baselines/main.txt")).content().contains(LOOK_UP, DISCOUNT);

        configure("3");
        CommandLineRun grown = run(
                        "bench-code",
                        "--baseline=main",
                        "--verbose",
                        "--limit=*:calls(" + TILL + "$Prices#lookUp)<=+0%",
                        "--json=cost.json",
                        "--markdown=cost.md")
                .ends(3);
        Measured till = ReportDocument.read(Files.readString(folder.resolve("cost.json")))
                .result()
                .measured("till")
                .orElseThrow();
        assertThat(till.steady().of(metric(LOOK_UP))).isEqualTo(new Amount(36, 12));
        assertThat(till.before().orElseThrow().of(metric(LOOK_UP))).isEqualTo(new Amount(24, 12));
        assertThat(till.steady().of(metric(DISCOUNT))).isEqualTo(new Amount(0, 12));
        assertThat(grown.out())
                .containsPattern(
                        "^Failed in till: .*\n +Till\\.handle\\(Till\\.java:37\\) calls Till\\$Prices\\.lookUp: \\+1 call")
                .contains(LOOK_UP + "<=2", LOOK_UP + "<=+0%", "ListPrices.lookUp", "--metric '" + LOOK_UP + "'");
        assertThat(folder.resolve("cost.md")).content().contains("Prices#lookUp)", "Prices#discount)");

        run("flame", "till", "--metric", LOOK_UP, "-o", "calls.collapsed").ends(0);
        assertThat(Files.readAllLines(folder.resolve("calls.collapsed")))
                .singleElement()
                .asString()
                .contains("Till.handle(")
                .endsWith("Till$ListPrices.lookUp(int) 36");
    }

    @Test
    void aMisspeltMethodIsAnErrorAndNotZero() throws Exception {
        configure("2");
        CommandLineRun failed = run("bench-code", "--limit=*:calls(" + TILL + ".Prices#lookup)<=0")
                .ends(1);
        assertThat(failed.out() + failed.err()).contains("cannot count calls(" + TILL + ".Prices#lookup)", "lookUp");
    }

    private void configure(String articles) throws IOException {
        Files.writeString(folder.resolve("postage.yaml"), """
                schema: 2
                messages: 12
                classPath: %s
                scenarios:
                  - name: till
                    main: %s
                    arguments: ["%s", "{n}"]
                    delivery: %2$s#handle
                    limits: [%s<=2]
                    metrics: %s
                """.formatted(
                        Path.of("target/test-classes").toAbsolutePath(), TILL, articles, LOOK_UP, DISCOUNT));
    }

    private CommandLineRun run(String... arguments) throws IOException {
        return CommandLineRun.of(folder, Map.of("ARTICLES", "2"), console -> console.execute(arguments));
    }

    private static MetricId metric(String label) {
        return MetricId.parse(label).orElseThrow();
    }
}
