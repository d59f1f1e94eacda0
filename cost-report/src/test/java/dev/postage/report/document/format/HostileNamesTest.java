package dev.postage.report.document.format;

import static dev.postage.report.sample.RandomInput.forAll;
import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;

/** Whatever a name is made of, another party's reader of markdown finds exactly that name where it belongs. */
final class HostileNamesTest {
    private static final String CHARACTERS = "|`\\<>&*_[]()~#@!$:;=+-. \n\r\t\u202eab1\u00e9";
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();

    @Test
    void aHyphenIsANameAndNotAnEmptyCell() throws Exception {
        assertStaysAName("-");
    }

    @Test
    void namesStayNames() {
        forAll(300, input -> assertStaysAName(input.textOf(CHARACTERS, 1, 12)));
    }

    @Test
    void eachCharacterAloneStaysAName() throws Exception {
        for (int i = 0; i < CHARACTERS.length(); i++) {
            assertStaysAName(CHARACTERS.substring(i, i + 1));
        }
    }

    private static void assertStaysAName(String name) throws Exception {
        Judge judge = new Judge(Optional.empty(), List.of());
        Report report = new Report(
                List.of(judge.judge(cost(name, consumer(1, 1, 16)), List.of()), new Failed(name, name + "x")), false);
        Node document = PARSER.parse(MarkdownReport.render(Result.of(report)));
        List<String> cells = texts(document, TableCell.class);
        // the cost table comes first and has seven headings
        assertThat(cells.get(7)).isEqualTo(PlainText.printable(name));
        assertThat(cells.get(8)).isEqualTo("42,346.0");
        assertThat(texts(document, ListItem.class))
                .containsOnlyOnce(PlainText.printable(name) + ": " + PlainText.printable(name) + "x");
    }

    private static List<String> texts(Node document, Class<? extends Node> kind) {
        List<String> texts = new ArrayList<>();
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(CustomNode node) {
                take(node);
            }

            @Override
            public void visit(ListItem node) {
                take(node);
            }

            private void take(Node node) {
                if (kind.isInstance(node)) {
                    texts.add(text(node));
                } else {
                    visitChildren(node);
                }
            }
        });
        return texts;
    }

    /** Its text; markup other than that of code and the empty comment shows as a question mark. */
    private static String text(Node node) {
        StringBuilder text = new StringBuilder();
        node.accept(new AbstractVisitor() {
            @Override
            public void visit(Text part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(Code part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(HtmlInline part) {
                text.append(List.of("<code>", "</code>", "<!-- -->").contains(part.getLiteral()) ? "" : "?MARKUP?");
            }
        });
        return text.toString();
    }
}
