package dev.postage.calibration;

import dev.postage.calibration.data.Timing;
import dev.postage.calibration.page.JdkResult;
import dev.postage.calibration.page.ResultsPage;
import dev.postage.calibration.page.ScatterPlots;
import dev.postage.calibration.workload.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "page",
        description = "Judges the price table by the held-out workloads, and updates docs/results/time.md.")
final class PageCommand implements Callable<Integer> {
    @Mixin
    SourceTree tree = new SourceTree();

    @Override
    public Integer call() throws IOException {
        Map<String, Double> pricesNs = tree.shippedPrices().read();
        List<JdkResult> results = new ArrayList<>();
        for (int jdk : timedJdks()) {
            results.add(JdkResult.of(jdk, tree.observations(jdk, Role.HELD_OUT), pricesNs));
        }
        Files.writeString(tree.page(), ResultsPage.update(Files.readString(tree.page()), results));
        Files.writeString(tree.picture(), ScatterPlots.draw(results));
        System.out.println("Wrote " + tree.page() + " and " + tree.picture());
        return 0;
    }

    /** Always includes the reference JDK, so that missing times are reported. */
    private List<Integer> timedJdks() throws IOException {
        return Stream.concat(
                        Stream.of(Jdk.REFERENCE), tree.times().read().stream().map(Timing::jdk))
                .distinct()
                .sorted()
                .toList();
    }
}
