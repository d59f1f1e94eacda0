package dev.postage.calibration;

import dev.postage.calibration.data.Observation;
import dev.postage.calibration.data.PricesFile;
import dev.postage.calibration.data.Quantities;
import dev.postage.calibration.fit.Accuracy;
import dev.postage.calibration.fit.PriceFit;
import dev.postage.calibration.workload.Role;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Never reads a held-out workload's time, so that nobody can tune the model to it. */
@Command(
        name = "fit",
        description = "Fits the prices to the stored counts and times, and writes Postage's price table.")
final class FitCommand implements Callable<Integer> {
    private static final int CONTRIBUTIONS = 3;

    @Mixin
    SourceTree tree = new SourceTree();

    @Override
    public Integer call() throws IOException {
        List<Observation> observations = tree.observations(Jdk.REFERENCE, Role.FIT);
        Map<String, Double> startingNs = tree.startingPrices().read();
        tree.shippedPrices().write(PriceFit.fit(observations, startingNs));
        Map<String, Double> pricesNs = tree.shippedPrices().read();
        System.out.printf(
                "%-26s %12s %12s %6s  %s%n",
                "workload", "measured ns", "estimated ns", "ratio", "largest contributions");
        observations.forEach(observation -> printWorkload(observation, pricesNs));
        System.out.printf("%n%-26s %12s %12s%n", "work", "starting ns", "fitted ns");
        pricesNs.forEach((key, priceNs) -> System.out.printf(
                "%-26s %12s %12s%n", key, PricesFile.format(startingNs.get(key)), PricesFile.format(priceNs)));
        Accuracy accuracy = Accuracy.of(observations, quantities -> quantities.estimateNs(pricesNs));
        System.out.printf(
                Locale.ROOT,
                "%n%d of %d fit workloads are within a factor of 2; the typical error is a factor of %.2f%n",
                accuracy.countWithin(2),
                observations.size(),
                accuracy.typicalFactor());
        return 0;
    }

    private static void printWorkload(Observation observation, Map<String, Double> pricesNs) {
        double estimateNs = observation.quantities().estimateNs(pricesNs);
        System.out.printf(
                Locale.ROOT,
                "%-26s %,12.0f %,12.0f %6.2f  %s%n",
                observation.workload(),
                observation.measuredNs(),
                estimateNs,
                estimateNs / observation.measuredNs(),
                contributions(observation.quantities(), pricesNs));
    }

    private static String contributions(Quantities quantities, Map<String, Double> pricesNs) {
        double estimateNs = quantities.estimateNs(pricesNs);
        ToDoubleFunction<String> percent = key -> 100 * quantities.work().get(key) * pricesNs.get(key) / estimateNs;
        return quantities.work().keySet().stream()
                .sorted(Comparator.comparingDouble(percent).reversed())
                .limit(CONTRIBUTIONS)
                .map(key -> key + " " + Math.round(percent.applyAsDouble(key)) + " %")
                .collect(Collectors.joining(", "));
    }
}
