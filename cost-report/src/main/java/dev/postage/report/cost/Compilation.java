package dev.postage.report.cost;

import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import java.util.Set;

/** What is known about a program's compiled code. */
public sealed interface Compilation {
    MetricId BYTES = new ExtraMetric(MetricType.COMPILED_BYTES, MetricType.COMPILED_BYTES.key());
    MetricId UNCOMPILED_METHODS = new ExtraMetric(MetricType.UNCOMPILED_METHODS, MetricType.UNCOMPILED_METHODS.key());

    /** It was measured, now or for the baseline. */
    record Known(CompiledCode code) implements Compilation {}

    /** It was not measured, for a reason that is given as a clause. */
    record Unknown(String reason) implements Compilation {}

    /** The cost with this, and with the metric {@code compiled.bytes} if that is known. */
    default Cost addedTo(Cost cost) {
        Cost explained = cost.with(this);
        return this instanceof Known(CompiledCode code)
                ? AddedMetrics.constant(explained, BYTES, BYTES.counts(code.bytes()))
                : explained;
    }

    /** The cost with the metric {@code uncompiled.methods}. Like any other, it is a total over all messages. */
    static Cost withUncompiled(Cost cost, Set<MethodKey> methods) {
        long messages = cost.figures().messages();
        Counts total = UNCOMPILED_METHODS.counts(methods.size() * messages);
        for (MethodKey method : methods) {
            String item = Items.key(UNCOMPILED_METHODS.label(), CompiledCode.Refusal.nameOf(method));
            total = total.plus(Counts.of(item, messages));
        }
        return AddedMetrics.constant(cost, UNCOMPILED_METHODS, total);
    }
}
