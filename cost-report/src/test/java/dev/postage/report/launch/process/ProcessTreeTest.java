package dev.postage.report.launch.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ProcessTreeTest {
    @Test
    void searchesOnlyWhenOneOfItsOwnProcessesStartsOrEnds() throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "read line; sleep 600 & echo; wait").start();
        ProcessTree tree = new ProcessTree(shell, /* watched= */ false);
        assertThat(tree.poll()).as("at first").isTrue();
        Process unrelated = new ProcessBuilder("cat").start();
        try {
            assertThat(tree.poll()).as("with an unrelated process").isFalse();

            shell.getOutputStream().close();
            assertThat(shell.getInputStream().read()).isEqualTo('\n');
            assertThat(tree.poll()).as("with a child").isTrue();
            assertThat(tree.poll()).as("with the same child").isFalse();
            assertThat(tree.hasDescendants()).isTrue();
        } finally {
            unrelated.destroy();
            tree.end();
        }
        shell.waitFor();
        assertThat(tree.poll()).as("after its end").isTrue();
    }
}
