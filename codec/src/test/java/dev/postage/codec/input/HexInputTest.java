package dev.postage.codec.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.codec.bytes.CodecException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Octets as programs print them; the dumps are what these programs made of the same file. */
class HexInputTest {
    private static final String HELLO = "005370c0020141005373c00401a1016d005375a00568656c6c6f";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00 53 75 A0",
                "00:53:75:a0",
                "00-53-75-A0",
                "0x005375a0",
                "0X00 0x53 0x75 0xa0",
                "0x0, 0x53, 0x75, 0xa0,",
                "char m[] = { 0x00, 0x53, 0x75, 0xa0 };",
                "{ /* Packet 4 */\n0x00, 0x53,\n0x75, 0xa0 };",
                "unsigned char m_bin[] = {\n  0x00, 0x53, 0x75,\n  0xa0\n};\nunsigned int m_bin_len = 4;",
                "\"\\x00\\x53\\x75\\xa0\"",
                "b'\\x00Su\\xa0'",
                "(4) \"\\x00Su\\xa0\"",
                "\ufeff0053 75a0\r\n",
                "\n# a comment\n005375a0\n\n"
            })
    void readsAMessageInEachForm(String text) throws Exception {
        assertThat(messages(text)).containsExactly("005375a0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // xxd
                """
                00000000: 0053 70c0 0201 4100 5373 c004 01a1 016d  .Sp...A.Ss.....m
                00000010: 0053 75a0 0568 656c 6c6f                 .Su..hello
                """,
                // hexdump -C
                """
                00000000  00 53 70 c0 02 01 41 00  53 73 c0 04 01 a1 01 6d  |.Sp...A.Ss.....m|
                00000010  00 53 75 a0 05 68 65 6c  6c 6f                    |.Su..hello|
                0000001a
                """,
                // Wireshark, with and without text
                """
                0000   00 53 70 c0 02 01 41 00 53 73 c0 04 01 a1 01 6d   .Sp...A.Ss.....m
                0010   00 53 75 a0 05 68 65 6c 6c 6f                     .Su..hello
                """,
                """
                0000   00 53 70 c0 02 01 41 00 53 73 c0 04 01 a1 01 6d
                0010   00 53 75 a0 05 68 65 6c 6c 6f
                """,
                // od -t x1, whose offsets are octal
                """
                0000000 00 53 70 c0 02 01 41 00 53 73 c0 04 01 a1 01 6d
                0000020 00 53 75 a0 05 68 65 6c 6c 6f
                0000032
                """,
                // tcpdump -X
                """
                \t0x0000:  0053 70c0 0201 4100 5373 c004 01a1 016d  .Sp...A.Ss.....m
                \t0x0010:  0053 75a0 0568 656c 6c6f                 .Su..hello
                """,
                // Netty
                """
                         +-------------------------------------------------+
                         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |
                +--------+-------------------------------------------------+----------------+
                |00000000| 00 53 70 c0 02 01 41 00 53 73 c0 04 01 a1 01 6d |.Sp...A.Ss.....m|
                |00000010| 00 53 75 a0 05 68 65 6c 6c 6f                   |.Su..hello      |
                +--------+-------------------------------------------------+----------------+
                """,
                // Format-Hex of PowerShell
                """
                   Label: m.bin

                          Offset Bytes                                           Ascii
                                 00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F
                          ------ ----------------------------------------------- -----
                0000000000000000 00 53 70 C0 02 01 41 00 53 73 C0 04 01 A1 01 6D .Sp...A.Ss.....m
                0000000000000010 00 53 75 A0 05 68 65 6C 6C 6F                   .Su..hello
                """
            })
    void putsTheRowsOfADumpTogether(String dump) throws Exception {
        assertThat(messages(dump)).containsExactly(HELLO);
        assertThat(messages(dump + dump + "00ff\n")).containsExactly(HELLO, HELLO, "00ff");
    }

    /** The text beside the octets may look like more of them. */
    @Test
    void takesNoTextForOctets() throws Exception {
        assertThat(messages("00000000: 6162 2063 6420 6566  ab cd ef\n")).containsExactly("6162206364206566");
        assertThat(messages("00000000  61 62 63 64 65 66 61 62  61 62                    |abcdefabab|\n"))
                .containsExactly("61626364656661626162");
        assertThat(messages("0000   20 61 62 20    ab \n")).containsExactly("20616220");
    }

    @Test
    void repeatsRowsThatAreLeftOut() throws Exception {
        String dump = "00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|\n*\n";
        assertThat(messages(dump + "00000040  01 |.|\n00000041\n")).containsExactly("00".repeat(64) + "01");
        assertThat(messages(dump + "00000030\n")).containsExactly("00".repeat(48));
    }

    @Test
    void saysWhatIsNoHexAndReadsTheNextMessage() throws Exception {
        assertThat(messages("""
                        AFNwwAIBQQBTc8AEAaEBbQBTdaAFaGVsbG8=
                        [0, 83, 112, 64]
                        0000000 5300 c070 0102 0041 7353 04c0 a101 6d01
                        0000010 5300 a075 6805 6c65 6f6c
                        000001a
                        0000   00 53 70 c0 02 01 41 00 53 73 c0 04 01 a1 01 6d
                        0020   00 53 75 a0 05 68 65 6c 6c 6f
                        00000000: 0053 7O c0
                        005
                        00\u00e4
                        *
                        00ff
                        """))
                .containsExactly(
                        "at offset 0: expected hex digits but found Base64 (decode it with base64 -d)",
                        "at offset 0: expected hex digits with 0x before each byte but found a list of numbers that may"
                                + " be decimal",
                        "at offset 0: expected a byte dump from 'hexdump -C' or xxd but found a dump of words",
                        "at offset 16: expected a row at offset 0010 but found one at 0020, so the dump is missing a"
                                + " row or repeats one",
                        "at offset 2: expected pairs of hex digits but found half a byte",
                        "at offset 1: expected pairs of hex digits but found half a byte",
                        "at offset 1: expected hex digits but found 'ä'",
                        "at offset 0: expected hex digits but found '*'",
                        "00ff");
    }

    /** A few digits may not cost the memory they claim. */
    @Test
    void refusesToRepeatWithoutEnd() throws Exception {
        assertThat(messages("0000000000000000 00\n*\nffffffffffffffff\n00ff"))
                .containsExactly(
                        "at offset 1: expected a row at offset 0001 but found one at ffffffffffffffff, so the dump is"
                                + " missing a row or repeats one",
                        "00ff");
        assertThat(messages("*\n*\n")).hasSize(2);
    }

    @Test
    void readsEveryOctetInEitherCase() throws Exception {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        String lower = HexFormat.of().formatHex(all);
        String upper = HexFormat.of().withUpperCase().formatHex(all);

        assertThat(messages(lower + "\n" + upper)).containsExactly(lower, lower);
    }

    /** The low byte of U+0130 is that of the digit 0, and U+FF10 is a full-width zero. */
    @Test
    void takesNoOtherCharacterForADigit() throws Exception {
        assertThat(messages("00\u01300\n00\uff100\n00g0\n000g"))
                .containsExactly(
                        "at offset 1: expected hex digits but found '\u0130'",
                        "at offset 1: expected hex digits but found '\uff10'",
                        "at offset 1: expected hex digits but found 'g'",
                        "at offset 1: expected pairs of hex digits but found half a byte");
    }

    @Test
    void readsAMillionOctetsOnALine() throws Exception {
        String digits = "0053".repeat(500_000);
        assertThat(messages(digits).get(0)).isEqualTo(digits);
        assertThat(messages("zz+/".repeat(500_000)).get(0)).contains("found Base64");
        assertThat(messages("0000  " + "00 ".repeat(500_000)).get(0)).isEqualTo("00".repeat(500_000));
    }

    @Test
    void skipsEachCommentInAnArrayButNoneThatIsLeftOpen() throws Exception {
        assertThat(messages("/**/ 0x00, /*/ 0x01, */ 0x53 /* end */")).containsExactly("0053");
        assertThat(messages("00 " + "/* ".repeat(300_000)))
                .containsExactly("at offset 1: expected hex digits but found '/'");
    }

    private static List<String> messages(String text) throws IOException, CodecException {
        HexInput hex = new HexInput(TextInput.utf8(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
        List<String> messages = new ArrayList<>();
        while (true) {
            try {
                var next = hex.next();
                if (next.isEmpty()) {
                    return messages;
                }
                messages.add(HexFormat.of().formatHex(next.get()));
            } catch (CodecException e) {
                messages.add(e.getMessage());
            }
        }
    }
}
