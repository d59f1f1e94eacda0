package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Cleanup;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class CopyFolderTest {
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    @Test
    void theCopyHasAPathOfTheSameLengthAndIsDeleted() throws Exception {
        Path tree = TEMPORARY.toRealPath().resolve("builds/acme/shop");
        Path copy;
        try (Cleanup cleanup = new Cleanup()) {
            copy = CopyFolder.like(tree, cleanup);

            assertThat(copy.toString()).hasSameSizeAs(tree.toString());
            assertThat(copy).isNotEqualTo(tree).endsWithRaw(Path.of("acme/shop"));
            assertThat(copy.getParent().getParent()).isDirectory();
        }
        assertThat(copy.getParent().getParent()).doesNotExist();
    }

    @Test
    void aShortPathKeepsOnlyItsName() throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            Path copy = CopyFolder.like(TEMPORARY.getRoot().resolve("src"), cleanup);

            assertThat(TEMPORARY.toRealPath().relativize(copy).toString()).matches("[0-9a-f]{4}.src");
        }
    }

    @Test
    void aBaseFromAMuchLongerPathCouldHideGrowth() {
        assertThat(CopyFolder.areComparable(10, 50)).isTrue();
        assertThat(CopyFolder.areComparable(60, 50)).isTrue();
        assertThat(CopyFolder.areComparable(61, 50)).isFalse();
    }
}
