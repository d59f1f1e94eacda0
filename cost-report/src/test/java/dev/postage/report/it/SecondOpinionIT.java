package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.programs.Summing;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --timed} on a real JIT. */
@Tag("ci")
@Tag("alone")
final class SecondOpinionIT {

    @Test
    void showsThatTheJitRemovesAnIteratorAndKeepsTheVerdict(@TempDir Path folder) throws Exception {
        String program = Summing.class.getName();
        String classes = Path.of("target", "test-classes").toAbsolutePath().toString();
        String options = "count --timed --at 1,100,200 --limit *:bytes<=100 --json result.json --inside ";
        String[] words = (options + program + "#handle -- -cp CLASSES " + program + " {n}").split(" ", -1);
        words[words.length - 3] = classes;

        String out = CommandLineRun.of(folder, words).ends(3).out();

        assertThat(out)
                .contains(
                        "Summing.handle(Summing.java:28) allocates long[]: 80 bytes, 1 object, 3 instructions (compiled: 80 bytes)")
                .containsPattern("allocates fewer bytes than were counted: .* instead of 112\\.")
                .contains("That is no more than the limit on bytes allows.", "processor time, measured");
        Result report = ReportDocument.read(Files.readString(folder.resolve("result.json")))
                .result();
        Timing.Side timed = report.rows().timings().get(0).now().orElseThrow();
        // the JIT finishes a little earlier in one JVM than in another
        assertThat(timed.bytes().mean().doubleValue()).isCloseTo(80, within(4.0));
    }
}
