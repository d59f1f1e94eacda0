package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every class of the JDK and of the libraries passes the verifier when it is instrumented, or is named as not counted. */
@Tag("by-hand")
@Tag("each-jdk")
class LinkAllClassesIT {
    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Test
    void everyClassOfTheJdk() throws IOException {
        LinkedClasses.Outcome outcome = link(List.of("jrt"));
        assertThat(outcome.linked()).isGreaterThan(25_000);
        assertThat(outcome.failed()).isEmpty();
    }

    @Test
    void everyClassOfTheLibraries() throws IOException {
        LinkedClasses.Outcome outcome = link(LinkedClasses.libraries());
        assertThat(outcome.linked()).isGreaterThan(25_000);
        String tooLarge = "instrumenting it would exceed the limit of 65535 bytes, locals or stack slots per method";
        assertThat(outcome.failed())
                .containsExactlyInAnyOrder(
                        new Coverage.Uncounted(
                                "groovyjarjarantlr4.v4.unicode.UnicodeData#addPropertyAliases()V", tooLarge),
                        new Coverage.Uncounted("org.bouncycastle.pqc.crypto.hqc.ReedSolomon#<clinit>()V", tooLarge));
    }

    @Test
    void everyClassOfTheJdkWithCountersByCallPath() throws IOException {
        LinkedClasses.Outcome outcome = new LinkedClasses(jdk, 1, List.of("jrt"), folder, ",tree=on").link();
        assertThat(outcome.linked()).isGreaterThan(25_000);
        assertThat(outcome.failed()).isEmpty();
    }

    private LinkedClasses.Outcome link(List<String> sources) throws IOException {
        LinkedClasses.Outcome outcome = new LinkedClasses(jdk, 1, sources, folder, "").link();
        System.out.println(jdk + ", " + sources.size() + " sources: " + outcome.linked()
                + " classes linked woven as they are unwoven, not counted: " + outcome.failed());
        return outcome;
    }
}
