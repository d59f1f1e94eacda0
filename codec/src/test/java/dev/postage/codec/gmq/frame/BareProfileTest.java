package dev.postage.codec.gmq.frame;

import static dev.postage.codec.Seeded.between;
import static dev.postage.codec.Seeded.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.codec.bytes.CodecException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bare profile: no frames, and texts end with a NUL. */
class BareProfileTest {
    private static final List<Node> MESSAGE = List.of(
            Node.fence(Node.struct(Node.signed(5), Node.struct(Node.text("hi"))), Node.blobOf(2)), Node.unsigned(300));

    @Test
    void hasValuesAlone() throws CodecException {
        Composer composer = Composer.bare();
        NodeComposer.compose(composer, MESSAGE);
        assertThat(HexFormat.of().formatHex(composer.toByteArray())).isEqualTo("0a" + "686900" + "026161" + "822c");
    }

    @Test
    void isReadAsItIsWritten() {
        forAll(500, random -> {
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            List<Node> message = new ArrayList<>(RandomNodes.message(seed, members));
            message.replaceAll(node ->
                    node instanceof Node.Text text ? Node.text(text.value().replace('\0', 'x')) : node);
            Composer composer = Composer.bare();
            if (hasNul(message)) {
                assertThatThrownBy(() -> NodeComposer.compose(composer, message))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("the string has a NUL at index ");
                return;
            }
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            composer.to(stream);
            NodeComposer.compose(composer, message);
            composer.toGrowingArray();
            NodeComposer.compose(composer, message);
            assertThat(composer.toByteArray()).isEqualTo(stream.toByteArray());
            Parser parser = Parser.bare(ParserLimits.DEFAULT);
            parser.over(stream.toByteArray());
            assertThat(NodeParser.members(parser, message)).isEqualTo(message);
            parser.endInput();
            parser.over(new OneByteAtATime(new ByteArrayInputStream(stream.toByteArray())));
            assertThat(NodeParser.members(parser, message)).isEqualTo(message);
            parser.endInput();
        });
    }

    private static boolean hasNul(List<Node> nodes) {
        return nodes.stream()
                .anyMatch(node -> node instanceof Node.Struct struct
                        ? struct.blocks().stream().anyMatch(BareProfileTest::hasNul)
                        : node instanceof Node.Text text && text.value().indexOf('\0') >= 0);
    }

    @Test
    void refusesWhatEndsTooEarlyOrTooLate() {
        assertRefused(
                "6869",
                Node.text(""),
                "at offset 2: expected a NUL at the end of a string but found the end of the input");
        assertRefused(
                "82", Node.unsigned(1), "at offset 1: expected the rest of an integer but found the end of its frame");
        assertRefused("", Node.unsigned(1), "at offset 0: expected a value but found the end of the input");
        assertRefused("0500", Node.unsigned(1), "at offset 1: expected the end of the input but found more bytes");
    }

    private static void assertRefused(String hex, Node schema, String message) {
        Parser parser = Parser.bare(ParserLimits.DEFAULT);
        parser.over(HexFormat.of().parseHex(hex));
        assertThatThrownBy(() -> {
                    NodeParser.members(parser, List.of(schema));
                    parser.endInput();
                })
                .isInstanceOf(CodecException.class)
                .hasMessage(message);
    }

    @Test
    void hasNothingUnknownAtTheEndOfAStruct() throws CodecException {
        Parser parser = Parser.bare(ParserLimits.DEFAULT);
        parser.over(new byte[] {9, 1});
        parser.beginStruct();
        assertThat(parser.unsigned()).isEqualTo(9);
        assertThat(parser.endStructKeeping().isEmpty()).isTrue();
        assertThat(parser.unsigned()).isEqualTo(1);
        parser.endInput();
    }

    @Test
    void hasNoEndOfAnUnknownUnionCase() throws CodecException {
        Parser parser = Parser.bare(ParserLimits.DEFAULT);
        parser.over(new byte[] {9, 1});
        parser.beginStruct();
        assertThat(parser.unsigned()).isEqualTo(9);
        assertThatThrownBy(parser::keepRest)
                .hasMessage(
                        "at offset 1: expected a known union case but found an unknown one, which cannot be skipped in"
                                + " the bare profile");
        assertThatThrownBy(parser::skipRest)
                .hasMessage(
                        "at offset 1: expected a known union case but found an unknown one, which cannot be skipped in"
                                + " the bare profile");
    }
}
