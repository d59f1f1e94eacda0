package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The files were written by the writer of their version and are never written again. */
class OldVersionsTest {
    @Test
    void readsVersion1() throws IOException, URISyntaxException {
        assertThat(read("version-1.counts")).isEqualTo(SampleCounts.version1());
    }

    @Test
    void readsVersion1WithDeliveryPoints() throws IOException, URISyntaxException {
        assertThat(read("version-1-points.counts")).isEqualTo(SampleCounts.tests());
    }

    @Test
    void readsVersion1WithTheCostsOfMethodsAndResources() throws IOException, URISyntaxException {
        CodeCounts code = read("version-1-methods.counts").code().orElseThrow();

        assertThat(code.points().get(0).inclusive())
                .containsExactly(new InclusiveCost(
                        new MethodName("shop.Prices", "total", "(I)I"),
                        2,
                        237_738,
                        332,
                        Map.of("file.bytes.read", 4L, "file.reads", 2L)));
        assertThat(code.resources().orElseThrow())
                .containsExactly(
                        new OwnResource("unread.txt", OwnResource.UNREAD), new OwnResource("price.txt", 23_509));
    }

    @Test
    void readsVersion1WithTwoDigestsOfAResource() throws IOException, URISyntaxException {
        CodeCounts code = read("version-1-unstamped.counts").code().orElseThrow();

        // the first of its digests is 23,509
        assertThat(code.resources().orElseThrow()).containsExactly(new OwnResource("price.txt", 7));
    }

    private static RawCounts read(String name) throws IOException, URISyntaxException {
        return CountsReader.read(Path.of(OldVersionsTest.class.getResource(name).toURI()));
    }
}
