package dev.postage.report.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReleaseListTest {
    private static final ReleaseList LIST = new ReleaseList(
            Set.of("1.9.0", "1.10.0", "1.10.2", "2.0.0-rc1", "2.0.0", "2.1.0-jre", "2.1.0-android", "2.1.0-beta-1"));

    @Test
    void ordersByNumberAndLeavesOutWhatNobodyStaysWith() {
        assertThat(LIST.between("1.9.0", "2.0.0")).containsExactly("1.9.0", "1.10.0", "1.10.2", "2.0.0");
        assertThat(LIST.between("1.10.2", "2.0.0-rc1")).containsExactly("1.10.2", "2.0.0-rc1");
    }

    @Test
    void takesTheNewestOfEachMinorRelease() {
        assertThat(LIST.minors("2.0.0", 2)).containsExactly("1.10.2", "2.0.0");
        assertThat(LIST.minors("1.10.0", 9)).containsExactly("1.9.0", "1.10.0");
        assertThat(LIST.newest()).contains("2.1.0-jre");
    }

    @Test
    void readsWhatMavenHasNoted(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("maven-metadata-central.xml"),
                "<versions><version>1.0</version><version>1.1</version></versions>");
        Files.writeString(folder.resolve("maven-metadata-local.xml"), "<version>${x}</version><version>1.2</version>");
        assertThat(ReleaseList.in(folder).versions()).containsExactlyInAnyOrder("1.0", "1.1", "1.2");
    }
}
