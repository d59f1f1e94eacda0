package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.ThreadMXBean;
import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty or damaged class cache only costs time. */
@Tag("ci")
class ClassCacheIT {
    private static final String PROGRAM = "dev.postage.agent.programs.RegexProgram";
    private static final int UNITS = 2;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Test
    void aDamagedCacheIsIgnored() throws IOException {
        Path classCache = folder.resolve("woven");
        ChildRun run = ChildRun.ofProgram(jdk, Mode.FIRST_COMPILER, PROGRAM, UNITS)
                .quick()
                .keeping(classCache);
        AgentWindow first = units(run.counts(folder));
        byte[] damaged = Files.readAllBytes(classCache);
        // in the middle stand the bytes of a class
        damaged[damaged.length / 2] ^= 4;
        Files.write(classCache, damaged);
        Path out = folder.resolve("again.counts");
        ChildJvm.Ended ended = ChildJvm.run(run.jdk(), run.command(out), folder);
        assertThat(ended.exitCode()).isZero();
        assertThat(ended.err())
                .matches("postage agent, note: ignoring the class cache " + classCache + " because "
                        + "it is damaged: its checksum is [0-9a-f]+ instead of [0-9a-f]+; delete the file\n");
        assertThat(units(CountsReader.read(out))).isEqualTo(first);
        assertThat(classCache).hasBinaryContent(damaged);
    }

    @Tag("each-jdk")
    @Test
    void anEmptyCacheLeavesTheProgramItsIdentityHashCodes() throws IOException {
        ChildRun run = new ChildRun(
                        jdk,
                        List.of(PinnedBase.flag(jdk), "-XX:TieredStopAtLevel=1"),
                        List.of("pin=on", "unit=instructions"),
                        NextHashCode.class.getName(),
                        List.of())
                .quick()
                .keeping(folder.resolve("cache"));
        List<String> command = run.command(folder.resolve("run.counts"));
        command.add(command.indexOf("-cp"), "-XX:hashCode=3");
        String withEmptyCache = ChildJvm.run(jdk, command, folder).out();
        Files.delete(folder.resolve("run.counts"));
        assertThat(folder.resolve("cache")).isNotEmptyFile();
        assertThat(ChildJvm.run(jdk, command, folder).out()).matches("\\d+\n").isEqualTo(withEmptyCache);
    }

    /** Otherwise the collections would come at other points of the program, and clear other weak references. */
    @Tag("each-jdk")
    @Test
    void takingClassesFromAnEarlierCacheAllocatesAsMuchAsInstrumentingThem() throws IOException {
        Path cache = folder.resolve("cache");
        long instrumenting = allocatedBytes(cache);
        long readOnly = allocatedBytes(cache);
        Files.move(cache, folder.resolve("cache" + InstrumentedClassCache.EARLIER));

        long fromEarlier = allocatedBytes(cache);

        assertThat(readOnly).isLessThan(instrumenting / 2);
        assertThat(fromEarlier).isCloseTo(instrumenting, withinPercentage(0.2));
    }

    private long allocatedBytes(Path cache) throws IOException {
        ChildRun run = new ChildRun(
                        jdk,
                        List.of(PinnedBase.flag(jdk), "-XX:TieredStopAtLevel=1"),
                        List.of("pin=on", "unit=instructions"),
                        AllocatedBytes.class.getName(),
                        List.of())
                .quick()
                .keeping(cache);
        Path out = Files.createTempDirectory(folder, "run").resolve("counts");
        return Long.parseLong(ChildJvm.run(jdk, run.command(out), folder).out().strip());
    }

    @Test
    void oneCacheServesDifferentDeliveryPoints() throws IOException {
        ChildRun run = ChildRun.ofProgram(jdk, Mode.FIRST_COMPILER, PROGRAM, UNITS)
                .quick()
                .keeping(folder.resolve("cache"));
        ChildRun ofMain = new ChildRun(
                jdk,
                run.flags(),
                run.agentOptions().stream()
                        .map(option -> option.replace("#unit", "#main").replace("expect=" + UNITS, "expect=1"))
                        .toList(),
                PROGRAM,
                run.arguments(),
                false);

        assertThat(ofMain.counts(Files.createDirectory(folder.resolve("main"))).deliveries())
                .isEqualTo(1);
        assertThat(run.counts(folder).deliveries()).isEqualTo(UNITS);
    }

    /** Prints what its thread allocates, including the agent's work, while it loads a library. */
    static final class AllocatedBytes {
        private AllocatedBytes() {}

        public static void main(String[] arguments) throws IOException {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            new ObjectMapper().readTree("{}");
            System.out.println(threads.getCurrentThreadAllocatedBytes() - before);
        }
    }

    /** Loads a library whose seeds the agent fixes. */
    static final class NextHashCode {
        private NextHashCode() {}

        public static void main(String[] arguments) throws IOException {
            new JsonFactory().createParser("{}").close();
            System.out.println(new Object().hashCode());
        }
    }

    private static AgentWindow units(RawCounts counts) {
        return AgentWindow.after(1, counts, "units");
    }
}
