package dev.postage.report.check.starter;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.TestConsole;
import dev.postage.report.config.Configuration;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.CountingRules;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.runs.ThreadFilter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StarterConfigurationTest {
    private static final String NEW_LINE = "calls(shop.Line#<init>)";
    private static final String LOOK_UP = "calls(shop.Prices#lookUp)";

    @TempDir
    private Path folder;

    @Test
    void listsTheExtraMetricsSoThatTheyAreReadBack() throws Exception {
        for (List<String> metrics : List.of(List.of(LOOK_UP), List.of(NEW_LINE, LOOK_UP))) {
            Path file = Files.writeString(folder.resolve("postage.yaml"), text(metrics));

            assertThat(Configuration.read(file, Optional.empty())
                            .scenarios()
                            .get(0)
                            .plan()
                            .rules()
                            .metrics())
                    .isEqualTo(metrics);
        }
        assertThat(text(List.of())).doesNotContain("metrics");
    }

    @Test
    void keepsTheSizesAndTheirPlaceholder() throws Exception {
        Program program = new Program(List.of("-Drows={size}", "-cp", ".", "shop.Main", "{n}", "{size}"), folder);
        ScenarioPlan plan = new ScenarioPlan("shop", program, List.of(), List.of(), ThreadFilter.standard())
                .withSizes(Sizes.of(List.of(1L, 2L, 4L, 8L)).predicting(80));
        String text = new StarterConfiguration(
                        plan, 200, Optional.empty(), List.of(cost("shop", consumer(1, 1, 16))), true)
                .text(false);

        ScenarioPlan read = Configuration.read(
                        Files.writeString(folder.resolve("postage.yaml"), text), Optional.empty())
                .scenarios()
                .get(0)
                .plan();

        assertThat(read.sizes()).isEqualTo(plan.sizes());
        assertThat(read.program().words()).contains("-Drows={size}", "{size}");
    }

    @Test
    void initRefusesAnUnknownMetric() {
        TestConsole console = new TestConsole(folder, Map.of());

        assertThat(console.execute("init", "--metric", "speed", "--", "-cp", ".", "shop.Main", "{n}"))
                .isEqualTo(2);
        assertThat(console.err()).contains("unknown metric 'speed'");
    }

    private String text(List<String> metrics) throws Exception {
        Program program = new Program(List.of("-cp", ".", "shop.Main", "{n}"), folder);
        ScenarioPlan plan = new ScenarioPlan(
                "shop",
                program,
                new CountingRules(List.of(), List.of(), List.of(), ThreadFilter.standard(), Clock.WORK, List.of()));
        return new StarterConfiguration(
                        plan.withMetrics(metrics),
                        1000,
                        Optional.empty(),
                        List.of(cost("shop", consumer(1, 1, 16))),
                        true)
                .text(false);
    }
}
