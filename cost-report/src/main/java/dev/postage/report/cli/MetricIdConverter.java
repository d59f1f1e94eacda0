package dev.postage.report.cli;

import dev.postage.report.cost.MetricId;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the name of a metric on the command line. */
final class MetricIdConverter implements ITypeConverter<MetricId> {
    @Override
    public MetricId convert(String text) {
        return MetricId.parse(text).orElseThrow(() -> new TypeConversionException(MetricId.unknown(text)));
    }
}
