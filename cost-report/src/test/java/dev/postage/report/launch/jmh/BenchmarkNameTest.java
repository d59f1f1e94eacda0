package dev.postage.report.launch.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BenchmarkNameTest {
    private static final String RANDOM = "Zq81xK4mP0vT7bW2nR5c";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password | swordfish
            dbPass   | hunter2
            pin      | 1000
            API_KEY  | abc
            token    | s3cret-t0ken
            url      | amqp://ann:swordfish@broker/orders
            url      | amqp://ann:sword/fish@broker/orders
            url      | https://swordfish@shop.example
            url      | jdbc:postgresql://db/shop?user=ann&password=swordfish
            url      | jdbc:oracle:thin:ann/swordfish@db
            body     | {"user": "ann", "password": "swordfish"}
            header   | Bearer abcdefghijklmnopqrstuvwxyz
            """)
    void namesASecretByItsPosition(String name, String value) {
        assertThat(names(name, Set.of(value), "false", value))
                .containsExactly("shop.Bench#run[" + name + "=false]", "shop.Bench#run[" + name + "=#2]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text            | COFFEE-104200
            size            | 1234567
            key             | user:42
            key             | 100000000
            routingKey      | orders.created
            statusCode      | 404
            bypass          | cache
            spin            | 100
            token           | IDENTIFIER
            passwordLength  | 16
            passwordEncoder | bcrypt
            codec           | Utf8ToUtf16Le
            id              | 123e4567-e89b-12d3-a456-426614174000
            url             | https://shop.example:8443/@ann?page=2
            body            | {"key": "tea", "code": 200}
            """)
    void keepsAnOrdinaryValue(String name, String value) {
        assertThat(names(name, Set.of(), value)).containsExactly("shop.Bench#run[" + name + "=" + value + "]");
    }

    @Test
    void hidesARandomWordUnlessTheSourceDeclaresIt() {
        assertThat(names("input", Set.of(), RANDOM)).containsExactly("shop.Bench#run[input=#1]");
        assertThat(names("input", Set.of(RANDOM), RANDOM)).containsExactly("shop.Bench#run[input=" + RANDOM + "]");
    }

    @Test
    void shortensALongValueButKeepsNoDigestOfASecret() {
        String text = "tea ".repeat(11);
        assertThat(names("text", Set.of(), text, text + "password=swordfish"))
                .containsExactly(
                        "shop.Bench#run[text=" + "tea ".repeat(10) + "~" + Integer.toHexString(text.hashCode()) + "]",
                        "shop.Bench#run[text=#2]");
    }

    private static List<String> names(String parameter, Set<String> declared, String... values) {
        Benchmark benchmark = new Benchmark(
                "shop.Bench.run",
                "shop.Bench",
                new TreeMap<>(Map.of(parameter, List.of(values))),
                declared,
                new Benchmark.Batch(1, 1, false),
                new Benchmark.Threads(1, 1),
                List.of());
        return benchmark.combinations().stream()
                .map(each -> BenchmarkSuite.name(benchmark, each))
                .toList();
    }
}
