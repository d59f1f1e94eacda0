package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.CompiledDetails;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict on edits that the optimising compiler makes free or expensive. */
@Tag("ci")
final class CompiledCodeIT {
    private static final String SOURCE = """
            package shop;
            public final class Till {
                static final class Cursor { int at; }
                record Coin(int cents) {}
                static Object last;
                static long total;
                public static void main(String[] arguments) {
                    for (int left = Integer.parseInt(arguments[0]); left > 0; left--) {
                        handle("1234567890");
                    }
                }
                static void handle(String digits) {
                    Cursor in = new Cursor();
                    while (in.at < digits.length()) total += digit(in, digits);
                    /*HANDLE*/
                }
                static int digit(Cursor in, String digits) {
                    if (in.at < 0) { /*DIGIT*/ }
                    return digits.charAt(in.at++) - '0';
                }
            }
            """;

    private static final String PROGRAM = " -- -cp classes shop.Till {n}";

    @TempDir
    private Path folder;

    @Test
    void waivesAnObjectThatIsRemovedAndNamesACliff() throws IOException, DocumentException {
        build(SOURCE);
        run("init" + PROGRAM).ends(0);

        build("// a comment\n" + SOURCE);
        assertThat(check(0).survivors()).as("no further JVM has run").isEmpty();

        build(SOURCE.replace("/*HANDLE*/", "total += new Coin(in.at).cents();"));
        assertThat(run("check").ends(0).out()).contains("the JIT removes the new objects");

        build(SOURCE.replace("/*HANDLE*/", "last = new Coin(in.at);"));
        assertThat(run("check").ends(3).out()).contains("Till.java:15", "(compiled: 16 bytes)");

        build(SOURCE.replace("/*HANDLE*/", "if (total < 45 * 5_000) last = new Coin(in.at);"));
        assertThat(run("check --no-lines").ends(3).out())
                .as("only early messages allocate")
                .contains("2 objects instead of 1");

        build(SOURCE.replace("/*DIGIT*/", "total++;".repeat(50)));
        assertThat(run("check").ends(3).out())
                .contains("Till.digit has grown past 325 bytes and is no longer inlined, so the Cursor of line 13");
        run("check --accept").ends(0);
        assertThat(check(0).escapes()).isFalse();

        build(SOURCE.replace("/*DIGIT*/", "total++;".repeat(1_000)));
        assertThat(run("check").ends(3).out()).contains("Till.digit is now too long to be compiled");
    }

    @Test
    void aLimitLeavesOutTheCopyOfAReplayedMessage() throws IOException {
        Files.writeString(folder.resolve("day.txt"), "1234567890\n9876543210\n");
        build(SOURCE.replace("/*HANDLE*/", "last = new Coin(in.at);"));

        String out =
                run("count --lines --limit *:compiled.bytes<=15 --replay day.txt --delivery shop.Till#handle -- -cp classes")
                        .ends(3)
                        .out();
        assertThat(out).contains("really allocates 16 bytes, but the limit is 15");
    }

    @Test
    void aProgramThatStopsEarlyHasNoFigure() throws IOException {
        build(SOURCE.replace("Integer.parseInt(arguments[0])", "Math.min(5_000, Integer.parseInt(arguments[0]))"));

        assertThat(run("count --no-lines --limit *:compiled.bytes<=0" + PROGRAM)
                        .ends(4)
                        .out())
                .contains("messages when it was asked for 22000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.nio.file.Files.writeString(java.nio.file.Path.of(\"touched\"), \"\");",
                "new java.io.FileOutputStream(\"touched\").close();",
                "new ProcessBuilder(\"touch\", \"touched\").start().waitFor();",
                "new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress()).close();"
            })
    void aProgramIsStoppedBeforeALateContact(String contact) throws IOException {
        build(late(contact));

        assertThat(run("count --no-lines --limit *:compiled.bytes<=0" + PROGRAM)
                        .ends(4)
                        .out())
                .contains("was stopped before it wrote a file");
        assertThat(folder.resolve("touched")).doesNotExist();
    }

    @Test
    void aLateTemporaryFileIsNoContact() throws IOException {
        build(late("java.nio.file.Files.delete(java.nio.file.Files.createTempFile(null, null));"));

        run("count --no-lines --limit *:compiled.bytes<=0" + PROGRAM).ends(0);
    }

    /** The source with a statement that only message 5,000 runs. */
    private static String late(String statement) {
        String call = "try { if (total == 45 * 5_000) " + statement + " } catch (Exception e) { System.exit(1); }";
        return SOURCE.replace("handle(\"1234567890\");", "handle(\"1234567890\");" + call);
    }

    private CompiledDetails check(int exitCode) throws IOException, DocumentException {
        run("check --json result.json").ends(exitCode);
        Result result = ReportDocument.read(Files.readString(folder.resolve("result.json")))
                .result();
        return result.measured().getFirst().metricDetails().compiledCode().orElseThrow();
    }

    private void build(String source) throws IOException {
        Sources.compile(folder.resolve("classes"), ".", Map.of("Till", source));
    }

    private CommandLineRun run(String words) throws IOException {
        return CommandLineRun.of(folder, words.split(" "));
    }
}
