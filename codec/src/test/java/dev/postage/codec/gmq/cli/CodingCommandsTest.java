package dev.postage.codec.gmq.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.codec.gmq.Vectors;
import dev.postage.codec.input.TextInput;
import dev.postage.codec.json.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** encode, decode and check as a user calls them. */
class CodingCommandsTest {
    private static final String POINT = "STRUCT point { INTEGER x; FENCE; REAL DEFAULT = 1.5 y; };";

    @TempDir
    Path folder;

    private record Result(int code, String out, String err) {
        List<String> lines() {
            return out.lines().toList();
        }
    }

    static List<Vectors.Case> cases() {
        return Vectors.cases();
    }

    @ParameterizedTest
    @CsvSource({
        "UINTEGER,8.0,8",
        "UINTEGER,8e0,8",
        "UINTEGER,80e-1,8",
        "UINTEGER,-0.0,0",
        "UINTEGER,0e99999999999999999999,0",
        "UINTEGER,1.8446744073709551615E19,18446744073709551615",
        "INTEGER,-0.8E+1,-8",
        "INTEGER,9007199254740993.0,9007199254740993"
    })
    void readsAWholeNumberInAnyNotation(String type, String written, String plain) throws Exception {
        Path idl = file("a.idl", "STRUCT a { " + type + " n; };");
        Result expected = encode(idl, "a", file("plain", "{\"n\":" + plain + "}"));

        assertThat(expected.code()).isZero();
        assertThat(encode(idl, "a", file("written", "{\"n\":" + written + "}"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "8.5|INTEGER without a fraction",
                "8.00000000000000000001|INTEGER without a fraction",
                "1e-99999999999999999999|INTEGER without a fraction",
                "1e300|INTEGER",
                "1e999999999|a number within the range of a double"
            })
    void refusesAnIntegerWithAFractionOrOutOfRange(String written, String expected) throws Exception {
        Result result =
                encode(file("a.idl", "STRUCT a { INTEGER n; };"), "a", file("value", "{\"n\":" + written + "}"));

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out() + result.err()).contains("expected " + expected + " but found " + written);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void codesTheRecordedCases(Vectors.Case one) throws Exception {
        Path value = file("value", one.value().toString());
        Result encoded = encode(one.idl(one.writer()), "root", value);
        assertThat(encoded).isEqualTo(new Result(0, one.hex() + System.lineSeparator(), ""));
        Path compact = file("compact", encoded.out());
        Path fixed = file(
                "fixed",
                encode(one.idl(one.writer()), "root", value, "--layout", "fixed")
                        .out());
        for (String reader : one.readers().keySet()) {
            for (Result decoded : List.of(
                    decode(one.idl(reader), "root", compact),
                    decode(one.idl(reader), "root", fixed, "--layout", "fixed"))) {
                assertThat(decoded.code()).isZero();
                assertThat(JsonReader.read(decoded.out()))
                        .isEqualTo(one.readers().get(reader));
            }
        }
        Path bare = file(
                "bare", encode(one.idl(one.writer()), "root", value, "--bare").out());
        assertThat(JsonReader.read(
                        decode(one.idl(one.writer()), "root", bare, "--bare").out()))
                .isEqualTo(one.value());
    }

    @Test
    void goesOnAfterALineThatIsWrongAndEndsWith1() throws IOException {
        Path idl = file("point.idl", POINT);
        Result decoded = decode(idl, "point", file("hex", "e106\ne206\n\ne10\nzz\na106680000000000000040\n"));
        assertThat(decoded.code()).isEqualTo(1);
        assertThat(decoded.lines())
                .containsExactly(
                        "{\"x\":3,\"y\":1.5}",
                        "{\"error\":\"at offset 2: expected the rest of a frame of 2 bytes but found the end of the"
                                + " input\",\"offset\":2}",
                        "{\"error\":\"at offset 1: expected pairs of hex digits but found half a byte\",\"offset\":1}",
                        "{\"error\":\"at offset 0: expected hex digits but found 'z'\",\"offset\":0}",
                        "{\"x\":3,\"y\":2.0}");
    }

    @Test
    void tellsWhichValueIsWrong() throws IOException {
        Path idl = file("point.idl", POINT);
        Result encoded = encode(idl, "point", file("json", "{\"x\":3}\n{\"x\":\"3\"}\n{}\n{\"x\":1,\"z\":1}\n{\n"));
        assertThat(encoded.code()).isEqualTo(1);
        assertThat(encoded.lines())
                .containsExactly(
                        "a10668000000000000f83f",
                        "{\"error\":\"at .x: expected INTEGER but found \\\"3\\\"\"}",
                        "{\"error\":\"expected the required member x but found none\"}",
                        "{\"error\":\"expected one of [x, y] but found the member z\"}",
                        "{\"error\":\"line 1, column 2: expected a member name in quotes on the same line (use jq -c)"
                                + " but found the end of the text\"}");
    }

    @Test
    void tellsWhatIsWrongWithTheCall() throws IOException {
        Path idl = file("point.idl", POINT);
        Path lines = file("lines", "");
        assertThat(decode(idl, "line", lines).err())
                .startsWith("gmq: there is no type line in " + idl + "; its types are [point]")
                .contains(
                        "postage gmq decode --idl FILE --type NAME [--layout compact|fixed] [--bare] --json --hex-lines FILE");
        Result wrong = decode(file("wrong.idl", "STRUCT point { INT x; };"), "point", lines);
        assertThat(wrong.code()).isEqualTo(2);
        assertThat(wrong.err()).contains("wrong.idl:1:16: 'INT' is not a type: write ");
        assertThat(run("decode", "--json", "--json").err()).startsWith("gmq: --json is given twice");
        assertThat(run("encode").err()).startsWith("gmq: --idl is required");
        assertThat(encode(idl, "point", folder.resolve("none")).err())
                .startsWith("gmq: " + folder.resolve("none") + " does not exist");
    }

    @Test
    void checksWhetherASchemaExtendsAnother() throws IOException {
        Path old = file("old.idl", "STRUCT point { INTEGER x; };");
        Path extended = file("new.idl", POINT);
        assertThat(run("check", old.toString(), extended.toString()))
                .isEqualTo(
                        new Result(0, extended + " is a compatible extension of " + old + System.lineSeparator(), ""));
        assertThat(run("check", extended.toString(), old.toString()))
                .isEqualTo(new Result(
                        1,
                        old
                                + ":1:8: struct point, member y was moved or removed: restore it, and add new members"
                                + " at the end, after a new FENCE"
                                + System.lineSeparator(),
                        ""));
    }

    @Test
    void aRealProcessWritesTheBytesAndEndsWithTheCode() throws Exception {
        Path idl = file("text.idl", "STRUCT t { CHARACTER-STRING s; };");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                new File(GmqMain.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                        .toString(),
                "dev.postage.codec.gmq.cli.GmqMain"));
        command.addAll(List.of("decode", "--idl", idl.toString(), "--type", "t", "--json", "--hex-lines", "-"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        process.getOutputStream().write("e302c3a9\nc0\n".getBytes(StandardCharsets.US_ASCII));
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(out.lines())
                .containsExactly(
                        "{\"s\":\"é\"}",
                        "{\"error\":\"at offset 1: expected a frame but found the end of the input\",\"offset\":1}");
        assertThat(process.exitValue()).isEqualTo(1);
    }

    /** Bytes that are no UTF-8 must spoil their own line alone, and not become another character of a message. */
    @Test
    void refusesALineThatIsNotUtf8AndReadsTheOthers() throws IOException {
        Path idl = file("text.idl", "STRUCT t { CHARACTER-STRING s; };");
        byte[] json = "{\"s\":\"\u00ff\"}\n{\"s\":\"a\"}\n".getBytes(StandardCharsets.ISO_8859_1);
        Result encoded = encode(idl, "t", Files.write(folder.resolve("json"), json));
        assertThat(encoded.code()).isEqualTo(1);
        assertThat(encoded.lines())
                .containsExactly(
                        "{\"error\":\"at offset 6: expected UTF-8 text but found another encoding or binary data\"}",
                        "e20161");
        byte[] hex = "e2\u00e90161\ne20161\n".getBytes(StandardCharsets.ISO_8859_1);
        Result decoded = decode(idl, "t", Files.write(folder.resolve("hex"), hex));
        assertThat(decoded.code()).isEqualTo(1);
        assertThat(decoded.lines())
                .containsExactly(
                        "{\"error\":\"at offset 1: expected hex digits but found another encoding or binary data\",\"offset\":1}",
                        "{\"s\":\"a\"}");
    }

    @Test
    void namesAFileThatIsNoText() throws IOException {
        Path idl = Files.write(folder.resolve("idl"), new byte[] {' ', (byte) 0xc3});
        assertThat(run("check", idl.toString(), idl.toString()))
                .isEqualTo(new Result(
                        2,
                        "",
                        "gmq: " + idl + ", line 1: this is not valid UTF-8. Save the file as UTF-8"
                                + System.lineSeparator() + "  postage gmq check OLD NEW" + System.lineSeparator()));
        assertThat(run("check", folder.toString(), idl.toString()).err())
                .startsWith("gmq: " + folder + " is a folder, not a file");
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static Result encode(Path idl, String type, Path lines, String... more) {
        return code(List.of("encode", "--idl", idl.toString(), "--type", type, "--json-lines", lines.toString()), more);
    }

    private static Result decode(Path idl, String type, Path lines, String... more) {
        return code(
                List.of("decode", "--idl", idl.toString(), "--type", type, "--json", "--hex-lines", lines.toString()),
                more);
    }

    private static Result code(List<String> arguments, String... more) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of(more));
        return run(all.toArray(String[]::new));
    }

    private static Result run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = GmqMain.execute(
                List.of(arguments),
                TextInput::utf8,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
