package dev.postage.calibration.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.calibration.workload.Definition;
import dev.postage.calibration.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CatalogTest {

    static Stream<String> names() {
        return Catalog.all().stream().map(Definition::name);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void givesTheSameResultsInEveryCycle(String name) throws Exception {
        try (Workload workload = Catalog.named(name).setUp().call()) {
            List<Long> first = cycle(workload);

            assertThat(first).anyMatch(result -> result != 0);
            assertThat(cycle(workload)).isEqualTo(first);
        }
    }

    @Test
    void namesAreUnique() {
        assertThat(names()).doesNotHaveDuplicates();
    }

    @Test
    void rejectsAnUnknownName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Catalog.named("jackson"))
                .withMessage("There is no workload named 'jackson'");
    }

    private static List<Long> cycle(Workload workload) throws Exception {
        List<Long> results = new ArrayList<>();
        for (int index = 0; index < Workload.MESSAGES; index++) {
            results.add(workload.handle(index));
        }
        return results;
    }
}
