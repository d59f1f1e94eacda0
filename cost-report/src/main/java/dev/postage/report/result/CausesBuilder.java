package dev.postage.report.result;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.RaceDetector;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Judged;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the methods and types that a report lists for a scenario. */
final class CausesBuilder {
    private static final int TOP_METHODS = 20;
    private static final int TOP_BUILT_IN = 10;
    private static final int TOP_CHANGES = 10;
    private static final int TOP_TYPES = 50;

    private final Judged judged;
    private final Optional<Recorded> before;
    private final Map<MethodKey, Counts> methods;
    private final Map<String, Allocation> types;

    CausesBuilder(Judged judged) {
        this.judged = judged;
        this.before = judged.comparable();
        Cost cost = judged.cost();
        this.methods = before.map(recorded -> recorded.methodsNamedLikeThese(cost.methods()))
                .orElse(cost.methods());
        this.types = before.map(recorded ->
                        recorded.typesNamedLikeThese(cost.breakdown().types()))
                .orElse(cost.breakdown().types());
    }

    Causes causes() {
        Optional<Exactness.Differing> differing =
                judged.cost().exactness() instanceof Exactness.Differing found ? Optional.of(found) : Optional.empty();
        return new Causes(
                differing.map(each -> RaceDetector.named(each.methods(), each.suspects())),
                differing.map(Exactness.Differing::suspects),
                judged.cost().metrics().stream().flatMap(this::top).distinct().toList(),
                before.map(_ -> judged.changed(TOP_CHANGES)),
                types(),
                judged.cost().diagnosis().uncountedCalls());
    }

    private Stream<Causes.MethodCost> top(MetricId metric) {
        Comparator<Map.Entry<MethodKey, Counts>> byCost =
                Comparator.comparingLong(entry -> metric.of(entry.getValue()));
        return methods.entrySet().stream()
                .filter(entry -> metric.of(entry.getValue()) > 0)
                .sorted(byCost.reversed())
                .limit(metric.type().isBuiltIn() ? TOP_BUILT_IN : TOP_METHODS)
                .map(entry -> new Causes.MethodCost(
                        entry.getKey(), entry.getValue(), before.flatMap(recorded -> recorded.method(entry.getKey()))));
    }

    private List<Causes.TypeCost> types() {
        Comparator<Map.Entry<String, Allocation>> bySize =
                Comparator.comparingLong(entry -> entry.getValue().bytes());
        return types.entrySet().stream()
                .sorted(bySize.reversed())
                .limit(TOP_TYPES)
                .map(entry -> new Causes.TypeCost(
                        entry.getKey(), entry.getValue(), before.flatMap(recorded -> recorded.type(entry.getKey()))))
                .toList();
    }
}
