package dev.postage.report.cli.options;

import dev.postage.report.files.Spelling;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.process.TimeLimit;
import dev.postage.report.measure.timing.ProfiledEvent;
import dev.postage.report.watch.output.TopOrder;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the values of options by their type. */
public final class Converters {
    private Converters() {}

    /** Applies to the subcommands that have been added so far. */
    public static void register(CommandLine line) {
        line.registerConverter(Long.class, Converters::number)
                .registerConverter(Duration.class, Converters::timeLimit)
                .registerConverter(Mode.class, oneOf(Mode.values(), Mode::word))
                .registerConverter(Clock.class, oneOf(Clock.values(), Clock::word))
                .registerConverter(TopOrder.class, oneOf(TopOrder.values(), TopOrder::word))
                .registerConverter(ProfiledEvent.class, oneOf(ProfiledEvent.values(), ProfiledEvent::word));
    }

    private static Long number(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException _) {
            throw new TypeConversionException("'" + text + "' is not a whole number");
        }
    }

    private static Duration timeLimit(String text) {
        return TimeLimit.parse(text).orElseThrow(() -> unexpected(TimeLimit.EXPECTED, text));
    }

    private static <T> ITypeConverter<T> oneOf(T[] values, Function<T, String> name) {
        List<String> names = Stream.of(values).map(name).toList();
        return text -> {
            if (names.contains(text)) {
                return values[names.indexOf(text)];
            }
            String hint = Spelling.hint(text, names);
            throw unexpected("one of " + String.join(", ", names) + (hint.isEmpty() ? "" : "." + hint), text);
        };
    }

    private static TypeConversionException unexpected(String expected, String text) {
        return new TypeConversionException("'" + text + "' is not " + expected);
    }
}
