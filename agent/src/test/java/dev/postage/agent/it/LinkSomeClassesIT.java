package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some classes of the JDK and of each of the libraries pass the verifier when they are instrumented; {@link LinkAllClassesIT} takes all. */
@Tag("ci")
@Tag("each-jdk")
class LinkSomeClassesIT {
    private static final int STEP = 180;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "tree={0}")
    @ValueSource(strings = {"on", "off"})
    void instrumentedClassesPassTheVerifier(String tree) throws IOException {
        List<String> sources = new ArrayList<>(LinkedClasses.libraries());
        sources.add("jrt");
        LinkedClasses.Outcome outcome = new LinkedClasses(jdk, STEP, sources, folder, ",tree=" + tree).link();
        assertThat(outcome.linked()).isGreaterThan(300);
        assertThat(outcome.failed()).isEmpty();
    }
}
