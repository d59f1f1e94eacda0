package dev.postage.report.check.starter;

import static dev.postage.report.sample.RandomInput.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

final class YamlScalarsTest {
    @Test
    void anyTextSurvivesARoundTrip() {
        forAll(500, input -> {
            String text = input.text(0, input.nextBoolean() ? 4 : 255);
            // a lone surrogate is in no file
            String value = text.replaceAll("\\p{Cs}", "");
            assertThat(new Yaml().<List<Object>>load("[" + YamlScalars.text(value) + "]"))
                    .containsExactly(value);
        });
    }

    @Test
    void quotesOnlyWhenNecessary() {
        assertThat(YamlScalars.list(
                        List.of("target/app.jar", "com.acme.A#b", "{n}", "10", "-Xmx1g", "no", "a b", "lib/*")))
                .isEqualTo("[target/app.jar, com.acme.A#b, \"{n}\", \"10\", \"-Xmx1g\", \"no\", \"a b\", \"lib/*\"]");
    }
}
