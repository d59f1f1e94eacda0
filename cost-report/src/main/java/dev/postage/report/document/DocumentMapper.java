package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.cost.Cause;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.TestSuite;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/**
 * Configures Jackson, and writes documents as JSON. An empty {@code Optional} is left out, or is null in a record with
 * {@code Include.ALWAYS}. Reading is strict: no value is coerced, and only optional ones may be missing.
 */
final class DocumentMapper {
    private static final List<CoercionInputShape> NON_TEXT_SCALARS =
            List.of(CoercionInputShape.Integer, CoercionInputShape.Float, CoercionInputShape.Boolean);

    private static final int MAX_INDENTED_TESTS = 200;

    static final JsonMapper JSON = mapper();

    private DocumentMapper() {}

    /** The file of {@code postage read}, which has the properties of its one suite at the top level. */
    private record SuiteFile(int schema, @JsonUnwrapped TestSuite suite) {}

    static String write(ReportDocument document) {
        StringWriter text = new StringWriter();
        try {
            write(document, text);
        } catch (IOException e) {
            throw new IllegalStateException("could not write the JSON tree to a string", e);
        }
        return text.toString();
    }

    static void write(ReportDocument document, Writer out) throws IOException {
        boolean oneSuite = document.scenarios().isEmpty()
                && document.suites().size() == 1
                && document.suites().getFirst().label().isEmpty();
        Object root =
                oneSuite ? new SuiteFile(document.schema(), document.suites().getFirst()) : document;
        try {
            JSON.writer()
                    .with(printer(document))
                    .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                    .writeValue(out, root);
        } catch (JacksonException e) {
            // its class depends on what was being written
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
        out.write("\n");
    }

    /** Indentation would double the size of a large suite, so that gets one line for each element of an array. */
    private static DefaultPrettyPrinter printer(ReportDocument document) {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withArrayIndenter(indenter);
        return document.suites().stream().anyMatch(suite -> suite.tests().size() > MAX_INDENTED_TESTS)
                ? printer.withObjectIndenter(DefaultPrettyPrinter.NopIndenter.instance())
                        .withSeparators(
                                Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.NONE))
                : printer.withObjectIndenter(indenter);
    }

    private static JsonMapper mapper() {
        JsonSetter.Value optional = JsonSetter.Value.forValueNulls(Nulls.SET);
        JsonMapper.Builder builder = JsonMapper.builder()
                .addModule(values())
                .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .changeDefaultPropertyInclusion(_ -> JsonInclude.Value.construct(Include.NON_ABSENT, Include.ALWAYS))
                .changeDefaultNullHandling(_ -> JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL))
                .withConfigOverride(Optional.class, type -> type.setNullHandling(optional))
                .withConfigOverride(OptionalLong.class, type -> type.setNullHandling(optional));
        for (CoercionInputShape other : NON_TEXT_SCALARS) {
            builder.withCoercionConfig(LogicalType.Textual, text -> text.setCoercion(other, CoercionAction.Fail));
        }
        return builder.build();
    }

    private static SimpleModule values() {
        IntegerDeserializer<Long> whole = new IntegerDeserializer<>(Long::valueOf, 0L);
        IntegerDeserializer<Integer> small =
                new IntegerDeserializer<>(number -> (int) Math.min(number, Integer.MAX_VALUE), 0);
        SimpleModule module = new SimpleModule("report")
                .addDeserializer(Long.TYPE, whole)
                .addDeserializer(Long.class, whole)
                .addDeserializer(Integer.TYPE, small)
                .addDeserializer(OptionalLong.class, new IntegerDeserializer<>(OptionalLong::of, OptionalLong.empty()))
                .addDeserializer(BigDecimal.class, new DecimalDeserializer())
                .addDeserializer(Measure.class, LabelDeserializer.measures())
                .addDeserializer(MetricId.class, LabelDeserializer.metrics())
                .addDeserializer(Cause.class, LabelDeserializer.causes());
        JsonMixIns.addTo(module);
        return module;
    }
}
