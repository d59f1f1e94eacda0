package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.threads.ThreadPerTestProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class LongSuiteIT {
    @Test
    void mergesNumberedThreadsBeforeTheirCountersFillTheHeap(@TempDir Path folder) throws IOException {
        String program = ThreadPerTestProgram.class.getName();
        Path out = folder.resolve("run.counts");
        String agent = "-javaagent:%s=out=%s,methods=on,test=%s#test".formatted(ChildRun.AGENT, out, program);
        List<String> command = List.of("-Xmx128m", agent, "-cp", ChildRun.programClassPath(), program);

        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "", ""));
        MetricTotals totals = new MetricTotals(CountsReader.read(out));
        assertThat(totals.snapshot(Mark.Kind.EXIT).threads().size()).isLessThan(ThreadPerTestProgram.TESTS / 2);
    }
}
