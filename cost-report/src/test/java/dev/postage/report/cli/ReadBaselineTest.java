package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.report.sample.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** How {@code postage read} saves baselines and compares with them. */
final class ReadBaselineTest extends ReadCommandFixture {
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void comparesWithABaseline() throws IOException {
        read(0, "--strict", "--save-baseline", "main");
        Golden.matches("cli/read-baseline.txt", Files.readString(folder.resolve("baselines/main.tests")));
        assertThat(read(0, "--baseline", "main").out())
                .contains("vs. main", "same", "3 pass, 1 cannot tell (not checked)");

        write("two.counts", "17.0.15+6", List.of(), again(640), once("removes", "()V", 73), once("isNew", "()V", 5));
        assertThat(read(3, "--baseline", "main").out())
                .contains("Broken limits", "+11.8 %", "growth was not checked: shop.CartTest.isNew.")
                .contains("5 tests (10 runs): 3 pass, 1 fail, 1 new (exit code 3)");
        read(0, "--baseline", "main", "--limit", "*:instructions<=+12%");
    }

    @Test
    void knowsARenamedTestByBothNames() throws IOException {
        String name = "a: \"1\" <= 2\n#\u00df ";
        write("two.counts", "17.0.15+6", List.of(), once("pays$shop", "()V", 70));
        read(0, "--strict", "--save-baseline", "old");
        write("two.counts", "17.0.15+6", List.of(), renamed("pays$shop", name, 100));
        read(3, "--baseline", "old");
        read(3, "--limit", "*.pays$shop:instructions<=99");
        read(3, "--limit", "*." + name + ":instructions<=99");
        read(0, "--strict", "--save-baseline", "new");
        write("two.counts", "17.0.15+6", List.of(), renamed("pays$other", name, 200), renamed("pays$second", name, 5));
        assertThat(read(3, "--baseline", "new").out()).contains("+100.0 %", "shop.CartTest.a: \"1\" <= 2?#\u00df  (2)");
    }

    private static PointCounts renamed(String method, String sourceName, long instructions) {
        MethodName name = new MethodName("shop.CartTest", method, "()V");
        return new PointCounts(
                "shop.CartTest", name, 1, 0, new Cost(instructions, 10, 240), NONE, NONE, NONE, sourceName);
    }

    @Test
    void comparesNothingUnderOtherConditions() throws IOException {
        read(0, "--strict", "--save-baseline", "main");
        write("one.counts", "21.0.1+1", List.of(), once("adds", "()V", 1_000));
        assertThat(read(1).err())
                .contains("two.counts was counted with java.runtime.version '17.0.15+6' and ")
                .contains("read them one by one");
        assertThat(read(4, "--baseline", "main", "target/postage/one.counts").out())
                .containsIgnoringWhitespaces("java.runtime.version was '17.0.15+6' and is '21.0.1+1'. Save it again.");
    }

    @Test
    void savingPartOfASuiteKeepsTheOtherTests() throws IOException {
        read(0, "--strict", "--save-baseline", "main");
        write("two.counts", "17.0.15+6", List.of(), once("repeats", "()V", 9));

        read(0, "--strict", "--save-baseline", "main", "target/postage/two.counts");

        assertThat(text("baselines/main.tests")
                        .lines()
                        .filter(line -> line.startsWith("scenario "))
                        .map(line -> line.substring(0, line.indexOf(" | "))))
                .containsExactly(
                        "scenario shop.CartTest.adds()V first",
                        "scenario shop.CartTest.adds(I)V first",
                        "scenario shop.CartTest.removes()V first",
                        "scenario shop.CartTest.repeats()V first");
    }

    @Test
    void filesOfAnEarlierReleaseGiveEveryFigureOfThatRelease() throws IOException {
        Files.createDirectories(folder.resolve("baselines"));
        Files.copy(STORED.resolve("bcf328e.tests"), folder.resolve("baselines/main.tests"));
        String counts = STORED.resolve("bcf328e.counts").toAbsolutePath().toString();

        JsonNode now = JSON.readTree(
                read(3, counts, "--baseline", "main", "--strict", "--json", "-").out());

        now.path("points").forEach(test -> ((ObjectNode) test).remove(List.of("baseline", "rule")));
        ((ObjectNode) now).remove(List.of("account", "limits"));
        ObjectNode then =
                (ObjectNode) JSON.readTree(STORED.resolve("bcf328e.json").toFile());
        then.remove("limits");
        assertThat(now).isEqualTo(then);
    }

    @Test
    void anOldBaselineWithoutTestsStillNamesTheConditionsThatDiffer() throws IOException {
        String conditions = Files.readString(STORED.resolve("bcf328e.tests")).replaceAll("(?m)^(first|later) .*\n", "");

        assertThat(obstacles(conditions)).isEqualTo(JSON.createObjectNode());
        assertThat(obstacles(conditions.replace("amd64", "aarch64")))
                .hasToString("{\"os.arch\":{\"before\":\"aarch64\",\"now\":\"amd64\"}}");
        assertThat(obstacles("postage tests 1\n").path("os.arch")).hasToString("{\"before\":\"\",\"now\":\"amd64\"}");
    }

    private JsonNode obstacles(String baseline) throws IOException {
        Files.createDirectories(folder.resolve("baselines"));
        Files.writeString(folder.resolve("baselines/main.tests"), baseline);
        String counts = STORED.resolve("bcf328e.counts").toAbsolutePath().toString();
        return JSON.readTree(
                        read(4, counts, "--baseline", "main", "--json", "-").out())
                .at("/baseline/obstacles");
    }
}
