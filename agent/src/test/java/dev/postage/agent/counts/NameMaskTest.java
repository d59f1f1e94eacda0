package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NameMaskTest {

    @ParameterizedTest
    @CsvSource({
        "ALERTS,      https://a.example.invalid/hooks/w3Jd8nQ5xT1b, https://a.example.invalid/hooks/***",
        "DATABASE,    postgres://ann:made-up-too@db:5432/shop,      postgres://ann:***@db:5432/shop",
        "DB_PASSWORD, correct-horse-battery,                        ***",
        "api.key,     made-up-w3Jd8nQ5xT1b,                         ***"
    })
    void hidesCredentials(String name, String value, String masked) {
        assertThat(maskOf(name, value).apply("posts -- " + value)).isEqualTo("posts -- " + masked);
    }

    @ParameterizedTest
    @CsvSource({
        "DB_PASSWORD, postgres",
        "DB_PASSWORD, 12345",
        "ROUTING_KEY, orders.created",
        "TOPIC,       orders-v2-incoming",
        "CODEC,       Base64DecoderRoundTrip",
        "TMPDIR,      /tmp/w3Jd8nQ5xT1b"
    })
    void keepsWhatANameMayContainByChance(String name, String value) {
        assertThat(maskOf(name, value).apply("uses " + value)).isEqualTo("uses " + value);
    }

    @ParameterizedTest
    @CsvSource({
        "amqp://ann:made-up@broker:5672, amqp://ann:***@broker:5672",
        "amqp://ann@broker:5672,         amqp://ann@broker:5672",
        "http://shop:80/users/@ann,      http://shop:80/users/@ann",
        "ann:reader@broker,              ann:reader@broker"
    })
    void hidesThePasswordOfAnyUrl(String name, String masked) {
        assertThat(new NameMask().apply(name)).isEqualTo(masked);
    }

    private static NameMask maskOf(String name, String value) {
        NameMask mask = new NameMask();
        mask.add(name, value);
        return mask;
    }
}
