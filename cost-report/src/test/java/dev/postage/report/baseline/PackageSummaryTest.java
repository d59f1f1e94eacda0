package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.TimeEstimate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PackageSummaryTest {
    private static final Counts ONE = new Counts(1, 0, 0);
    private static final MethodKey ACCESSOR = new MethodKey("com.acme.Order", "id", "()I");
    private static final MethodKey FACTORY = new MethodKey("com.acme.Order", "copy", "()V");

    /** An entry with one method and one type in each of so many packages of a library. */
    private static Recorded withPackages(int packages) {
        TreeMap<MethodKey, Counts> methods = new TreeMap<>();
        TreeMap<String, Allocation> types = new TreeMap<>();
        for (int i = 0; i < packages; i++) {
            methods.put(new MethodKey("org.mapper.part" + i + ".Step", "run", "()V"), ONE);
            types.put("org.mapper.part" + i + ".Step", new Allocation(1, 16));
        }
        return new Recorded(
                new Figures(1, new Counts(packages, 0, 0), Counts.ZERO, Counts.ZERO, MetricId.standard()),
                Spread.none(new Counts(packages, 0, 0)),
                Optional.empty(),
                new RecordedBreakdown(methods, types, TimeEstimate.pricesId(), List.of()),
                new RecordedScope(
                        StoredMetadata.read(Map.of(Fingerprint.PACKAGES, "com.acme")),
                        Recorded.CoverageSize.NONE,
                        Set.of()),
                DefaultLimit.current(MetricId.standard()));
    }

    private static Recorded service(Counts accessor) {
        Recorded frameworks = withPackages(61);
        TreeMap<MethodKey, Counts> methods = new TreeMap<>(frameworks.methods());
        methods.put(ACCESSOR, accessor);
        methods.put(FACTORY, new Counts(4, 1, 16));
        TreeMap<String, Allocation> types = new TreeMap<>(
                Map.of("java.lang.Long", new Allocation(1, 16), "java.lang.String", new Allocation(500, 12_000)));
        return new Recorded(
                new Figures(1, new Counts(1_000_000, 10_000, 400_000), Counts.ZERO, Counts.ZERO, MetricId.standard()),
                frameworks.spread(),
                Optional.empty(),
                new RecordedBreakdown(
                        methods,
                        types,
                        frameworks.breakdown().prices(),
                        List.of(new RecordedLine("Order.id", "09bc", accessor.instructions(), new TreeMap<>()))),
                new RecordedScope(frameworks.metadata(), frameworks.scope().coverage(), Set.of()),
                List.of());
    }

    @Test
    void aLargeServiceNamesItsAccessorsOnlyOnceTheyAreExpensive() {
        Recorded summary = PackageSummary.of(service(ONE));

        assertThat(summary.methods())
                .containsOnlyKeys(
                        FACTORY, PackageSummary.ofPackage("com.acme"), PackageSummary.ofPackage("org.mapper.*"));
        assertThat(summary.types()).containsOnlyKeys("java.lang.String", "java.lang.*.*");
        assertThat(summary.summarizes(service(ONE))).isTrue();
        assertThat(summary.method(ACCESSOR)).isEmpty();
        assertThat(summary.methodsLikeThese(service(new Counts(1_000, 0, 0)).methods()))
                .containsKey(ACCESSOR);
        assertThat(summary.methodsLikeThese(service(new Counts(1, 1, 16)).methods()))
                .containsKey(ACCESSOR);
    }

    @Test
    void retainedTypesLoseTheNumbersOfOwnAnonymousClasses() {
        MetricId retained = MetricId.parse("retained.bytes").orElseThrow();
        Counts counts = new Counts(
                0,
                0,
                0,
                new TreeMap<>(Map.of(
                        "retained.bytes[com.acme.Order$1]",
                        16L,
                        "retained.bytes[com.acme.Order$2]",
                        24L,
                        "retained.bytes[org.mapper.Step$1]",
                        8L)));

        assertThat(withPackages(1).itemsNamedLikeThese(counts, retained))
                .isEqualTo(Map.of("com.acme.Order$N", 40L, "org.mapper.Step$1", 8L));
    }

    @Test
    void keepsSixtyPackagesApart() {
        assertThat(PackageSummary.of(withPackages(60)).methods()).hasSize(60);
    }

    @Test
    void combinesMorePackagesAndAddsUpLaterCostsAlike() {
        Recorded summary = PackageSummary.of(withPackages(61));
        Recorded later = withPackages(62);

        assertThat(summary.methods()).isEqualTo(Map.of(PackageSummary.ofPackage("org.mapper.*"), new Counts(61, 0, 0)));
        assertThat(summary.methodsLikeThese(later.methods()))
                .isEqualTo(Map.of(PackageSummary.ofPackage("org.mapper.*"), new Counts(62, 0, 0)));
        assertThat(summary.typesLikeThese(later.types())).isEqualTo(Map.of("org.mapper.*.*", new Allocation(62, 992)));
        assertThat(summary.summarizes(withPackages(61))).isTrue();
    }
}
