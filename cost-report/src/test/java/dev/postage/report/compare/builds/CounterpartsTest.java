package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CounterpartsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -pl kit verify             | verify         | ''  | false
            -pl :kit -am               | -am            | ''  | true
            --projects=old,kit -q      | -q             | ''  | false
            -pl !kit -rf old -Pfast    | -Pfast         | ''  | false
            -f kit/pom.xml -q          | -q             | kit | true
            -f old/pom.xml -pl kit     | -f old/pom.xml | ''  | false
            test --project-dir=kit     | test           | kit | true
            -p old :kit:test           | -p old :kit:test | '' | true
            """)
    void replacesTheOptionsThatChooseModules(
            String given, String kept, String start, boolean alsoMake, @TempDir Path base) throws IOException {
        Files.createFile(Files.createDirectory(base.resolve("old")).resolve("pom.xml"));
        BuildExchange exchange = new BuildExchange(base.resolve("exchange"));
        exchange.reset();
        List<String> arguments = new ArrayList<>(List.of(given.split(" ", 0)));
        assertThat(Counterparts.areNamedIn(arguments)).isTrue();

        Path place =
                new Counterparts(List.of(base.resolve("kit")), List.of()).request(exchange, arguments, base, List.of());

        assertThat(String.join(" ", arguments)).isEqualTo(kept);
        assertThat(place).startsWithRaw(base.resolve(start));
        assertThat(place.equals(base)).isEqualTo(start.isEmpty());
        assertThat(exchange.isSet("also-make")).isEqualTo(alsoMake);
    }

    @ParameterizedTest
    @CsvSource({"verify", "-Pfast", "-Durl=jdbc:h2:mem", "-fae"})
    void otherArgumentsNameNoModule(String argument) {
        assertThat(Counterparts.areNamedIn(List.of(argument))).isFalse();
    }
}
