package dev.postage.codec.amqp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.codec.amqp.Vectors;
import dev.postage.codec.input.TextInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages as people have them: in frames, in text that other tools have saved, in the wrong mode. */
class GivenInputTest {
    private static final String MESSAGE = "005373c00401a1016d005375a00568656c6c6f";
    /** A transfer on channel 1, and one whose message goes on. */
    private static final String TRANSFER = "02000001005314c008054343a001014342";

    private static final String FIRST_TRANSFER = "02000001005314c009064343a00101434241";

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private int code;

    private String run(byte[] input, String... words) {
        return run(new ByteArrayInputStream(input), words);
    }

    private String run(InputStream in, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        err.reset();
        code = Main.run(
                words,
                TextInput::utf8,
                in,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    private String runLines(String lines, String... words) {
        return run(lines.getBytes(StandardCharsets.UTF_8), words);
    }

    private static String frame(String transfer, String payload) {
        return String.format("%08x", 4 + (transfer.length() + payload.length()) / 2) + transfer + payload;
    }

    @Test
    void findsTheMessageInItsFrame() {
        String frame = frame(TRANSFER, MESSAGE);
        String shown = runLines(frame, "inspect", "--hex-lines");
        assertThat(shown)
                .startsWith("message-at: 21\nbody: data\nbare: [0,19]\n")
                .contains("message-id: string m");
        assertThat(run(Vectors.hex(frame), "inspect")).isEqualTo(shown);
        String[] reemit = {"reemit", "--exchange", "e", "--routing-key", "k", "--hex-lines"};
        assertThat(runLines(frame, reemit)).isEqualTo(runLines(MESSAGE, reemit));
        for (String command : new String[] {"store", "checksum"}) {
            assertThat(runLines(frame, command, "--hex-lines"))
                    .isNotEmpty()
                    .isEqualTo(runLines(MESSAGE, command, "--hex-lines"));
        }
        String[] convert = {"convert", "--to", "0-9-1", "--routing-key", "k", "--hex-lines"};
        assertThat(runLines(frame, convert)).isEqualTo(runLines(MESSAGE, convert));
    }

    @Test
    void putsAMessageOfSeveralFramesTogether() {
        String frames = frame(FIRST_TRANSFER, MESSAGE.substring(0, 12))
                + frame(FIRST_TRANSFER, MESSAGE.substring(12, 20))
                + frame(TRANSFER, MESSAGE.substring(20));
        assertThat(runLines(frames, "store", "--hex-lines")).isEqualTo(runLines(MESSAGE, "store", "--hex-lines"));
    }

    @ParameterizedTest
    @CsvSource({
        "000001d202000001005314c008054343a001014342005373, 0, 24 bytes of a frame of size 466",
        "0000001202000001005312c0050242a1016142, 8, a frame with attach",
        "0000000802000000, 8, the end of the data",
        "0000000902000000, 0, 8 bytes of a frame of size 9"
    })
    void saysWhichFramesHoldNoMessage(String frame, int offset, String found) {
        assertThat(runLines(frame, "store", "--hex-lines"))
                .startsWith("at offset " + offset + ": expected ")
                .endsWith(" but found " + found + "\n");
        assertThat(code).isEqualTo(1);
    }

    @Test
    void saysWhenTheRestOfAMessageIsMissing() {
        assertThat(runLines(frame(FIRST_TRANSFER, MESSAGE), "inspect", "--hex-lines"))
                .isEqualTo("at offset 41: expected the frame with the rest of the message but found the end of"
                        + " the input\n");
        assertThat(runLines(frame(TRANSFER, MESSAGE) + "00", "inspect", "--hex-lines"))
                .isEqualTo("at offset 40: expected one message but found more bytes after its last frame\n");
    }

    @Test
    void showsAConnectionFromItsStartWithoutThePassword() {
        String saslPlain = frame("02010000005341c01202a305504c41494ea008006164610070773f", "");
        String open = frame("02000000005310c00a03a10473686f7040527f", "");
        String capture = "414d515003010000" + saslPlain + "414d515000010000" + open + "0000000802000000";

        assertThat(runLines(capture, "inspect", "--hex-lines")).isEqualToNormalizingNewlines("""
                protocol header at 0
                  protocol: SASL for AMQP 1.0
                sasl-init at 8, channel 0
                  mechanism: PLAIN
                  initial-response: ***
                protocol header at 39
                  protocol: AMQP 1.0
                open at 47, channel 0
                  container-id: shop
                  max-frame-size: 127
                heartbeat at 70, channel 0
                """);
        assertThat(runLines(capture, "inspect", "--hex-lines", "--json"))
                .contains("\"initial-response\":\"***\"")
                .doesNotContain("7077");
        assertThat(code).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "without a mechanism, 02010000005341c00b01a008006164610070773f",
        "with a mechanism that runs into the response, 02010000005341c01201a30f504c41494ea008006164610070773f",
        "with the descriptor of open, 02010000005310c01202a305504c41494ea008006164610070773f"
    })
    void hidesThePasswordOfADamagedFrame(String damage, String sasl) {
        String capture = "414d515003010000" + frame(sasl, "");

        assertThat(runLines(capture, "inspect", "--hex-lines"))
                .as(damage)
                .contains("***")
                .doesNotContain("7077", "pw?");
    }

    @Test
    void aReusedHandleStartsANewMessage() {
        String attach = frame("02000001005312c00603a101624342", "");
        String capture = frame(FIRST_TRANSFER, MESSAGE.substring(0, 12)) + attach + frame(TRANSFER, MESSAGE);

        assertThat(runLines(capture, "inspect", "--hex-lines"))
                .contains("message-id: string m")
                .doesNotContain("error");
    }

    @ParameterizedTest
    @CsvSource({
        "another channel, 02000002005314c008054343a001014342",
        "another handle, 02000001005314c00905520143a001014342",
        "aborted, 02000001005314c00d0a4343a0010143424240404041"
    })
    void neverJoinsTransfersThatAreNotOneMessage(String kind, String second) {
        String frames = frame(FIRST_TRANSFER, MESSAGE.substring(0, 12)) + frame(second, MESSAGE.substring(12));

        assertThat(runLines(frames, "store", "--hex-lines")).as(kind).contains("the frames of one message");
        assertThat(runLines(frames, "inspect", "--hex-lines")).as(kind).doesNotContain("message-id");
    }

    @Test
    void putsInterleavedMessagesOfACaptureTogether() {
        String onOtherChannel = frame(TRANSFER.replaceFirst("0001", "0002"), MESSAGE.replace("a1016d", "a1016e"));
        String capture = "414d515000010000"
                + frame(FIRST_TRANSFER, MESSAGE.substring(0, 12))
                + onOtherChannel
                + frame(TRANSFER, MESSAGE.substring(12));

        assertThat(runLines(capture, "inspect", "--hex-lines"))
                .containsSubsequence(
                        "channel 1", "more: true", "channel 2", "message-id: string n", "message-id: string m");
    }

    @ParameterizedTest
    @CsvSource({
        "414d5150000100000000002002000000, AMQP 1.0, 8 bytes of a frame of size 32",
        "414d5150020100001603030000, TLS for AMQP 1.0, another protocol",
        "414d51500000090101000000, AMQP 0-9-1, another protocol"
    })
    void showsACaptureAsFarAsItCanBeRead(String capture, String protocol, String found) {
        assertThat(runLines(capture, "inspect", "--hex-lines"))
                .containsSubsequence("protocol: " + protocol, "unreadable", "at 8: ", found);
    }

    @Test
    void saysThatHexIsNoMessageWithoutTheOption() {
        assertThat(runLines(MESSAGE, "inspect"))
                .isEqualTo("at offset 0: expected a binary message (for hex input, add --hex-lines) but found text\n");
        assertThat(code).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n\r\n"})
    void readsLinesOfJsonAsWindowsSavesThem(String before) {
        String lines = before + "{\"payload\":\"61\",\"app_id\":\"größe\"}\r\n\r\n{\"payload\":\"62\"}";
        String[] words = {"convert", "--from", "0-9-1", "--to", "mqtt5", "--routing-key", "k"};
        String expected = """
                {"qos":0,"topic":"k","payload":"61","props":{}}
                {"qos":0,"topic":"k","payload":"62","props":{}}
                """;
        assertThat(runLines(lines, words)).isEqualTo(expected);
    }

    /** Another character in its place would become part of the message. */
    @Test
    void refusesALineOfJsonThatIsNotUtf8() {
        byte[] lines = "{\"payload\":\"\",\"app_id\":\"gr\u00fcn\"}\n".getBytes(StandardCharsets.ISO_8859_1);
        assertThat(run(lines, "convert", "--from", "0-9-1", "--exchange", "e", "--routing-key", "k"))
                .isEqualTo("at offset 26: expected UTF-8 text but found another encoding or binary data\n");
    }

    /** As where a variable is not set. */
    @Test
    void takesNothingButBlankLinesForAMessageThatIsNone() {
        assertThat(runLines("\n", "inspect", "--hex-lines")).startsWith("at offset 0: ");
    }

    @Test
    void verifiesWhatItHasAdded() {
        String added = runLines(MESSAGE, "checksum", "--add", "crc32", "--hex-lines");
        assertThat(added).matches("hex " + MESSAGE + "[0-9a-f]+\n");
        assertThat(runLines(added, "checksum", "--verify", "--hex-lines")).startsWith("state valid\nalgorithm crc32\n");
    }

    @Test
    void dropsDecimalHeadersAndKeepsTheMessage() {
        String line = "{\"payload\":\"61\",\"headers\":[[\"price\",\"decimal\",[2,1999]],"
                + "[\"l\",\"array\",[[\"decimal\",[2,1]]]],[\"k\",\"signedint\",5]]}";
        assertThat(runLines(line, "convert", "--from", "0-9-1", "--to", "mqtt5", "--routing-key", "k"))
                .isEqualTo(
                        "{\"qos\":0,\"topic\":\"k\",\"payload\":\"61\",\"props\":{\"User-Property\":[[\"k\",\"5\"]]}}\n");
        assertThat(runLines(line, "convert", "--from", "0-9-1", "--exchange", "e", "--routing-key", "k"))
                .endsWith("005374c10602a1016b5405" + "005375a00161\n");
    }

    @ParameterizedTest
    @CsvSource({
        "signedint, 2147483647, 2147483648",
        "unsignedint, 4294967295, -1",
        "byte, -128, 128",
        "unsignedbyte, 255, 256",
        "short, -32768, 32768",
        "unsignedshort, 65535, 65536",
        "long, 18446744073709551615, 18446744073709551616",
        "timestamp, 9007199254740991, 9223372036854775807"
    })
    void refusesANumberThatItsTypeCannotHold(String type, String held, String beyond) {
        String line = "{\"payload\":\"\",\"headers\":[[\"k\",\"" + type + "\",NUMBER]]}";
        String[] words = {"convert", "--from", "0-9-1", "--exchange", "e", "--routing-key", "k"};
        assertThat(runLines(line.replace("NUMBER", held), words)).startsWith("005370");
        assertThat(runLines(line.replace("NUMBER", beyond), words))
                .startsWith("at offset 0: expected a whole number of ")
                .endsWith(" but found " + beyond + "\n");
    }

    @Test
    void saysWhatFailedUnexpectedly() {
        InputStream failing = new FilterInputStream(InputStream.nullInputStream()) {
            @Override
            public byte[] readAllBytes() {
                throw new IllegalStateException("the reason");
            }
        };
        assertThat(run(failing, "inspect")).isEmpty();
        assertThat(code).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("postage amqp: internal error. Please report this bug, with the stack trace below\n"
                        + "java.lang.IllegalStateException: the reason\n\tat ");
    }
}
