package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.console.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildWatcherTest {
    private final List<String> details = new ArrayList<>();

    private final List<String> steps = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void countsGradlesOutcomesOnceTheirRowsAreWhole() throws IOException {
        try (BuildWatcher watcher = watcher()) {
            append("facts", "shop\toutput\tbuild\n", watcher);
            append("facts", "shop\ttesting\t\nshop\toutcome\tTillTest\tadds\tPASSED\t\nshop\toutcome\tTi", watcher);
            append("facts", "llTest\tcloses\tPASSED\t\n", watcher);
        }

        assertThat(details).containsExactly("", "1 test done", "2 tests done");
    }

    @Test
    void addsUpSurefiresReportsAcrossModules() throws IOException {
        try (BuildWatcher watcher = watcher()) {
            append("facts", "core\treports\t" + folder.resolve("core") + "\n", watcher);
            append("core/TEST-Till.xml", "<testsuite><testcase name='a'/>", watcher);
            append("core/TEST-Till.xml", "<testcase name='b'/></testsuite>", watcher);
            append("facts", "web\treports\t" + folder.resolve("web") + "\n", watcher);
            append("web/junitreports/TEST-Page.xml", "<testcase name='c'/>", watcher);
            append("web/TEST-Page.xml", "<testcase name='c'/>", watcher);
        }

        assertThat(details).map(text -> text.charAt(0)).containsExactly('0', '1', '2', '2', '2', '3');
    }

    @Test
    void catchesUpWithManyReportsAFewAtATime() throws IOException {
        for (int i = 0; i < 500; i++) {
            Files.writeString(folder.resolve("TEST-" + i + ".xml"), "<testcase name='a'/>");
        }

        try (BuildWatcher watcher = watcher()) {
            append("facts", "core\treports\t" + folder + "\n", watcher);
            append("TEST-Late.xml", "<testcase name='a'/>", watcher);
            for (int i = 0; i < 30; i++) {
                watcher.poll();
            }
        }

        assertThat(details).startsWith("20 tests done").endsWith("501 tests done");
    }

    @Test
    void namesThePluginAndThenTheTestClass() throws IOException {
        try (BuildWatcher watcher = watcher()) {
            append("facts", "shop\trunning\tmaven-compiler-plugin:compile\n", watcher);
            assertThat(steps).isEmpty();
            append("facts", "shop\ttesting\t\nshop\trunning\tTillTest\n", watcher);
        }

        assertThat(steps).containsExactly("testing main");
        assertThat(details).containsExactly("in maven-compiler-plugin:compile", "0 tests done, in TillTest");
    }

    @Test
    void namesATestOnlyWhileItIsSlow() throws IOException {
        String first = "running/" + ProcessHandle.current().pid();
        String second = first + "-2";
        Files.createDirectories(folder.resolve("running"));
        Files.writeString(folder.resolve("running/999999999"), "shop.CrashTest.halts\n");

        try (BuildWatcher watcher = watcher()) {
            append("facts", "shop\ttesting\t\nshop\trunning\tTillTest\n", watcher);
            append(first, "shop.TillTest.adds\nstale\n", watcher);
            append(second, "shop.CartTest.fills\n", watcher);
            for (int i = 0; i < 3; i++) {
                watcher.poll();
            }
            Files.writeString(folder.resolve(first), "\nhop.TillTest.adds\n");
            watcher.poll();
            Files.writeString(folder.resolve(second), "shop.CartTest.empties\n");
            watcher.poll();
        }

        assertThat(details)
                .map(text -> text.replace("0 tests done, in ", ""))
                .containsExactly(
                        "TillTest",
                        "TillTest",
                        "TillTest",
                        "TillTest",
                        "TillTest.adds",
                        "TillTest.adds",
                        "CartTest.fills",
                        "TillTest");
    }

    private BuildWatcher watcher() {
        return new BuildWatcher(
                new BuildExchange(folder),
                new Steps() {
                    @Override
                    public void step(String description) {
                        steps.add(description);
                    }

                    @Override
                    public void detail(String text) {
                        details.add(text);
                    }
                },
                "testing main");
    }

    private void append(String name, String text, BuildWatcher watcher) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        watcher.poll();
    }
}
