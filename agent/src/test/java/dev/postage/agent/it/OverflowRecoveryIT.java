package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.RawCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stack overflow can strike inside any of the agent's calls, and must not affect the tests that follow. */
@Tag("ci")
class OverflowRecoveryIT {
    private static final long ROUNDS = 40;

    /** On its way back, {@code climb} calls once more at each depth, so each frame of the agent overflows in turn. */
    private static final String MAIN = """
            public class Pit {
                static int fall(int depth) { return fall(depth + 1) + twice(depth); }
                static int climb(int n) {
                    try { return climb(n + 1); } catch (StackOverflowError full) { return add(n); }
                }
                static int add(int n) { return twice(n) + twice(n); }
                static int twice(int n) { return 2 * n; }
            }
            """;

    private static final String TESTS = """
            public class PitTest {
                @interface Case {}
                int padding;
                @Case void falls() { overflow(padding, 0, false); }
                @Case void climbs() { overflow(padding, 0, true); }
                @Case void adds() { Pit.add(1); }
                void setUp() { overflow(padding, 0, true); }
                void overflow(int frames, long filler, boolean climbs) {
                    try {
                        if (frames > 0) overflow(frames - 1, filler, climbs);
                        else if (climbs) Pit.climb(0);
                        else Pit.fall(0);
                    } catch (StackOverflowError expected) {}
                }
                public static void main(String[] arguments) {
                    for (PitTest test = new PitTest(); test.padding < %d; test.padding++) {
                        test.falls(); test.adds(); test.climbs(); test.adds(); test.setUp(); test.adds();
                    }
                }
            }
            """.formatted(ROUNDS);

    @TempDir
    private Path folder;

    @Test
    void aLaterTestKeepsItsCountsAtWhateverDepthTheStackOverflows() throws IOException {
        String classPath = folder.resolve("test-classes") + File.pathSeparator + folder.resolve("classes");
        compile("Pit.java", MAIN, "classes", classPath);
        compile("PitTest.java", TESTS, "test-classes", classPath);
        Path out = folder.resolve("run.counts");
        List<String> command = List.of(
                "-Xss400k",
                // without inlining, each call of the agent needs more stack than its caller
                "-XX:TieredStopAtLevel=1",
                "-XX:-Inline",
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=exclude,*PostageMethodMeter::*",
                "-javaagent:%s=out=%s,%s,methods=on,test=@PitTest$Case"
                        .formatted(ChildRun.AGENT, out, GrowingCache.option(TestJdk.tested())),
                "-cp",
                classPath,
                "PitTest");
        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "", ""));

        RawCounts counts = CountsReader.read(out);
        assertThat(counts.points())
                .extracting(test -> test.sourceName() + " " + test.runs())
                .containsExactly("adds " + 3 * ROUNDS, "climbs " + ROUNDS, "falls " + ROUNDS);
        CodeCounts.Point adds = counts.code().orElseThrow().points().get(0);
        assertThat(adds.problem()).isEmpty();
        assertThat(adds.inclusive())
                .extracting(cost -> cost.method().name(), InclusiveCost::entries, InclusiveCost::instructions)
                .containsExactlyInAnyOrder(
                        tuple("add", 3 * ROUNDS, 3 * ROUNDS * 14), tuple("twice", 6 * ROUNDS, 6 * ROUNDS * 4));
    }

    private void compile(String name, String text, String into, String classPath) throws IOException {
        String source = Files.writeString(folder.resolve(name), text).toString();
        String target = folder.resolve(into).toString();
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "--release", "17", "-cp", classPath, "-d", target, source))
                .isZero();
    }
}
