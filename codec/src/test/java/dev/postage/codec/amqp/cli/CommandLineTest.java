package dev.postage.codec.amqp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.codec.amqp.Vectors;
import dev.postage.codec.amqp.Vectors.CornerCase;
import dev.postage.codec.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line: what it shows, sums, and says of a bad call. */
class CommandLineTest {
    private static final String BAD = "005375a0c861";

    @TempDir
    private Path folder;

    @Test
    void inspectGivesTheVerdictsOfTheCornerCases() throws Exception {
        for (boolean whole : List.of(true, false)) {
            List<CornerCase> cases = Vectors.cornerCases().stream()
                    .filter(one -> one.wholeMessage() == whole)
                    .toList();
            List<String> lines = cases.stream().map(CornerCase::digits).toList();
            CommandLine.Outcome outcome = whole
                    ? CommandLine.runLines(lines, "inspect", "--json", "--hex-lines")
                    : CommandLine.runLines(lines, "inspect", "--value", "--json", "--hex-lines");
            assertThat(outcome.code()).isZero();
            List<JsonObject> objects = outcome.objects();
            assertThat(objects).hasSameSizeAs(cases);
            for (int i = 0; i < cases.size(); i++) {
                String expected = cases.get(i).verdict().replace("limit", "accept");
                assertThat(verdict(objects.get(i))).as(cases.get(i).name()).isEqualTo(expected);
            }
        }
    }

    private static String verdict(JsonObject answer) {
        if (!JsonResults.isRight(answer)) {
            return "reject";
        }
        return answer.member("unreadable").isPresent() ? "reject-on-read" : "accept";
    }

    @ParameterizedTest
    @CsvSource({
        "005375a0026d31005378c11402a30c782d6f70742d6372632d333270e9261223, valid, 3911586339, 3911586339, 0",
        "005375a0026d30005378c11402a30c782d6f70742d6372632d333270e9261223, mismatch, 3911586339, 2652971701, 1",
        "005375a0026d31, unverified, null, null, 4"
    })
    void tellsOfSums(String message, String state, String expected, String actual, int code) throws Exception {
        CommandLine.Outcome json =
                CommandLine.runLines(List.of(message), "checksum", "--verify", "--json", "--hex-lines");
        CommandLine.Outcome plain = CommandLine.runLines(List.of(message), "checksum", "--hex-lines");

        assertThat(List.of(json.code(), plain.code())).containsOnly(code);
        JsonObject answer = json.objects().get(0);
        assertThat(Vectors.text(answer, "state")).isEqualTo(state);
        assertThat(answer.members().get("expected")).hasToString(expected);
        assertThat(answer.members().get("actual")).hasToString(actual);
    }

    @Test
    void anInvalidMessageFailsAVerificationWhateverFollows() {
        List<String> messages = List.of("005375a0026d31", "005375a0", "005375a0026d31");

        assertThat(CommandLine.runLines(messages, "checksum", "--verify", "--json", "--hex-lines")
                        .code())
                .isEqualTo(1);
    }

    @Test
    void addsSums() throws Exception {
        CommandLine.Outcome outcome = CommandLine.runLines(
                List.of("005375a0026d31"), "checksum", "--add", "adler32", "--verify", "--json", "--hex-lines");
        assertThat(outcome.out())
                .isEqualTo("{\"ok\":true,"
                        + "\"hex\":\"005375a0026d31005378c11602a30e782d6f70742d61646c65722d33327007d30209\","
                        + "\"state\":\"valid\",\"algorithm\":\"adler32\","
                        + "\"expected\":131269129,\"actual\":131269129}\n");
    }

    @Test
    void showsAMessageAsATree() throws Exception {
        CommandLine.Outcome outcome = CommandLine.run(
                Vectors.hex("005370c00402415009005372c10b02a303782d6ba1031b5b6d"
                        + "005373c00702a1016da00167005377c00902a1016cc0030154 07".replace(" ", "")),
                "inspect");
        assertThat(outcome.out()).isEqualTo("""
                        body: value
                        bare: [25,51]
                        sections
                             0      9  header
                             9     16  message-annotations
                            25     12  properties
                            37     14  amqp-value
                        header
                          durable: true
                          priority: 9
                        message-annotations
                          x-k: string \\u001b[m
                        properties
                          message-id: string m
                          user-id: 67
                        content
                          list
                            string l
                            list
                              int 7
                        """);
        assertThat(outcome.code()).isZero();
    }

    @Test
    void exitsWithOneForABadMessageUnlessAnObjectSaysSo() throws Exception {
        CommandLine.Outcome plain = CommandLine.runLines(List.of("00537740", BAD, "zz", "0"), "store", "--hex-lines");
        assertThat(plain.code()).isEqualTo(1);
        assertThat(plain.out().lines().skip(1))
                .containsExactly(
                        "at offset 4: expected a size of at most 1 but found 200",
                        "at offset 0: expected hex digits but found 'z'",
                        "at offset 0: expected pairs of hex digits but found half a byte");
        CommandLine.Outcome json = CommandLine.runLines(List.of(BAD), "store", "--hex-lines", "--json");
        assertThat(json.code()).isZero();
        assertThat(json.out())
                .isEqualTo("{\"ok\":false,\"offset\":4,\"error\":\"expected a size of at most 1 but found 200\"}\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "inspekt | unknown command inspekt. Use inspect, reemit, convert, checksum, store or load, or see"
                        + " 'postage amqp help'",
                "inspect --vlaue | unknown option --vlaue. Valid options: --hex-lines, --json, --value",
                "inspect --json --json | --json is given twice",
                "inspect a b | got two files, a and b. Give one, or none to read standard input",
                "reemit --exchange e | --routing-key is required",
                "reemit --exchange | --exchange needs a value",
                "reemit --exchange e --routing-key r --delivery-count x |"
                        + " --delivery-count is x: write a number from 0 to 999999999",
                "checksum --add md5 | --add md5 is invalid: use crc32 or adler32",
                "convert --to mqtt | --to mqtt is invalid: use 0-9-1, mqtt5 or 1.0",
                "convert | the message is already 1.0. Set --from or --to to 0-9-1 or mqtt5",
                "inspect /no/such/file | /no/such/file does not exist. Give an existing file, or none to read"
                        + " standard input"
            })
    void exitsWithTwoAndSaysWhatToWrite(String words, String message) throws Exception {
        CommandLine.Outcome outcome = CommandLine.run(new byte[0], words.split(" "));
        assertThat(outcome.err()).isEqualTo("postage amqp: " + message + System.lineSeparator());
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.code()).isEqualTo(2);
    }

    @Test
    void aDashNamesTheStandardInput() throws Exception {
        assertThat(CommandLine.run(Vectors.hex("00537740"), "inspect", "--json", "-")
                        .out())
                .startsWith("{\"ok\":true,\"body\":\"value\",\"bare\":[0,4],");
    }

    @ParameterizedTest
    @CsvSource({"0, inspect, 005377a102c3a4", "1, store, " + BAD, "2, inspekt, ''"})
    void theProcessHasTheSameOutputAndExitCode(int code, String command, String message) throws Exception {
        CommandLine.Outcome outcome = CommandLine.runAsProcess(folder, Vectors.hex(message), command);

        assertThat(outcome).isEqualTo(CommandLine.run(Vectors.hex(message), command));
        assertThat(outcome.code()).isEqualTo(code);
    }

    /** U+009B opens a terminal's control sequence, and the low byte of U+011B is that of the escape character. */
    @Test
    void escapesOnlyControlCharactersInTextBeyondLatin1() {
        List<String> strings = List.of("a107e282acc29bc49b", "a102c49b");

        assertThat(CommandLine.runLines(strings, "inspect", "--value", "--hex-lines")
                        .out()
                        .lines())
                .containsExactly("type: string", "value: \u20ac\\u009b\u011b", "type: string", "value: \u011b");
    }

    @Test
    void readsAFileAndHelps() throws Exception {
        Path file = Files.write(folder.resolve("message"), Vectors.hex("00537740"));
        assertThat(CommandLine.run(new byte[0], "inspect", "--json", file.toString())
                        .out())
                .isEqualTo("{\"ok\":true,\"body\":\"value\",\"bare\":[0,4],"
                        + "\"sections\":[{\"name\":\"amqp-value\",\"offset\":0,\"length\":4}]}\n");
        assertThat(CommandLine.run(new byte[0], "help").out()).startsWith("usage: postage amqp COMMAND");
        assertThat(CommandLine.run(new byte[0], "inspect", "--help").out()).startsWith("usage: postage amqp COMMAND");
        assertThat(CommandLine.run(new byte[0]).code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"payload\":\"6\"} | expected pairs of hex digits but found half a byte",
                "{} | expected hex digits as payload but found nothing",
                "{\"payload\":\"\",\"priority\":256} | expected 0 to 255 as priority but found 256",
                "{\"payload\":\"\",\"headers\":[[\"k\",\"int\",1]]} | expected a name such as longstr or signedint as"
                        + " the type of a header but found \"int\"",
                "[] | expected an object as content but found []",
                "{ | line 1, column 2: expected a member name in quotes on the same line (use jq -c) but found the end"
                        + " of the text"
            })
    void saysWhatIsWrongWithAnObject(String line, String error) throws Exception {
        CommandLine.Outcome outcome = CommandLine.runLines(
                List.of(line), "convert", "--from", "0-9-1", "--exchange", "e", "--routing-key", "r", "--json");
        assertThat(Vectors.text(outcome.objects().get(0), "error")).isEqualTo(error);
    }
}
