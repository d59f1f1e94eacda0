package dev.postage.report.cost;

import static dev.postage.report.cost.CauseRule.rule;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;

/**
 * Guesses why a method's cost changes as more messages are handled: from its name if possible, otherwise from the
 * direction of the change.
 */
final class GrowthClassifier {
    private static final List<CauseRule> RULES = List.of(
            rule(
                    Cause.TABLE_GROWTH,
                    "java\\.util\\.[A-Za-z.]*Hash[A-Za-z$]*#.*",
                    "java\\.lang\\.ThreadLocal\\$ThreadLocalMap#(resize|rehash|expunge\\w*)"),
            rule(
                    Cause.ARRAY_GROWTH,
                    ".*#(grow|ensureCapacity|newCapacity|newLength|hugeCapacity|hugeLength)\\w*",
                    "java\\.util\\.Arrays#copyOf\\w*"));

    private GrowthClassifier() {}

    static Cause of(MethodKey method, Counts earlier, Counts later) {
        return CauseRule.firstMatch(RULES, method).orElseGet(() -> otherwise(method, earlier, later));
    }

    private static Cause otherwise(MethodKey method, Counts earlier, Counts later) {
        Cause known = CauseClassifier.of(method);
        if (known != Cause.UNKNOWN) {
            return known;
        }
        Counts more = later.minus(earlier);
        boolean grows = more.instructions() > 0 || more.blocks() > 0 || more.bytes() > 0;
        return grows ? Cause.GROWTH : Cause.NOW_AND_THEN;
    }
}
