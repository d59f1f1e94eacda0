package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;

class CountsFileTest {
    private Path file = Path.of("set before each property");

    @BeforeProperty
    void createFile() throws IOException {
        file = Files.createTempFile("counts", ".postage");
    }

    @AfterProperty
    void deleteFile() throws IOException {
        Files.deleteIfExists(file);
    }

    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    @StatisticsReport(onFailureOnly = true)
    void readsWhatWasWritten(@ForAll("rawCounts") RawCounts counts) throws IOException {
        CountsWriter.write(counts, file);

        // the records of class files would compare their arrays by identity
        assertThat(CountsReader.read(file))
                .usingRecursiveComparison()
                .withEqualsForType(Snapshot::equals, Snapshot.class)
                .isEqualTo(counts);
        blocks().stream().map(Block::type).distinct().forEach(Statistics::collect);
        Statistics.coverage(seen -> IntStream.rangeClosed(1, CountsFormat.LAST_TYPE)
                .filter(type -> type != CountsFormat.UNSTAMPED)
                .forEach(type -> seen.check(type).count(files -> files > 0)));
    }

    @Property(tries = 50, edgeCases = EdgeCasesMode.NONE)
    void writesEqualCountsAsEqualOctets(@ForAll("rawCounts") RawCounts counts) throws IOException {
        CountsWriter.write(counts, file);
        byte[] first = Files.readAllBytes(file);
        CountsWriter.write(CountsReader.read(file), file);

        assertThat(Files.readAllBytes(file)).isEqualTo(first);
    }

    @Property(tries = 2000)
    void refusesOrReadsAnyPayloadOfAnyBlock(@ForAll("blockType") int type, @ForAll byte[] payload) throws IOException {
        int[] octets = new int[payload.length];
        for (int i = 0; i < payload.length; i++) {
            octets[i] = payload[i] & 0xFF;
        }
        FileOctets octetsBefore = type == CountsFormat.SNAPSHOT ? FileOctets.withNames() : new FileOctets();
        Files.write(
                file,
                octetsBefore.raw(type).raw(varint(octets.length)).raw(octets).ended());

        // only a snapshot stands after all other blocks, so only it can make a complete file
        assertReadOrRefusedWithAPosition();
    }

    /** Most blocks are only parsed after those that they refer to, so this damages them in a complete file. */
    @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
    void refusesOrReadsAFileWithAnyBlockDamaged(@ForAll("rawCounts") RawCounts counts, @ForAll Random random)
            throws IOException {
        CountsWriter.write(counts, file);
        List<Block> blocks = blocks();
        for (int damaged = 0; damaged < blocks.size(); damaged++) {
            FileOctets octets = new FileOctets();
            for (int i = 0; i < blocks.size(); i++) {
                int[] payload = blocks.get(i).payload().stream()
                        .mapToInt(Integer::intValue)
                        .toArray();
                if (i == damaged) {
                    payload[random.nextInt(payload.length)] = random.nextInt(256);
                }
                octets.raw(blocks.get(i).type()).raw(varint(payload.length)).raw(payload);
            }
            Files.write(file, octets.ended());
            assertReadOrRefusedWithAPosition();
        }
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

    @Property(tries = 500)
    void refusesAnyOctetsThatAreNoCountsFile(@ForAll byte[] octets) throws IOException {
        Files.write(file, octets);

        assertThatExceptionOfType(CountsFormatException.class)
                .isThrownBy(() -> CountsReader.read(file))
                .withMessageContaining("not a counts file");
    }

    @Provide
    Arbitrary<RawCounts> rawCounts() {
        return CountsArbitraries.rawCounts();
    }

    @Provide
    Arbitrary<Integer> blockType() {
        return Arbitraries.integers().between(1, CountsFormat.LAST_TYPE);
    }

    private static int[] varint(int value) {
        return value < 0x80 ? new int[] {value} : new int[] {(value & 0x7F) | 0x80, value >>> 7};
    }
}
