package dev.postage.report.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassSnapshotTest {
    @TempDir
    private Path folder;

    private ClassSnapshot first;
    private long writes;

    @BeforeEach
    void build() throws IOException {
        write("classes/shop/Till.class", "till");
        write("classes/shop/Till$1.class", "inner");
        write("library.jar", "jar");
        first = after(ClassSnapshot.EMPTY);
    }

    @Test
    void aNestedClassCountsAsItsTopLevelClass() throws IOException {
        write("classes/shop/Till$1.class", "other");

        assertThat(after(first).changedSince(first)).containsExactly("shop.Till");
    }

    @Test
    void aClassThatIsCompiledAgainIsWrittenButUnchanged() throws IOException {
        write("classes/shop/Till.class", "till");

        assertThat(after(first).isSameAs(first)).isFalse();
        assertThat(after(first).changedSince(first)).isEmpty();
    }

    @Test
    void aNewJarMayHaveChangedAnyClass() throws IOException {
        write("library.jar", "newer");

        assertThat(after(first).changedSince(first)).containsExactly("*library.jar");
    }

    @Test
    void aDeletedJarIsAChangeButADeletedClassIsNot() throws IOException {
        Files.delete(folder.resolve("library.jar"));
        Files.delete(folder.resolve("classes/shop/Till$1.class"));

        assertThat(after(first).changedSince(first)).containsExactly("*library.jar");
    }

    @Test
    void whatTheProgramWritesIsNoEdit() throws IOException {
        write("classes/orders.log", "sold");
        write("classes/.cache/Other.class", "cached");

        assertThat(after(first).isSameAs(first)).isTrue();
    }

    @Test
    void aBuildIsUnfinishedWhileAFolderIsEmpty() throws IOException {
        Files.delete(folder.resolve("classes/shop/Till$1.class"));
        assertThat(after(first).lacksPartOf(first)).isFalse();

        Files.delete(folder.resolve("classes/shop/Till.class"));
        assertThat(after(first).lacksPartOf(first)).isTrue();
    }

    private ClassSnapshot after(ClassSnapshot earlier) throws IOException {
        return earlier.next(List.of(folder.resolve("classes"), folder.resolve("library.jar")));
    }

    private void write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, content), FileTime.fromMillis(10_000 * ++writes));
    }
}
