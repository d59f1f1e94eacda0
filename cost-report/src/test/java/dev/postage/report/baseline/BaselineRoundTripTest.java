package dev.postage.report.baseline;

import static dev.postage.report.sample.RandomInput.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.sample.RandomInput;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BaselineRoundTripTest {
    private static final long HIGHEST = 999_999_999_999_999_999L;

    private static final List<MetricId> EXTRA = Stream.of("calls(a.B.C#<init>)", "calls(a.B#c)")
            .map(label -> MetricId.parse(label).orElseThrow())
            .toList();

    @Test
    void survivesARoundTrip() {
        forAll(200, input -> {
            SortedMap<String, Recorded> entries = baseline(input);
            assertThat(BaselineReader.read("main.txt", BaselineWriter.text(entries)))
                    .isEqualTo(entries);
        });
    }

    @Test
    void aDamagedFileParsesOrThrowsAFormatException() {
        forAll(300, input -> {
            SortedMap<String, Recorded> entries = baseline(input);
            assertReadOrRefused(BaselineWriter.text(entries), input);
        });
    }

    @Test
    void aDamagedOldFileParsesOrThrowsAFormatException() {
        forAll(600, input -> {
            int version = input.intBetween(1, 3);
            Path file = Path.of("src/test/resources/baselines/version-" + version + ".txt");
            assertReadOrRefused(Files.readString(file), input);
        });
    }

    @Test
    void arbitraryTextThrowsOnlyAFormatException() {
        forAll(300, input -> {
            String text = input.text(0, input.nextBoolean() ? 4 : 255);
            assertThatExceptionOfType(BaselineFormatException.class)
                    .isThrownBy(() -> BaselineReader.read("main.txt", text))
                    .withMessageStartingWith("main.txt:");
        });
    }

    private static void assertReadOrRefused(String text, RandomInput input) {
        byte[] damaged = text.getBytes(StandardCharsets.UTF_8);
        damaged[input.intBetween(0, damaged.length - 1)] = (byte) input.intBetween(Byte.MIN_VALUE, Byte.MAX_VALUE);
        try {
            assertThat(BaselineReader.read("main.txt", new String(damaged, StandardCharsets.UTF_8)))
                    .hasSizeLessThanOrEqualTo(4);
        } catch (BaselineFormatException e) {
            assertThat(e.line()).isPositive();
            assertThat(e).hasMessageStartingWith("main.txt:" + e.line() + ": ");
        }
    }

    private static SortedMap<String, Recorded> baseline(RandomInput input) {
        return new TreeMap<>(input.map(3, () -> word(input, 1, 12), () -> recorded(input)));
    }

    private static Recorded recorded(RandomInput input) {
        List<MetricId> metrics = MetricId.standardAnd(input.list(0, 3, () -> input.oneOf(EXTRA)).stream()
                .distinct()
                .map(MetricId::label)
                .toList());
        Figures figures = new Figures(
                input.longBetween(1, HIGHEST),
                counts(input, metrics, () -> difference(input)),
                counts(input, metrics, () -> total(input)),
                counts(input, metrics, () -> total(input)),
                metrics);
        return new Recorded(
                figures,
                Spread.none(figures.steady()),
                Optional.empty(),
                breakdown(input, metrics),
                scope(input),
                limits(input, metrics));
    }

    private static RecordedBreakdown breakdown(RandomInput input, List<MetricId> metrics) {
        TreeMap<MethodKey, Counts> byMethod =
                new TreeMap<>(input.map(5, () -> method(input), () -> counts(input, metrics, () -> difference(input))));
        byMethod.values().removeIf(Counts.ZERO::equals);
        TreeMap<String, Allocation> byType = new TreeMap<>(
                input.map(5, () -> word(input, 0, 10), () -> new Allocation(difference(input), difference(input))));
        return new RecordedBreakdown(byMethod, byType, TimeEstimate.pricesId(), List.of());
    }

    private static RecordedScope scope(RandomInput input) {
        Fingerprint conditions =
                new Fingerprint(new TreeMap<>(input.map(4, () -> word(input, 0, 8), () -> word(input, 0, 20))));
        Recorded.CoverageSize size = new Recorded.CoverageSize(0, total(input), total(input), total(input));
        return new RecordedScope(conditions, size, Set.of());
    }

    private static List<DefaultLimit> limits(RandomInput input, List<MetricId> metrics) {
        List<BigDecimal> numbers =
                Stream.of("0", "5", "0.25").map(BigDecimal::new).toList();
        return input.list(0, 3, () -> input.oneOf(metrics)).stream()
                .distinct()
                .map(metric -> new DefaultLimit(metric, input.oneOf(numbers), input.oneOf(numbers)))
                .toList();
    }

    private static MethodKey method(RandomInput input) {
        return new MethodKey(word(input, 0, 10), word(input, 0, 10), word(input, 0, 10));
    }

    /** Half of the words are made of the characters that the format must escape. */
    private static String word(RandomInput input, int shortest, int longest) {
        return input.nextBoolean()
                ? input.textOf(" \\\n\r\t\0#seu0\u2028\ufeff\ud83d\ude00", shortest, longest)
                : input.text(shortest, longest);
    }

    private static Counts counts(RandomInput input, List<MetricId> metrics, LongSupplier number) {
        Counts counts = Counts.ZERO;
        for (MetricId metric : metrics) {
            counts = counts.plus(metric.counts(input.nextBoolean() ? number.getAsLong() : 0));
        }
        return counts;
    }

    private static long total(RandomInput input) {
        return input.longBetween(0, HIGHEST);
    }

    private static long difference(RandomInput input) {
        return input.longBetween(-HIGHEST, HIGHEST);
    }
}
