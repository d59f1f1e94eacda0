package dev.postage.report.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.config.selection.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class HotOptionTest {
    @Test
    void keepsEveryNameAsItWasTyped() {
        assertThat(parse("--hot", "Decoder#decode", "--hot", "shop.Till$Line#<init>", "--hot", "TillKt#adds a line")
                        .names())
                .containsExactly("Decoder#decode", "shop.Till$Line#<init>", "TillKt#adds a line");
        assertThat(parse().names()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Decoder.decode", "Decoder#", "#decode", "Decoder#decode(byte[])", "My Decoder#decode", "a#b#c"})
    void refusesAnythingButAClassAndAMethod(String name) {
        assertThatThrownBy(parse("--hot", "Till#sell", "--hot", name)::names)
                .isInstanceOf(UsageException.class)
                .hasMessageStartingWith("--hot '" + name + "' is not the name of a method");
    }

    private static HotOption parse(String... arguments) {
        return CommandLine.populateCommand(new HotOption(), arguments);
    }
}
