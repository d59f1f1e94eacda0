package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ThreadCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("each-jdk")
@Tag("ci")
class LookupClassesIT {
    private static final String PROGRAM = "dev.postage.agent.traces.LookupProgram";

    @Test
    void aClassDefinedThroughALookupIsCountedOnce(@TempDir Path folder) throws IOException {
        TestJdk jdk = TestJdk.tested();
        List<String> options = List.of("pin=on", "inside=" + PROGRAM + "$Proxy#run");
        RawCounts counts = new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, PROGRAM, List.of())
                .quick()
                .counts(folder);
        assertThat(counts.snapshots().get(counts.snapshots().size() - 1).threads())
                .flatExtracting(ThreadCounts::methods)
                .filteredOn(method ->
                        counts.methods().get(method.method()).className().startsWith(PROGRAM))
                .extracting(MethodCounts::instructions, MethodCounts::blocks, MethodCounts::bytes)
                .containsExactly(tuple(5L, 1L, 32L));
    }
}
