package dev.postage.report.cli.options;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import java.util.Iterator;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the name of a metric on the command line, and lists all metrics for the help text. */
public final class MetricIdConverter implements ITypeConverter<MetricId>, Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return Stream.of(MetricType.values()).map(MetricType::syntax).iterator();
    }

    @Override
    public MetricId convert(String text) {
        return MetricId.parse(text).orElseThrow(() -> new TypeConversionException(MetricId.unknown(text)));
    }

    /** Lists the metrics that a suite has. */
    public static final class Counted implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(MetricType.values())
                    .filter(type -> !type.isTime()
                            && !type.isMeasured()
                            && !type.isBackground()
                            && !type.isPeak()
                            && !type.isAboutTheJit())
                    .map(MetricType::syntax)
                    .iterator();
        }
    }

    /** Lists the metrics that a flame graph can show. */
    static final class Drawable implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(MetricType.values())
                    .filter(type -> type.belongsToMethods() && !type.isMeasured())
                    .map(MetricType::syntax)
                    .iterator();
        }
    }
}
