package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Bytes are those of the running VM under each collector and each layout of objects. Held against it is what the VM
 * itself says of the thread in a JVM without the agent.
 */
@Tag("each-jdk")
@Tag("ci")
class FlagsIT {
    private static final String SERIAL = "-XX:+UseSerialGC";

    private static AgentWindow reference;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    /** What the same work takes under the first collector, without bytes. This run also verifies the JDK's classes. */
    @BeforeAll
    static void countTheWork(@TempDir Path folder) throws IOException {
        reference = AllocationsRun.count(TestJdk.tested(), SERIAL + " " + ChildRun.VERIFY_ALL, folder);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"-XX:+UseG1GC", SERIAL + " -XX:ObjectAlignmentInBytes=16"})
    void countsTheBytesOfThisVmAndTheSameWork(String flags) throws IOException {
        check(flags);
    }

    @Test
    void doesSoWithACollectorThatColoursPointers() throws IOException {
        check("-XX:+UseZGC");
    }

    @Tag("not-on-17")
    @Test
    void doesSoWithCompactObjectHeaders() throws IOException {
        check(SERIAL + " -XX:+UseCompactObjectHeaders");
    }

    @Tag("by-hand")
    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                SERIAL,
                "-XX:+UseParallelGC",
                "-XX:+UseShenandoahGC",
                SERIAL + " -XX:-UseCompressedOops",
                SERIAL + " -XX:-UseCompressedClassPointers",
                SERIAL + " -XX:-UseCompressedOops -XX:-UseCompressedClassPointers",
                SERIAL + " -XX:ObjectAlignmentInBytes=32"
            })
    void doesSoWithTheOtherCollectorsAndLayouts(String flags) throws IOException {
        check(flags);
    }

    @Tag("by-hand")
    @Tag("not-on-17")
    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "-XX:+UseZGC -XX:+UseCompactObjectHeaders",
                SERIAL + " -XX:+UseCompactObjectHeaders -XX:ObjectAlignmentInBytes=16"
            })
    void doesSoWithCompactObjectHeadersInOtherPlaces(String flags) throws IOException {
        check(flags);
    }

    private void check(String flags) throws IOException {
        AllocationsRun run = AllocationsRun.of(jdk, flags, folder);
        Cost counted = run.counted().cost();

        assertThat(counted.vmBytes()).as("bytes the VM made of its own accord").isZero();
        assertThat(counted.bytes()).isEqualTo(run.asked("total"));
        for (String kind : AllocationsRun.KINDS_OF_ONE_METHOD) {
            assertThat(run.bytesOf(kind)).as(kind).isEqualTo(run.asked(kind));
        }
        assertThat(counted.instructions()).isEqualTo(reference.cost().instructions());
        assertThat(counted.blocks()).isEqualTo(reference.cost().blocks());
    }
}
