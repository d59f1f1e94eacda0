package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.services.HotSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM with buffers counts the same as one that only has pages. */
@Tag("ci")
@Tag("each-jdk")
class BuffersIT {
    private static final String SUITE = HotSuite.class.getName();

    /** The index of the hot test, which is sorted after the one in the library. */
    private static final int CHECK = 1;

    @TempDir
    private Path folder;

    @Test
    void countsAreTheSameWithEnoughBuffersTooFewOrNone() throws IOException {
        RawCounts onPages = run("-Xmx1g", ",metrics=locks.instructions");
        for (String heap : List.of("-Xmx1g", "-Xmx48m")) {
            RawCounts buffered = run(heap, "");
            PointCounts test = buffered.points().get(CHECK);
            assertThat(test.later())
                    .as(heap)
                    .isEqualTo(onPages.points().get(CHECK).later());
            assertThat(test.lowest()).as(heap).isEqualTo(test.highest());
            assertThat(ShopRun.calls(test.later().extra())).isEqualTo(HotSuite.RUNS);
            assertThat(callsOfWorkers(buffered)).as(heap).isEqualTo(2L * HotSuite.RUNS);
            assertThat(buffered.code().orElseThrow().points())
                    .as(heap)
                    .usingRecursiveFieldByFieldElementComparatorOnFields("uses", "laterOneTime")
                    .containsExactlyElementsOf(onPages.code().orElseThrow().points());
        }
    }

    private static long callsOfWorkers(RawCounts counts) {
        return counts.snapshots().get(0).threads().stream()
                .filter(thread -> thread.name().equals("worker"))
                .flatMap(thread -> thread.methods().stream())
                .mapToLong(method -> ShopRun.calls(method.extra()))
                .sum();
    }

    private RawCounts run(String heap, String options) throws IOException {
        Path out = folder.resolve("suite.counts");
        String agent = "-javaagent:%s=out=%s,metrics=calls(%3$s#work),test=%3$s#check,test=%4$s#parseLong"
                .formatted(ChildRun.AGENT, out, SUITE, NumberInput.class.getName());
        List<String> command =
                List.of(heap, "-XX:+UseSerialGC", agent + options, "-cp", ChildRun.programClassPath(), SUITE);
        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "", ""));
        return CountsReader.read(out);
    }
}
