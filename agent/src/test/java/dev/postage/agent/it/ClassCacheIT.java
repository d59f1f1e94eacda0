package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged class cache only costs time: the agent says so, instruments its classes again, and counts the same. */
@Tag("each-jdk")
class ClassCacheIT {
    private static final String PROGRAM = "dev.postage.agent.programs.RegexProgram";
    private static final int UNITS = 2;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Test
    void aDamagedCacheIsIgnored() throws IOException {
        Path woven = folder.resolve("woven");
        ChildRun run = ChildRun.ofProgram(jdk, Mode.FIRST_COMPILER, PROGRAM, UNITS)
                .quick()
                .keeping(woven);
        AgentWindow first = units(run.counts(folder));
        byte[] damaged = Files.readAllBytes(woven);
        // in the middle stand the bytes of a class
        damaged[damaged.length / 2] ^= 4;
        Files.write(woven, damaged);
        Path out = folder.resolve("again.counts");
        ChildJvm.Ended ended = ChildJvm.run(run.jdk(), run.command(out), folder);
        assertThat(ended.exitCode()).isZero();
        assertThat(ended.err())
                .matches("postage agent, note: ignoring the class cache " + woven + " because "
                        + "it is damaged: its checksum is [0-9a-f]+ instead of [0-9a-f]+; delete the file\n");
        assertThat(units(CountsReader.read(out))).isEqualTo(first);
        assertThat(woven).hasBinaryContent(damaged);
    }

    private static AgentWindow units(RawCounts counts) {
        return AgentWindow.after(1, counts, "units");
    }
}
