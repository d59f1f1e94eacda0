package dev.postage.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvocationTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [3] 100, ann                         | 100, ann
            [3] size=100, owner=ann              | 100, ann
            [3] size = 100, owner = "ann"        | 100, ann
            [3] a=1                              | a=1
            [3] ann@example.com                  | ann@example.com
            a large order                        | a large order
            [3] shop.Order@5e9f23b4              | #3
            [3] [B@1b6d3586                      | #3
            [3] shop.Till$$Lambda/0x000080@12    | #3
            [3] Mock for Till, hashCode: 12      | #3
            [3] Thu Jan 01 01:00:00 CET 1970     | #3
            [3] ""                               | #3
            """)
    void labelsDoNotDependOnCompilerOrJUnitVersion(String displayName, String label) {
        assertThat(Invocation.of(3, displayName, List.of("size", "owner"))).isEqualTo(new Invocation(3, label));
    }

    @ParameterizedTest
    @CsvSource({
        "shop.alerts, https://a.example.invalid/made-up, #3",
        "shop.password, made-up-7, #3",
        "shop.password, postgres, postgres",
        "shop.codec, avro-1.12, avro-1.12"
    })
    void labelsHaveNoSecretFromASetting(String name, String value, String label) {
        System.setProperty(name, value);
        try {
            assertThat(Invocation.of(3, "[3] " + value, List.of()).label()).isEqualTo(label);
        } finally {
            System.clearProperty(name);
        }
    }
}
