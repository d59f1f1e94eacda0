package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Figures;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PackageSummaryTest {
    private static final Counts ONE = new Counts(1, 0, 0);

    /** An entry with one method and one type in each of so many packages of a library. */
    private static Recorded withPackages(int packages) {
        TreeMap<MethodKey, Counts> methods = new TreeMap<>();
        TreeMap<String, Allocation> types = new TreeMap<>();
        for (int i = 0; i < packages; i++) {
            methods.put(new MethodKey("org.mapper.part" + i + ".Step", "run", "()V"), ONE);
            types.put("org.mapper.part" + i + ".Step", new Allocation(1, 16));
        }
        return new Recorded(
                new Figures(1, new Counts(packages, 0, 0), Counts.ZERO, Counts.ZERO),
                Recorded.CoverageSize.NONE,
                new Fingerprint(new TreeMap<>(Map.of(Fingerprint.PACKAGES, "com.acme"))),
                methods,
                types);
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
