package dev.postage.report.verdict.cause;

import dev.postage.report.verdict.Rule;

/** The rules for growth in the changed code itself. */
final class ChangedCodeRules {
    static final Rule<GrownRow> HIDDEN_CODE = new Rule<>(
            "hidden code",
            "All growth counts if Postage cannot see the row's code, or if a method that the agent option `test` names"
                    + " got other arguments.",
            it -> !it.changes().hasKnownCode(it.row()));

    static final Rule<GrownRow> MOVED_WORK = new Rule<>(
            "moved work",
            "Work that a row has taken over from another, such as filling a cache, is waived, unless the suite's total"
                    + " for one of its methods accounts for the growth.",
            ChangedCodeRules::isMovedWork);

    static final Rule<GrownRow> CHANGED_CODE = new Rule<>(
            "changed code",
            "Growth counts if the changed methods that the row ran, with their callees, or a changed library account"
                    + " for it.",
            it -> it.cause().isPresent());

    private ChangedCodeRules() {}

    private static boolean isMovedWork(GrownRow grown) {
        boolean callsMore = grown.cause().stream().anyMatch(it -> it.cause().callsMore());
        return !grown.suite().suspects().of(grown.row(), /* remote= */ true).isEmpty()
                && grown.row().grown().stream()
                        .allMatch(check -> grown.suite().totals().isMovedWork(grown.row(), check, callsMore));
    }
}
