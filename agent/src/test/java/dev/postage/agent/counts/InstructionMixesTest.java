package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstructionMixesTest {
    @TempDir
    Path folder;

    @Test
    void survivesTheCountsFile() throws IOException {
        long[] weights = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10};
        InstructionMix mix = InstructionMix.of(InstructionMix.Shape.INTRINSIC_LOOP, weights, InstructionMix.WHOLE);

        InstructionMix read = CountsReader.read(written(mix)).mixes().get(0);

        assertThat(InstructionMix.Kind.values()).extracting(read::share).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        assertThat(read.moves()).isEqualTo(9);
        assertThat(read.shape()).isEqualTo(InstructionMix.Shape.INTRINSIC_LOOP);
    }

    @Test
    void rejectsSharesAboveTheWholeAndUnknownShapes() throws IOException {
        for (long bits : new long[] {0xFFF, 7L << 60}) {
            Path file = written(new InstructionMix(bits));

            assertThatThrownBy(() -> CountsReader.read(file))
                    .isInstanceOf(CountsFormatException.class)
                    .hasMessageContaining("not a valid instruction mix");
        }
    }

    private Path written(InstructionMix mix) throws IOException {
        Path file = folder.resolve("counts");
        CountsWriter.write(
                new RawCounts(
                        new TreeMap<>(),
                        0,
                        new Coverage(0, 0, 0, 0, List.of(), List.of()),
                        List.of(new MethodName("Till", "add", "()V")),
                        List.of(),
                        List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        List.of(mix),
                        Optional.empty(),
                        Optional.empty()),
                file);
        return file;
    }
}
