package dev.postage.codec.gmq.frame;

import static dev.postage.codec.Seeded.between;
import static dev.postage.codec.Seeded.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.codec.bytes.CodecException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What holds for all messages. Each random message has roughly the number of members that is drawn for it. */
class FramePropertiesTest {
    @Test
    void canonicalBytesAreThoseOfTheNaiveComposer() {
        forAll(3000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            List<Node> message = RandomNodes.message(seed, members);
            assertThat(NodeComposer.compose(layout, message)).isEqualTo(NaiveComposer.canonical(layout, message));
        });
    }

    @Test
    void allTargetsGetTheSameBytes() {
        forAll(1000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            List<Node> message = RandomNodes.message(seed, members);
            byte[] expected = NaiveComposer.canonical(layout, message);
            assertThat(Targets.stream(layout, message)).isEqualTo(expected);
            assertThat(Targets.channel(layout, message)).isEqualTo(expected);
            assertThat(Targets.array(layout, message, expected.length)).isEqualTo(expected);
            assertThat(Targets.buffer(layout, message, ByteBuffer.allocate(expected.length + 5)))
                    .isEqualTo(expected);
            assertThat(Targets.buffer(layout, message, ByteBuffer.allocateDirect(expected.length + 5)))
                    .isEqualTo(expected);
        });
    }

    @Test
    void chunksHoldEachMessageWhenItIsFinishedWithWhatIsUnknownInIt() {
        forAll(1000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            int reader = between(random, 1, 3);
            List<Node> all = withOneBehind(RandomNodes.message(seed, members));
            byte[] expected = NaiveComposer.canonical(layout, all);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Composer composer = new Composer(layout);
            composer.inChunksTo(out);
            assertThat(NodeComposer.compose(composer, all)).isEqualTo(expected.length);
            assertThat(out.toByteArray()).isEqualTo(expected);
            out.reset();
            assertThat(Forwarder.forward(composer, expected, Node.version(all, reader)))
                    .isEqualTo(expected.length);
            assertThat(out.toByteArray()).isEqualTo(expected);
        });
    }

    @Test
    void everyVersionReadsEveryOther() {
        forAll(3000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            int writer = between(random, 1, 3);
            int reader = between(random, 1, 3);
            List<Node> all = withOneBehind(RandomNodes.message(seed, members));
            List<Node> written = Node.version(all, writer);
            byte[] bytes = NodeComposer.compose(layout, written);
            assertThat(NodeParser.parse(layout, bytes, Node.version(all, reader)))
                    .isEqualTo(Node.version(all, Math.min(writer, reader)));
        });
    }

    @Test
    void everyLegalFormIsReadAlike() {
        forAll(3000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            int once = between(random, 2, 20);
            int reader = between(random, 1, 3);
            List<Node> all = withOneBehind(RandomNodes.message(seed, members));
            byte[] bytes = NaiveComposer.legal(layout, all, seed, once);
            assertThat(NodeParser.parse(layout, bytes, Node.version(all, reader)))
                    .isEqualTo(Node.version(all, reader));
        });
    }

    @Test
    void whatIsUnknownIsKeptAndWrittenAgain() {
        forAll(1000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 60);
            int reader = between(random, 1, 3);
            List<Node> all = withOneBehind(RandomNodes.message(seed, members));
            byte[] bytes = NaiveComposer.canonical(layout, all);
            assertThat(Forwarder.forward(layout, bytes, Node.version(all, reader)))
                    .isEqualTo(bytes);
        });
    }

    @Test
    void streamsAreReadByteByByte() {
        forAll(1000, random -> {
            FrameHeaderLayout layout = anyLayout(random);
            long seed = random.nextLong();
            int members = between(random, 1, 40);
            int reader = between(random, 1, 3);
            List<Node> all = withOneBehind(RandomNodes.message(seed, members));
            List<Node> expected = Node.version(all, reader);
            byte[] bytes = NaiveComposer.legal(layout, all, seed, 8);
            assertThat(Sources.slowStream(layout, bytes, expected)).isEqualTo(expected);
            assertThat(Sources.channel(layout, bytes, expected)).isEqualTo(expected);
            assertThat(Sources.buffer(layout, ByteBuffer.wrap(bytes), expected)).isEqualTo(expected);
            ByteBuffer direct =
                    ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
            assertThat(Sources.buffer(layout, direct, expected)).isEqualTo(expected);
        });
    }

    private static FrameHeaderLayout anyLayout(Random random) {
        FrameHeaderLayout[] layouts = FrameHeaderLayout.values();
        return layouts[random.nextInt(layouts.length)];
    }

    /** So that all that is skipped has something behind it that must still be read. */
    private static List<Node> withOneBehind(List<Node> message) {
        List<Node> longer = new ArrayList<>(message);
        longer.add(Node.unsigned(7));
        return longer;
    }

    private static final class Targets {
        static byte[] stream(FrameHeaderLayout layout, List<Node> message) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Composer composer = new Composer(layout);
            composer.to(out);
            assertThat(NodeComposer.compose(composer, message)).isEqualTo(out.size());
            return out.toByteArray();
        }

        static byte[] channel(FrameHeaderLayout layout, List<Node> message) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Composer composer = new Composer(layout);
            composer.to(Channels.newChannel(out));
            NodeComposer.compose(composer, message);
            return out.toByteArray();
        }

        /** An array in which the message has to fit exactly. */
        static byte[] array(FrameHeaderLayout layout, List<Node> message, int length) {
            byte[] target = new byte[length];
            Composer composer = new Composer(layout);
            composer.to(target, 0, length);
            NodeComposer.compose(composer, message);
            assertThat(composer.position()).isEqualTo(length);
            return target;
        }

        static byte[] buffer(FrameHeaderLayout layout, List<Node> message, ByteBuffer target) {
            Composer composer = new Composer(layout);
            composer.to(target.position(3));
            NodeComposer.compose(composer, message);
            byte[] written = new byte[target.position() - 3];
            target.get(3, written);
            return written;
        }
    }

    private static final class Sources {
        static List<Node> slowStream(FrameHeaderLayout layout, byte[] bytes, List<Node> schema) throws CodecException {
            Parser parser = new Parser(layout, ParserLimits.DEFAULT);
            parser.over(new OneByteAtATime(new ByteArrayInputStream(bytes)));
            return read(parser, schema);
        }

        static List<Node> channel(FrameHeaderLayout layout, byte[] bytes, List<Node> schema) throws CodecException {
            Parser parser = new Parser(layout, ParserLimits.DEFAULT);
            parser.over(Channels.newChannel(new ByteArrayInputStream(bytes)));
            return read(parser, schema);
        }

        static List<Node> buffer(FrameHeaderLayout layout, ByteBuffer bytes, List<Node> schema) throws CodecException {
            Parser parser = new Parser(layout, ParserLimits.DEFAULT);
            parser.over(bytes);
            return read(parser, schema);
        }

        private static List<Node> read(Parser parser, List<Node> schema) throws CodecException {
            List<Node> message = NodeParser.members(parser, schema);
            parser.endInput();
            return message;
        }
    }
}
