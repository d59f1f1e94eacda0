package dev.postage.codec.amqp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Topics and numbers in the JSON that {@code convert} reads. */
final class ConvertInputTest {
    private List<String> convert(List<String> lines, String options) {
        return CommandLine.runLines(lines, ("convert --json " + options).split(" ", -1))
                .out()
                .lines()
                .toList();
    }

    @Test
    void mapsSeparatorsAndWildcardsInBothDirections() throws Exception {
        String basic = "{'headers':[['x-reply-to-topic','longstr','r.*.#']],'payload':''}".replace('\'', '"');
        String mqtt = "{'topic':'k/a+b','qos':0,'props':{'Response-Topic':'r/+/#'},'payload':''}".replace('\'', '"');

        assertThat(convert(List.of(basic), "--from 0-9-1 --to mqtt5 --exchange e --routing-key k.a*b")
                        .get(0))
                .contains("\"k/a+b\"", "\"r/+/#\"");
        assertThat(convert(List.of(mqtt), "--from mqtt5 --to 0-9-1").get(0)).contains("\"r.*.#\"");
        assertThat(convert(List.of(mqtt), "--from mqtt5").get(0)).contains(hex("k.a*b"), hex("r.%2A.%23"));
        assertThat(convert(List.of("005375a0026869"), "--to mqtt5 --exchange e --routing-key k.a*b --hex-lines")
                        .get(0))
                .contains("\"k/a+b\"");
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsAWholeNumberInAnyNotation() throws Exception {
        String line =
                "{'priority':N,'timestamp':N,'headers':[['a','byte',N],['b','unsignedint',N],['c','long',N]],'payload':''}"
                        .replace('\'', '"');
        List<String> answers = convert(
                Stream.of("8", "8.0", "80e-1", "8.5")
                        .map(number -> line.replace("N", number))
                        .toList(),
                "--from 0-9-1 --exchange e --routing-key r");

        assertThat(answers.get(0)).doesNotContain("error");
        assertThat(answers.subList(1, 3)).containsOnly(answers.get(0));
        assertThat(answers.get(3)).contains("error", "8.5", "a whole number");
    }
}
