package dev.postage.report.document.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.ShortNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** However little room a table or a sentence has, its numbers, HTTP methods and simple names stay whole. */
final class WholeWordsTest {
    private static final int NARROWEST = 40;
    private static final int WIDEST = 160;
    private static final List<String> HTTP_METHODS = List.of("GET", "DELETE", "OPTIONS");

    @Test
    void atEveryWidth() {
        for (int width = NARROWEST; width <= WIDEST; width++) {
            for (int seed = 0; seed < 8; seed++) {
                Sample sample = new Sample(new Random(1_000L * width + seed));
                Table table = sample.table();
                List<String> lines = new ArrayList<>(new TextTable(table, width, seed % 2 == 0, Text::plain).lines());
                int room = width;
                lines.addAll(LineBreaks.wrap(sample.sentence(), width, word -> ShortNames.fitted(word, room)));
                String text = String.join("\n", lines);

                assertThat(text.split("[^\\w,.+-]|[.,](?![0-9])", -1))
                        .as("width %d, seed %d:%n%s", width, seed, text)
                        .containsAll(sample.words);
                // only a path may be wider
                assertThat(lines).as(text).allMatch(line -> line.length() <= room || line.contains("/"));
            }
        }
    }

    @Test
    void aLongServiceIsNamedOnce() {
        Table table = Table.light();
        Stream.of(" GET /articles", " DELETE /articles", "")
                .forEach(row -> table.row()
                        .add(Cells.scenario("warehouse-article-service-1.0.0" + row))
                        .numbers("7"));

        assertThat(new TextTable(table, NARROWEST, false, Text::plain).lines())
                .containsExactly(
                        "warehouse-article-service-1.0.0",
                        "  GET /articles     7",
                        "  DELETE /articles  7",
                        "  (total)           7");
    }

    @Test
    void aPackageStaysIfItTellsTwoNamesApart() {
        Table table = Table.light();
        Stream.of(
                        "com.acme.shop.orders.OrderTest.pays",
                        "com.acme.shop.returns.OrderTest.pays",
                        "com.acme.shop.CartTest.adds")
                .forEach(name -> table.row().add(Cell.code(name)).numbers("1,000,000"));

        assertThat(String.join("\n", new TextTable(table, NARROWEST, true, Text::plain).lines()))
                .contains("orders.OrderTest.pays", "returns.OrderTest.pays", "\nCartTest.adds");
    }

    /** Makes random texts, and remembers the words that must survive. */
    private static final class Sample {
        private final Random random;
        private final List<String> words = new ArrayList<>();

        Sample(Random random) {
            this.random = random;
        }

        Table table() {
            Table table = Table.light();
            int numbers = 1 + random.nextInt(4);
            String service = "service" + letters();
            for (int row = random.nextInt(4); row >= 0; row--) {
                String name = random.nextBoolean()
                        ? method()
                        : service + " " + kept(HTTP_METHODS.get(random.nextInt(3))) + " /" + letters();
                table.row()
                        .add(Cells.scenario(name))
                        .numbers(IntStream.range(0, numbers)
                                .mapToObj(any -> number())
                                .toArray(String[]::new))
                        .text(sentence());
            }
            return table;
        }

        String sentence() {
            return method() + " calls " + name() + " (" + number() + " % of the estimated time)";
        }

        private String method() {
            String type = name();
            return "com." + letters() + "." + type + "." + kept(letters()) + "(" + type + ".java:"
                    + kept(Integer.toString(1 + random.nextInt(9_999))) + ")";
        }

        private String name() {
            return kept("C" + letters());
        }

        private String number() {
            return kept(String.format(
                    Locale.ROOT, "%+,d.%d", random.nextLong() >> (24 + random.nextInt(40)), random.nextInt(10)));
        }

        private String letters() {
            return random.ints(1 + random.nextInt(30), 'a', 'z' + 1)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
        }

        private String kept(String word) {
            words.add(word);
            return word;
        }
    }
}
