package dev.postage.calibration;

import dev.postage.calibration.catalog.Catalog;
import dev.postage.calibration.data.Observation;
import dev.postage.calibration.data.PricesFile;
import dev.postage.calibration.data.Quantities;
import dev.postage.calibration.data.QuantitiesFile;
import dev.postage.calibration.data.TimesFile;
import dev.postage.calibration.workload.Definition;
import dev.postage.calibration.workload.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The files in Postage's source tree that the steps read and write. */
final class SourceTree {
    @Option(
            names = "--root",
            paramLabel = "DIR",
            description = "Postage's source tree. Default: the current directory.")
    Path root = Path.of("");

    TimesFile times() {
        return new TimesFile(root.resolve("calibration/data/times.tsv"));
    }

    QuantitiesFile quantities(int jdk) {
        return new QuantitiesFile(root.resolve("calibration/data/counts-" + jdk + ".tsv"));
    }

    PricesFile startingPrices() {
        return new PricesFile(root.resolve("calibration/data/starting-prices.tsv"));
    }

    PricesFile shippedPrices() {
        return new PricesFile(root.resolve("cost-report/src/main/resources/dev/postage/report/runs/time/prices.tsv"));
    }

    Path countsFile(int jdk) {
        return root.resolve("calibration/target/jdk-" + jdk + ".counts");
    }

    Path page() {
        return root.resolve("docs/results/time.md");
    }

    Path picture() {
        return root.resolve("docs/results/time.svg");
    }

    /**
     * Joins the stored counts and times of all workloads that have a role.
     *
     * @throws IllegalStateException if one of them was not counted or timed; leaving it out would flatter the result
     */
    List<Observation> observations(int jdk, Role role) throws IOException {
        Map<String, Double> timesNs = times().timesNs(jdk);
        Map<String, Quantities> counted =
                quantities(jdk).read().stream().collect(Collectors.toMap(Quantities::workload, Function.identity()));
        List<String> names =
                Catalog.withRole(role).stream().map(Definition::name).toList();
        List<String> missing = names.stream()
                .filter(name -> !timesNs.containsKey(name) || !counted.containsKey(name))
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "Count and time these workloads on JDK " + jdk + " first: " + String.join(" ", missing));
        }
        return names.stream()
                .map(name -> new Observation(counted.get(name), timesNs.get(name)))
                .toList();
    }
}
