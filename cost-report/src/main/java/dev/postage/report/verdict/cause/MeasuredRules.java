package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.EditedGrowth;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the changed code in each row that has grown, and applies the {@link GrowthRule}s. Not thread-safe. */
public final class MeasuredRules {
    private final SuiteFacts facts;
    private final SuiteChanges changes;

    /**
     * Prepares to judge a suite, whichever limits it was checked against.
     *
     * @param strict whether small growth fails too
     */
    public MeasuredRules(SuiteChanges changes, JudgedSuite suite, Base base, Rerun rerun, boolean strict) {
        this.facts = SuiteFacts.of(changes, suite, base, rerun, strict);
        this.changes = changes;
    }

    /**
     * A copy of the suite with causes and waivers. A row is unchanged if its own cost cannot be separated from one-time
     * work.
     */
    public JudgedSuite explain(JudgedSuite checked, GrowthSize size) {
        Map<MethodKey, JudgedTest> judged = new HashMap<>();
        CauseList causes = new CauseList(changes.changedResources());
        OwnGrowth.ofCompared(checked.tests()).stream()
                .filter(row -> !row.grown().isEmpty())
                .sorted(Comparator.comparing(OwnGrowth::isRequest))
                .forEach(row -> judged.put(row.method(), judge(measure(row, size, causes), causes)));
        return checked.explained(
                checked.tests().stream()
                        .map(test -> judged.getOrDefault(test.method(), test))
                        .toList(),
                causes.list(),
                List.of());
    }

    /**
     * The growth of an edited test, or of a request that one may send; empty if only changes in the tests can explain
     * it.
     */
    public Optional<EditedGrowth> editedGrowth(OwnGrowth row) {
        boolean otherWork = !row.isRequest() || facts.requests().hasEditedClients(row);
        if (row.grown().isEmpty()
                || !otherWork
                || changes.isRepaired(row)
                || row.cost().isFailing()) {
            return Optional.empty();
        }
        LimitCheck worst = Severity.ranked(row.grown()).getFirst();
        List<ChangeCost> inRow = withoutChecks(row);
        return GrowthShares.attribute(row, inRow, Optional.empty())
                .map(Attribution::cause)
                .or(() -> facts.suspects().of(row, /* remote= */ true).stream().findFirst())
                .map(cause -> new EditedGrowth(worst, cause, perCall(cause, inRow)));
    }

    /** Whether the edit of a test may hide a regression since a baseline was saved. */
    public boolean mayHideGrowth(JudgedTest test) {
        return facts.base() instanceof Base.Saved && new DoubtfulEdits(facts).mayHideGrowth(test);
    }

    /** As in {@link EditedGrowth#perCall}. */
    private static List<Long> perCall(CodeChange change, List<ChangeCost> inRow) {
        return inRow.stream()
                .filter(cost -> cost.change().equals(change))
                .flatMap(cost -> Stream.of(cost.measured().before(), cost.now()))
                .filter(side -> side.calls() > 0)
                .map(side -> side.total().instructions() / side.calls())
                .toList();
    }

    /** Waives the row's default limits, or else adds it to its cause. */
    private JudgedTest judge(GrownRow grown, CauseList causes) {
        JudgedTest row = grown.row().test();
        for (GrowthRule each : facts.base().rules()) {
            if (each.rule().appliesTo(grown)) {
                JudgedTest decided = row.decidedBy(each.rule().name());
                Optional<Attribution> cause = each.cause().apply(grown).map(this::withInlinedEditFirst);
                JudgedTest blamed =
                        cause.map(it -> decided.grownBy(it.contributors())).orElse(decided);
                cause.ifPresent(it -> causes.add(blamed, it, grown.costs()));
                return each.waiver()
                        .apply(grown)
                        .map(waiver -> decided.waived(waiver, facts.base().name()))
                        .orElse(blamed);
            }
        }
        return row;
    }

    private Attribution withInlinedEditFirst(Attribution blamed) {
        return facts.base().inlined().editBehind(blamed.cause()).stream()
                .flatMap(edit ->
                        changes.code().stream().filter(change -> change.key().equals(edit.key())))
                .findFirst()
                .map(blamed::inFavourOf)
                .orElse(blamed);
    }

    /** The methods of a request inside a test are measured in that test, so the request shares its cause. */
    private GrownRow measure(OwnGrowth row, GrowthSize size, CauseList ofTests) {
        List<ChangeCost> inRow = withoutChecks(row);
        Optional<CodeChange> unmeasured = facts.suspects().unmeasuredIn(row);
        Optional<Attribution> cause = GrowthShares.attribute(row, inRow, unmeasured)
                .or(() -> GrowthShares.attribute(
                                row, inRow.stream().map(ChangeCost::atMost).toList(), unmeasured)
                        .map(Attribution::asPossible));
        if (cause.isEmpty() && row.isRequest() && row.cost().inclusive().isEmpty()) {
            cause = ofTests.measuredAmong(changes.ranBy(row));
        }
        return new GrownRow(row, size, inRow, cause.map(it -> withMappingFirst(it, row, inRow)), facts);
    }

    /** If the edited lines run no SQL, more statements are more likely due to an association or an annotation. */
    private Attribution withMappingFirst(Attribution blamed, OwnGrowth row, List<ChangeCost> inRow) {
        boolean moreSql = Severity.ranked(row.grown()).getFirst().metric().type() == MetricType.SQL_STATEMENTS;
        if (!moreSql
                || inRow.stream()
                        .noneMatch(cost -> cost.change().equals(blamed.cause())
                                && facts.costs().editRunsNoSql(cost))) {
            return blamed;
        }
        return facts.suspects().of(row, /* remote= */ false).stream()
                .filter(facts.costs()::mayChangeMapping)
                .findFirst()
                .map(blamed::inFavourOf)
                .orElse(blamed);
    }

    /**
     * What the changes cost in a row. One that only adds a cheap check is left out, unless nothing else is to blame.
     */
    private List<ChangeCost> withoutChecks(OwnGrowth row) {
        List<ChangeCost> all = facts.costs().in(row);
        List<CodeChange> checks = facts.costs().checksAmong(all);
        return checks.containsAll(facts.suspects().of(row, /* remote= */ false))
                ? all
                : all.stream().filter(cost -> !checks.contains(cost.change())).toList();
    }
}
