package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.verdict.Waiver;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** One reason to count or to waive the growth of a row. */
@FunctionalInterface
interface Rule {
    /** Empty if the rule says nothing about this row. */
    Optional<Finding> apply(OwnGrowth row);

    /** The finding of the first rule that has one. */
    static Optional<Finding> firstOf(List<Rule> rules, OwnGrowth row) {
        return rules.stream().flatMap(rule -> rule.apply(row).stream()).findFirst();
    }

    static Rule waiveIf(Predicate<OwnGrowth> condition, Waiver waiver) {
        return row -> Optional.of(row).filter(condition).map(any -> Finding.waived(waiver));
    }

    /** Counts the growth without naming a change. */
    static Rule countIf(Predicate<OwnGrowth> condition) {
        return row -> Optional.of(row).filter(condition).map(any -> Finding.CAUSE_UNKNOWN);
    }

    /** Counts the growth if the row has a suspect outside the test code. */
    static Rule blame(Function<OwnGrowth, Collection<CodeChange>> suspects) {
        return blameIf(row -> true, suspects);
    }

    static Rule blameIf(Predicate<OwnGrowth> condition, Function<OwnGrowth, Collection<CodeChange>> suspects) {
        return row -> Optional.of(row)
                .filter(condition)
                .map(suspects)
                .map(changes ->
                        changes.stream().filter(change -> !change.ofTests()).toList())
                .filter(changes -> !changes.isEmpty())
                .map(changes -> new Finding(Optional.empty(), changes));
    }
}
