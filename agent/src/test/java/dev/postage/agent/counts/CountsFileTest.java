package dev.postage.agent.counts;

import static dev.postage.agent.RandomInput.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountsFileTest {
    private Path file;

    @BeforeEach
    void chooseFile(@TempDir Path folder) {
        file = folder.resolve("random.counts");
    }

    @Test
    void readsWhatWasWritten() {
        Set<Integer> writtenTypes = new HashSet<>();
        forAll(500, input -> {
            RawCounts counts = new RandomCounts(input).rawCounts();
            CountsWriter.write(counts, file);

            // the records of class files would compare their arrays by identity; for the others, equals is much faster
            assertThat(CountsReader.read(file))
                    .usingRecursiveComparison()
                    .withEqualsForType(Snapshot::equals, Snapshot.class)
                    .withEqualsForType(PointCounts::equals, PointCounts.class)
                    .withEqualsForType(CodeCounts.Point::equals, CodeCounts.Point.class)
                    .withEqualsForType(ProductionCounts::equals, ProductionCounts.class)
                    .withEqualsForType(ServiceCounts::equals, ServiceCounts.class)
                    .isEqualTo(counts);
            blocks().forEach(block -> writtenTypes.add(block.type()));
        });

        assertThat(writtenTypes)
                .containsAll(IntStream.rangeClosed(1, CountsFormat.LAST_TYPE)
                        .filter(type -> type != CountsFormat.UNSTAMPED)
                        .boxed()
                        .toList());
    }

    @Test
    void writesEqualCountsAsEqualOctets() {
        forAll(50, input -> {
            RawCounts counts = new RandomCounts(input).rawCounts();
            CountsWriter.write(counts, file);
            byte[] first = Files.readAllBytes(file);
            CountsWriter.write(CountsReader.read(file), file);

            assertThat(Files.readAllBytes(file)).isEqualTo(first);
        });
    }

    @Test
    void refusesOrReadsAnyPayloadOfAnyBlock() {
        forAll(2000, input -> {
            int type = input.intBetween(1, CountsFormat.LAST_TYPE);
            byte[] payload = input.bytes();
            int[] octets = new int[payload.length];
            for (int i = 0; i < payload.length; i++) {
                octets[i] = payload[i] & 0xFF;
            }
            FileOctets octetsBefore = type == CountsFormat.SNAPSHOT ? FileOctets.withNames() : new FileOctets();
            Files.write(
                    file,
                    octetsBefore
                            .raw(type)
                            .raw(varint(octets.length))
                            .raw(octets)
                            .ended());

            // only a snapshot stands after all other blocks, so only it can make a complete file
            assertReadOrRefusedWithAPosition();
        });
    }

    /** Most blocks are only parsed after those that they refer to, so this damages them in a complete file. */
    @Test
    void refusesOrReadsAFileWithAnyBlockDamaged() {
        forAll(100, input -> {
            RawCounts counts = new RandomCounts(input).rawCounts();
            CountsWriter.write(counts, file);
            List<Block> blocks = blocks();
            for (int damaged = 0; damaged < blocks.size(); damaged++) {
                FileOctets octets = new FileOctets();
                for (int i = 0; i < blocks.size(); i++) {
                    int[] payload = blocks.get(i).payload().stream()
                            .mapToInt(Integer::intValue)
                            .toArray();
                    if (i == damaged) {
                        payload[input.index(payload.length)] = input.index(256);
                    }
                    octets.raw(blocks.get(i).type()).raw(varint(payload.length)).raw(payload);
                }
                Files.write(file, octets.ended());
                assertReadOrRefusedWithAPosition();
            }
        });
    }

    private void assertReadOrRefusedWithAPosition() throws IOException {
        try {
            assertThat(CountsReader.read(file).snapshots()).isNotEmpty();
        } catch (CountsFormatException expected) {
            assertThat(expected.offset()).isBetween(0L, Files.size(file));
        }
    }

    private record Block(int type, List<Integer> payload) {}

    /** The blocks of the file, without the end block. */
    private List<Block> blocks() throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file))
                .position(CountsFormat.MAGIC_LENGTH + CountsFormat.VERSION_LENGTH);
        List<Block> blocks = new ArrayList<>();
        for (int type = in.get(); type != CountsFormat.END; type = in.get()) {
            int low = in.get();
            int length = low >= 0 ? low : (low & 0x7F) | (in.get() << 7);
            blocks.add(new Block(
                    type,
                    IntStream.range(0, length).mapToObj(i -> in.get() & 0xFF).toList()));
        }
        return blocks;
    }

    @Test
    void refusesAnyOctetsThatAreNoCountsFile() {
        forAll(500, input -> {
            byte[] octets = input.bytes();
            Files.write(file, octets);

            assertThatExceptionOfType(CountsFormatException.class)
                    .isThrownBy(() -> CountsReader.read(file))
                    .withMessageContaining("not a counts file");
        });
    }

    private static int[] varint(int value) {
        return value < 0x80 ? new int[] {value} : new int[] {(value & 0x7F) | 0x80, value >>> 7};
    }
}
