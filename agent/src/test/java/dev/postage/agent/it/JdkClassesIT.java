package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classes of the JDK that were instrumented beforehand count what those count that are instrumented when they are loaded. */
@Tag("ci")
class JdkClassesIT {
    private static final String PROGRAM = "dev.postage.agent.programs.CollectionsProgram";
    private static final int UNITS = 20;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void countTheSame() throws IOException {
        ChildRun plain = ChildRun.ofProgram(jdk, Mode.FIRST_COMPILER, PROGRAM, UNITS);
        Path all = newFolder().resolve("woven");
        AgentWindow without = AgentWindow.after(10, plain.keeping(all).counts(newFolder()), "units");

        Path record = newFolder().resolve("woven");
        RawCounts counts = plain.withJdkCache().keeping(record).counts(newFolder());
        AgentWindow with = AgentWindow.after(10, counts, "units");
        assertThat(with.cost()).isEqualTo(without.cost());
        assertThat(with.differencesTo(without)).isEmpty();
        assertThat(counts.coverage().failed()).isEmpty();
        // what is instrumented beforehand is not kept again
        assertThat(Files.size(record)).isPositive().isLessThan(Files.size(all) / 2);
    }

    @Test
    void aDeliveryInTheJdkIsCounted() throws IOException {
        ChildRun run = new ChildRun(
                jdk,
                ChildRun.ofProgram(jdk, Mode.FIRST_COMPILER, PROGRAM, UNITS).flags(),
                List.of("delivery=java.util.ArrayDeque#addLast", "pin=on"),
                PROGRAM,
                List.of(Integer.toString(UNITS)));
        long expected = run.counts(newFolder()).deliveries();
        assertThat(expected).isPositive();
        assertThat(run.withJdkCache().counts(newFolder()).deliveries()).isEqualTo(expected);
    }

    private Path newFolder() throws IOException {
        return Files.createTempDirectory(folder, "run");
    }
}
