package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With another agent before or after this one a program does what it does with the other one alone. */
@Tag("ci")
class OtherAgentsIT {
    /** Most runs load ByteBuddy, which only the first of them has to instrument. */
    @TempDir
    private static Path classCache;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @EnumSource(
            value = OtherAgentKind.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"OPENTELEMETRY"})
    void theOtherAloneHasTheProgramPrintThis(OtherAgentKind kind) throws IOException {
        run(kind, List.of(kind.word(folder)));
    }

    /** What a call of the advised method executes: 4 instructions of its own, and what the other agent adds. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({
        "BYTE_BUDDY, before, 12",
        "BYTE_BUDDY, after, 12",
        // what can change classes again is asked in the order of the command line, the others before all of these
        "RETRANSFORMING, before, 12",
        "RETRANSFORMING, after, 4"
    })
    void leavesTheProgramAsTheOtherMadeItAndCountsWhatItAdds(OtherAgentKind kind, String place, int instructions)
            throws IOException {
        RawCounts counts = both(kind, place);
        assertThat(instructions(counts, "advised")).isEqualTo(20L * instructions);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"before", "after"})
    void neverCountsTheProbesOfJacoco(String place) throws IOException {
        Path out = folder.resolve("run.counts");
        String jacoco = OtherAgentKind.JACOCO.word(folder);
        String own = own(OtherAgentKind.JACOCO, out);
        run(OtherAgentKind.JACOCO, place.equals("before") ? List.of(jacoco, own) : List.of(own, jacoco));

        RawCounts counts = CountsReader.read(out);
        assertThat(instructions(counts, "advised")).isEqualTo(20L * 4);
        assertThat(counts.fingerprint()).containsEntry("other.agents", "");
        assertThat(counts.coverage().failed()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(names = {"MOCKITO", "OPENTELEMETRY"})
    void leavesTheProgramAsOneBeforeItMadeIt(OtherAgentKind kind) throws IOException {
        both(kind, "before");
    }

    @Tag("by-hand")
    @ParameterizedTest(name = "{0}")
    @EnumSource(names = {"MOCKITO", "OPENTELEMETRY"})
    void leavesTheProgramAsOneAfterItMadeIt(OtherAgentKind kind) throws IOException {
        both(kind, "after");
    }

    @Tag("each-jdk")
    @Test
    void namesAnAgentThatJoinsLater() throws IOException {
        Path out = folder.resolve("run.counts");
        run(OtherAgentKind.MOCKITO, List.of("-Djdk.attach.allowAttachSelf=true", own(OtherAgentKind.MOCKITO, out)));
        assertThat(CountsReader.read(out).fingerprint().get("other.agents"))
                .matches("byte-buddy-agent-[0-9.]+\\.jar \\(attached\\)");
    }

    private RawCounts both(OtherAgentKind kind, String place) throws IOException {
        Path out = folder.resolve("run.counts");
        String other = kind.word(folder);
        run(kind, place.equals("before") ? List.of(other, own(kind, out)) : List.of(own(kind, out), other));
        RawCounts counts = CountsReader.read(out);
        assertThat(counts.fingerprint())
                .containsEntry("other.agents", kind.jarName() + " (" + place + ")")
                .containsEntry("other.agents.arguments", other.replaceFirst("=.*", "=***"));
        assertThat(counts.coverage().failed())
                .extracting(Coverage.Uncounted::reason)
                .noneMatch(reason -> reason.startsWith("the agent never saw it"));
        return counts;
    }

    private String own(OtherAgentKind kind, Path out) throws IOException {
        return "-javaagent:" + ChildRun.AGENT + "=out=" + out + ",pin=on,woven=" + classCache + ","
                + JdkCache.pinned(jdk, kind.changesJdk()).option();
    }

    private void run(OtherAgentKind kind, List<String> agents) throws IOException {
        List<String> command = new ArrayList<>(Mode.FIRST_COMPILER.flags(jdk.feature()));
        command.addAll(ChildRun.COMMON_FLAGS);
        if (!kind.changesJdk() || agents.size() == 1) {
            // either the JDK's classes are as in other tests, or Postage is not there
            command.remove(ChildRun.VERIFY_ALL);
        }
        command.addAll(kind.flags());
        command.add(PinnedBase.flag(jdk));
        command.addAll(agents);
        command.addAll(List.of("-cp", kind.classPath(), kind.program()));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(kind.ownWords(ended.err())).as("standard error").isEmpty();
        assertThat(ended.out()).isEqualTo(kind.printed());
    }

    private static long instructions(RawCounts counts, String method) {
        return counts.snapshots().get(counts.snapshots().size() - 1).threads().stream()
                .flatMap(thread -> thread.methods().stream())
                .filter(found -> counts.methods().get(found.method()).name().equals(method))
                .mapToLong(MethodCounts::instructions)
                .sum();
    }
}
