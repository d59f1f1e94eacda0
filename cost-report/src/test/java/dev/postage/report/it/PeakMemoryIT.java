package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The peak of a program that is known by construction: each row takes 1,000 bytes, its link 24, and the start of a
 * chain 2,000.
 */
@Tag("ci")
final class PeakMemoryIT {
    private static final String ROWS = """
            public final class Rows {
                static Object last;

                public static void main(String[] args) {
                    int messages = Integer.parseInt(args[1]);
                    int rows = Integer.parseInt(args[2]);
                    for (int i = 0; i < messages; i++) {
                        boolean streams = args[0].equals("stream") || (args[0].equals("mixed") && i % 10 != 7);
                        handle(streams, args[0].equals("rare") && i % 10 == 7 ? 10 * rows : rows);
                    }
                }

                static void handle(boolean streams, int rows) {
                    Object[] kept = streams ? null : new Object[496];
                    for (int i = 0; i < rows; i++) {
                        byte[] row = new byte[984];
                        kept = new Object[] {streams ? null : kept, row};
                        last = kept;
                    }
                    last = null;
                }
            }
            """;

    /** Takes only two JVMs before the one that measures the peak. */
    private static final String FEW = "--at 4,8 --delivery Rows#handle ";

    private static final Pattern PEAK =
            Pattern.compile("Peak memory: ([\\d,]+) bytes(?: exactly|, or up to ([\\d,]+) more)");

    @TempDir
    private Path folder;

    @BeforeEach
    void compile() throws IOException {
        Sources.compile(folder.resolve("classes"), ".", Map.of("Rows", ROWS), "--release", "17");
    }

    @Tag("each-jdk")
    @ParameterizedTest
    @CsvSource({
        "buffer, '', 104400, 102400",
        "buffer, --delivery=Rows#handle, 104400, 102400",
        "stream, '', 2048, 102400",
        "mixed, --inside=Rows#handle, 104400, 102400",
        "rare, '', 1026000, 1024000"
    })
    void theTruePeakIsWithinTheStatedError(String way, String option, long truth, long allocated) throws IOException {
        // with --varies, no run is repeated as a control
        String options = "--at 40,80 --varies --metric peak.bytes " + option;
        String out = count(options, "Rows " + way + " {n} 100").ends(0).out();

        Matcher peak = PEAK.matcher(out);
        assertThat(peak.find()).as(out).isTrue();
        long bytes = number(peak.group(1));
        long error = peak.group(2) == null ? 0 : number(peak.group(2));
        assertThat(truth).isBetween(bytes, bytes + error);
        assertThat(error).isLessThanOrEqualTo(allocated / 32);
        assertThat(out).contains("It was allocated by:\n  Rows.handle(Rows.java:16)");
    }

    @Test
    void bufferingFailsAgainstABaselineThatStreamedAsManyBytes() throws IOException {
        count(FEW + "--metric peak.bytes --save-baseline main", "Rows {env:WAY} {n} 100")
                .ends(0);
        count(FEW + "--baseline main", "Rows stream {n} 100").ends(0);

        assertThat(count(FEW + "--baseline main", "Rows buffer {n} 100").ends(3).out())
                .contains("bytes alive instead of 2,0", "Rows.handle(Rows.java:16)");
    }

    @Test
    void aConstantLimitGuardsStreaming() throws IOException {
        String options = FEW + "--sizes 10,20,40,80 --limit *:peak.bytes<=constant";

        count(options, "Rows stream {n} {size}").ends(0);
        assertThat(count(options, "Rows buffer {n} {size}").ends(3).out())
                .contains("Linear instead of constant: ", "1,024 per item");
    }

    @Test
    void aLimitThatCannotBeMeasuredDoesNotPass() throws IOException {
        CommandLineRun run = count(FEW + "--limit *:peak.bytes<=1000000", "-XX:+DisableExplicitGC Rows buffer {n} 100");

        assertThat(run.ends(4).out()).contains("-XX:+DisableExplicitGC");
    }

    private CommandLineRun count(String options, String arguments) throws IOException {
        String[] words = ("count --no-lines " + options + " -- -cp classes " + arguments).split(" +");
        // for an argument that stands for the code, which a baseline must not record as input
        return CommandLineRun.of(folder, Map.of("WAY", "stream"), console -> console.execute(words));
    }

    private static long number(String text) {
        return Long.parseLong(text.replace(",", ""));
    }
}
