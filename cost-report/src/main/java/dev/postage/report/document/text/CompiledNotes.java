package dev.postage.report.document.text;

import dev.postage.report.code.classes.MethodLengths;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.CompiledDetails;
import dev.postage.report.result.Measured;
import dev.postage.report.result.MetricDetails;
import dev.postage.report.result.Result;
import dev.postage.report.runs.CompiledCode.Refusal;
import dev.postage.report.runs.CompiledCode.Survivor;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Sentences about what the optimising compiler makes of the messages. */
public final class CompiledNotes {
    static final String UNCOMPILED =
            "HotSpot never compiles a method of over " + Numbers.whole(MethodLengths.LONGEST_COMPILED)
                    + " bytes, and its interpreter is often ten times slower. Move the rare branches into other methods.";

    private static final int MAX_NAMED = 2;

    private CompiledNotes() {}

    /** Why a limit on {@code compiled.bytes} or {@code uncompiled.methods} is broken; empty if none is. */
    public static List<String> ofBreach(Measured measured) {
        List<MetricId> broken = MetricFormatter.broken(measured);
        List<String> sentences = new ArrayList<>();
        if (broken.contains(Compilation.UNCOMPILED_METHODS)) {
            sentences.add(UNCOMPILED);
        }
        if (broken.contains(Compilation.BYTES)) {
            measured.metricDetails()
                    .compiledCode()
                    .flatMap(CompiledNotes::causeAndEffect)
                    .ifPresent(sentences::add);
        }
        return sentences;
    }

    /** For example {@code Frames.handle is too long to be compiled}; empty if the methods are unknown. */
    static Optional<String> uncompiled(Measured measured) {
        MetricDetails details = measured.metricDetails();
        List<String> grown = details.grownItems().stream()
                .filter(item -> item.metric().equals(Compilation.UNCOMPILED_METHODS))
                .map(item -> shortName(item.item()))
                .toList();
        return grown.isEmpty()
                ? Optional.empty()
                : Optional.of(PlainText.abridged(grown, ", ", MAX_NAMED, "method")
                        + (grown.size() == 1 ? " is" : " are") + " now too long to be compiled");
    }

    /** A change of the compiled code that breaks no limit, and a figure that is missing. */
    public static List<String> notices(Result report) {
        return ScenarioNotes.namedIfSeveral(report, CompiledNotes::notice);
    }

    private static Optional<String> notice(Measured measured) {
        MetricDetails details = measured.metricDetails();
        String missing = details.uncounted().get(Compilation.BYTES.label());
        if (missing != null) {
            return Optional.of(
                    "Compiled code was not measured, so the counts decide alone: " + PlainText.withFullStop(missing));
        }
        // such a failure says more
        List<MetricId> related =
                List.of(Metric.BLOCKS, Metric.BYTES, Compilation.BYTES, Compilation.UNCOMPILED_METHODS);
        if (details.compiledCode().isEmpty() || !Collections.disjoint(MetricFormatter.broken(measured), related)) {
            return Optional.empty();
        }
        CompiledDetails compiled = details.compiledCode().get();
        if (!compiled.escapes()) {
            return cause(compiled).map(clause -> clause + ", which may cost time that the counts do not show.");
        }
        return MetricFormatter.before(measured, Compilation.BYTES)
                .map(before -> "After compilation, each message allocates "
                        + Numbers.brief(measured.steady().of(Compilation.BYTES))
                        + " bytes instead of " + Numbers.brief(before) + ", which the counts do not explain."
                        + causeAndEffect(compiled)
                                .map(sentence -> " " + sentence)
                                .orElse(""));
    }

    private static Optional<String> causeAndEffect(CompiledDetails compiled) {
        Optional<String> cause = cause(compiled);
        Optional<String> effect = compiled.newSurvivors().stream().findFirst().map(CompiledNotes::effect);
        if (cause.isEmpty()) {
            return effect.map(clause -> PlainText.capitalized(clause) + ".");
        }
        return Optional.of(cause.get() + effect.map(clause -> ", so " + clause).orElse("") + ".");
    }

    private static Optional<String> cause(CompiledDetails compiled) {
        List<String> clauses =
                compiled.newRefusals().stream().map(CompiledNotes::clause).toList();
        return clauses.isEmpty() ? Optional.empty() : Optional.of(PlainText.abridged(clauses, "; ", MAX_NAMED, "call"));
    }

    private static String clause(Refusal refusal) {
        String method = shortName(refusal.method());
        return switch (refusal.reason()) {
            case TOO_LONG ->
                method + " has grown past " + MethodLengths.LONGEST_INLINED + " bytes and is no longer inlined";
            case MEGAMORPHIC ->
                method + " calls " + shortName(refusal.callee())
                        + " on more than two types of receiver, and that call is not inlined";
            case NOT_CONSTANT ->
                method + " uses a handle that is not in a static final field, and that call is not inlined";
        };
    }

    private static String effect(Survivor survivor) {
        String type = survivor.type().replaceFirst("^.*[.$](?=\\p{Lu})", "");
        String method = shortName(survivor.className() + "#" + survivor.method());
        return "the " + type + " of " + (survivor.line() == 0 ? "" : "line " + survivor.line() + " in ") + method
                + " is now allocated";
    }

    private static String shortName(String method) {
        return method.substring(method.lastIndexOf('.') + 1).replace('#', '.');
    }

    /** What follows the cost of a line in a list, such as {@code (compiled: 24 bytes)}, with a space before it. */
    public static String afterLine(Measured measured, LineCost line) {
        return ofLine(measured, line.className(), line.line(), line.counts())
                .map(left -> " (compiled: " + left + ")")
                .orElse("");
    }

    /** What the compiler leaves of a line's allocations, such as {@code 24 bytes}; empty if it has none, or if that is unknown. */
    public static Optional<String> ofLine(Measured measured, String className, int line, Counts counted) {
        Optional<List<Survivor>> survivors =
                measured.metricDetails().compiledCode().flatMap(CompiledDetails::survivors);
        if (survivors.isEmpty() || counted.bytes() <= 0 || line == 0) {
            return Optional.empty();
        }
        long bytes = survivors.get().stream()
                .filter(survivor -> survivor.className().equals(className) && survivor.line() == line)
                .mapToLong(Survivor::bytes)
                .sum();
        return Optional.of(
                bytes == 0
                        ? "nothing"
                        : MetricWords.counted(Numbers.brief(new Amount(bytes, measured.messages())), "bytes"));
    }
}
