package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceNamesTest {
    @ParameterizedTest
    @CsvSource({
        "lambda$fee$12, lambda$fee$N",
        "fee$lambda$1$lambda$0, fee$lambda$N$lambda$N",
        "fee$lambda-3, fee$lambda-N",
        "$anonfun$fee$1$adapted, $anonfun$fee$N$adapted",
        "shop.Tariff$_fee_closure2, shop.Tariff$_fee_closureN",
        "shop.Tariff$2$1[], shop.Tariff$N$N[]",
        "shop.Tariff$1Local, shop.Tariff$NLocal",
        "shop.v2.Tariff$Zone1, shop.v2.Tariff$Zone1",
        "lambda$sha256$0, lambda$sha256$N"
    })
    void replacesOnlyTheNumbersThatACompilerAssigns(String name, String stable) {
        assertThat(SourceNames.stable(name)).isEqualTo(stable);
        assertThat(SourceNames.stable(stable)).isEqualTo(stable);
    }

    @Test
    void coversTheClassAndTheDescriptor() {
        assertThat(SourceNames.stable(new MethodKey("shop.Tariff$2$1", "<init>", "(Lshop/Tariff$2;)V")))
                .isEqualTo(new MethodKey("shop.Tariff$N$N", "<init>", "(Lshop/Tariff$N;)V"));
    }
}
