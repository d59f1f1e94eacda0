package dev.postage.report.it;

import static dev.postage.report.it.EditedOrders.FAST;
import static dev.postage.report.it.EditedOrders.SLOW;
import static dev.postage.report.it.EditedOrders.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From an expensive line to a gain that stays. */
@Tag("ci")
final class GainIT {
    @TempDir
    private Path folder;

    @Test
    void aGainIsExplainedByItsLineAndOffersTighterLimits() throws IOException {
        EditedOrders orders = new EditedOrders(folder);
        orders.build(SLOW);
        run(command("init --strict"));
        assertThat(run("check", "--lines", "--metric", "objects").out())
                .containsSubsequence("by share of objects", "Orders.java:15", "Orders.java:13");

        orders.edit(SLOW + " /* only a comment */");
        assertThat(run("check").out()).startsWith("Passed");

        orders.edit(FAST);
        assertThat(CommandLineRun.of(folder, "check").ends(4).out())
                .contains("These counts are of older code: Orders.java has changed since the build");

        orders.build(FAST);
        CommandLineRun cheaper = run("check");
        assertThat(cheaper.out())
                .containsPattern("^Passed: each message does \\d+ % less work")
                .contains("Orders.handle(Orders.java:13) no longer calls String.matches: -");

        assertThat(run("check", "--save-baseline", "main").err())
                .containsPattern("postage.yaml:\\d+: objects<=40 in place of objects<=\\d+");
    }

    @Test
    void twoTreesNameTheSameGrowthAsABaseline() throws IOException {
        EditedOrders orders = new EditedOrders(folder);
        orders.build(FAST);
        run(command("flame --save-baseline main -o before.tree"));
        orders.build(SLOW);
        run(command("flame -o after.tree"));

        String ofBaseline = growth(run(command("flame --baseline main")));

        assertThat(ofBaseline).contains("Orders.handle");
        assertThat(growth(run("flame", "--diff", "before.tree", "after.tree"))).isEqualTo(ofBaseline);
    }

    private static String growth(CommandLineRun run) {
        return run.err()
                .lines()
                .filter(line -> line.contains("String.matches"))
                .findFirst()
                .orElse(run.err());
    }

    private CommandLineRun run(String... words) throws IOException {
        return CommandLineRun.of(folder, words).ends(0);
    }
}
