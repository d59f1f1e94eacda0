package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.PointCounts;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Counts of other code than today's are never added to those of today's. */
class StaleCountsTest extends ReadCommandFixture {
    private static final String LIMIT = "*:instructions<=1000000";

    private byte[] compiled = {};
    private int written;

    @Test
    void theFilesOfTheSameCodeAreAddedUp() throws IOException {
        compile("target/classes", 1);
        run("lib-1.jar", "adds");
        run("lib-1.jar", "adds");

        assertThat(suite().source().jvms()).isEqualTo(2);
        assertThat(suite().problems().warnings()).isEmpty();
    }

    @Test
    void aFileIsLeftOutIfItsClassWasCompiledAgain() throws IOException {
        compile("target/classes", 1);
        run("lib-1.jar", "adds");
        compile("target/classes", 2);
        run("lib-1.jar", "adds");

        assertThat(suite().source().jvms()).isOne();
        assertThat(read(0, "counts", "--limit", LIMIT).out())
                .contains("Left out 1 of the counts files, such as 1.counts");
    }

    @Test
    void theLaterFileDecidesIfTheClassesCannotBeFound() throws IOException {
        compile("elsewhere", 1);
        run("lib-1.jar", "adds");
        compile("elsewhere", 2);
        run("lib-1.jar", "adds");

        assertThat(suite().problems().warnings()).singleElement().asString().contains("such as 1.counts");
    }

    @Test
    void anotherReleaseOfALibraryMakesAFileStale() throws IOException {
        compile("target/classes", 1);
        run("lib-1.jar", "adds");
        run("lib-2.jar", "adds");

        assertThat(suite().source().jvms()).isOne();
    }

    @Test
    void otherTestsMayUseAnotherReleaseOfALibrary() throws IOException {
        compile("target/classes", 1);
        run("lib-1.jar", "adds");
        run("lib-2.jar", "pays");

        assertThat(suite().source().jvms()).isEqualTo(2);
    }

    @Test
    void aTestThatHasOnlyStaleCountsGetsNoVerdict() throws IOException {
        compile("target/classes", 1);
        run("lib-1.jar", "adds", "pays");
        compile("target/classes", 2);
        run("lib-1.jar", "adds");

        assertThat(read(4, "counts", "--limit", LIMIT).out())
                .contains("shop.CartTest.pays only ran before the code changed");
    }

    @Test
    void nothingPassesOrIsSavedIfAllFilesAreStale() throws IOException {
        compile("target/classes", 1);
        run("lib-1.jar", "adds");
        compile("target/classes", 2);

        assertThat(read(4, "counts", "--limit", LIMIT, "--save-baseline", "main")
                        .out())
                .contains("shop.CartTest.adds only ran before the code changed");
        assertThat(folder.resolve("baselines/main.tests")).doesNotExist();
    }

    @Test
    void anOlderVersionOfAClassBelongsToAnotherBuild() throws IOException {
        compile("target/classes", 1);
        Files.setLastModifiedTime(folder.resolve("target/classes/Cart.class"), FileTime.fromMillis(0));
        compile("elsewhere", 2);
        run("lib-1.jar", "adds");

        assertThat(suite().problems().warnings()).isEmpty();
    }

    private void compile(String classes, int version) throws IOException {
        String source = "class Cart { int version() { return " + version + "; } }";
        compiled = Files.readAllBytes(Sources.compile(folder.resolve(classes), "", Map.of("Cart", source))
                .resolve("Cart.class"));
    }

    private void run(String library, String... tests) throws IOException {
        List<PointCounts> rows = new ArrayList<>();
        for (String test : tests) {
            rows.add(once(test, "()V", 1_000));
        }
        CodeCounts code = new CodeCounts(
                List.of(new CodeCounts.ClassFile(false, compiled)),
                List.of(new CodeCounts.Library(library, Integer.toUnsignedLong(library.hashCode()))),
                Collections.nCopies(tests.length, new CodeCounts.Point(NONE, NONE, List.of(), 0, "")));
        Path file = Files.createDirectories(folder.resolve("counts")).resolve(++written + ".counts");
        CountsWriter.write(CartCountsFile.file(rows, code), file);
        Files.setLastModifiedTime(file, FileTime.fromMillis(written * 1_000L));
    }

    private SuiteCost suite() throws IOException {
        return SuiteReader.read(folder, List.of("counts"));
    }
}
