package dev.postage.report.document.section;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.document.Account;
import dev.postage.report.document.Finding;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.document.PatchCoverage;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.suite.SuiteFailures;
import dev.postage.report.document.section.suite.SuiteSummary;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.GrowthFormatter;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Words the sentence that opens a report in every format. Its tone is a warning only if the author should act, and
 * plain only if no limit was set, so that there is no verdict.
 */
record VerdictSentence(ReportDocument report, PatchCoverage coverage) {
    private static final int ERROR_WIDTH = 80;
    private static final String UNCOMPARED_GROWTH = "a changed method costs more, in tests that cannot be compared";

    /** Without a full stop. */
    Text text() {
        return switch (report.outcome()) {
            case WITHIN_LIMITS -> pass();
            case LIMIT_BREACHED -> failure().in(Tone.BAD);
            case NOT_COMPARABLE -> Text.of("No verdict: " + obstacle()).in(Tone.WARNING);
            case IMPROVED ->
                Text.of(nativeChange()
                                .map(change -> "Less work is counted, but " + change)
                                .orElse("Improved: messages cost less than before"))
                        .in(unchecked().or(this::nativeChange).isPresent() ? Tone.WARNING : Tone.IMPROVED);
            default -> error().in(Tone.BAD);
        };
    }

    private Text pass() {
        if (hasNoLimits()) {
            return Text.of("Counted " + countedRows() + ", but checked nothing against a limit");
        }
        if (report.scenarios().isEmpty()
                && report.suites().isEmpty()
                && report.upgrade().isEmpty()) {
            return Text.of("Nothing was measured").in(Tone.STRONG);
        }
        Optional<Text> warning = nativeChange()
                .map(Text::of)
                .or(this::suspiciousGrowth)
                .or(() -> unchecked().map(Text::of));
        Optional<Text> ofShard = ShardResult.in(report)
                .map(shard ->
                        Text.of("No verdict yet: this is only " + shard.id()).in(Tone.STRONG));
        return ofShard.or(() -> warning.map(
                        clause -> Text.of("Passed, but ").then(clause).in(Tone.WARNING)))
                .or(() -> accepted().map(PlainPass::passed))
                .orElseGet(new PlainPass(report, coverage)::verdict);
    }

    private String countedRows() {
        List<String> parts = new ArrayList<>();
        if (!report.scenarios().isEmpty()) {
            parts.add(PlainText.counted(report.scenarios().size(), "scenario"));
        }
        if (!report.suites().isEmpty()) {
            parts.add(SuiteSummary.subject(report.suites()));
        }
        return PlainText.enumerated(parts);
    }

    /** The clause on growth that breaks no limit, but that the author should look at. */
    Optional<Text> suspiciousGrowth() {
        return RunawaySection.clause(report)
                .map(Text::of)
                .or(() -> ofFindings(finding -> true, false))
                .or(() -> outsideRows(growth -> true))
                .or(this::editedGrowth)
                .or(this::uncomparedGrowth);
    }

    private Optional<Text> uncomparedGrowth() {
        boolean grown = coverage.unchecked().stream().anyMatch(PatchCoverage.Row::mayHaveGrown);
        return grown ? Optional.of(Text.of(UNCOMPARED_GROWTH)) : Optional.empty();
    }

    private Optional<Text> outsideRows(Predicate<LargeGrowth> chosen) {
        return new Account(report)
                .largeGrowth()
                .filter(chosen)
                .findFirst()
                .map(growth -> Text.of("there is much more work " + GrowthFormatter.where(growth.part())));
    }

    private Optional<Text> editedGrowth() {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().notChecked().stream())
                .filter(row -> row.growth().isPresent())
                .findFirst()
                .map(row -> Text.of("an edited test costs much more"));
    }

    private Optional<String> nativeChange() {
        return report.measured().stream()
                .flatMap(measured -> TimeNotes.nativeChange(measured).stream())
                .findFirst();
    }

    private boolean hasNoLimits() {
        return unchecked().isEmpty()
                && new Account(report).results().distinct().toList().equals(List.of(Account.Result.NO_LIMITS))
                && report.upgrade().isEmpty();
    }

    private Optional<Text> ofFindings(Predicate<Finding> chosen, boolean failing) {
        return FindingView.of(report, chosen).stream()
                .flatMap(view -> view.verdict(failing).stream())
                .findFirst();
    }

    /** What the author has to repair. Between commits, a row that is new, failing or varying is no fault of theirs. */
    private Optional<String> unchecked() {
        Account account = new Account(report);
        if (!account.uncheckedModules().isEmpty()) {
            int modules = account.uncheckedModules().size();
            return Optional.of(
                    PlainText.counted(modules, "module") + (modules == 1 ? " was" : " were") + " not checked");
        }
        if (!account.missingTests().isEmpty()) {
            return Optional.of("some tests have no counts");
        }
        boolean lacksBaseline = report.upgrade().isEmpty()
                && (new Account(report).results().anyMatch(result -> result == Account.Result.NOT_CHECKED)
                        || report.suites().stream()
                                .anyMatch(suite -> suite.notCompared().isPresent()));
        return lacksBaseline ? Optional.of("some costs were not checked") : Optional.empty();
    }

    private Optional<Text> accepted() {
        List<String> causes = new Account(report)
                .acceptances().stream()
                        .filter(Acceptance::accepted)
                        .map(Acceptance::cause)
                        .toList();
        return causes.stream()
                .findFirst()
                .map(first -> Text.of("a commit message accepts the higher cost of ")
                        .then(withOthers(Text.code(first), causes.size(), "other change")));
    }

    private Text failure() {
        List<Measured> broken = report.measured().stream()
                .filter(measured -> measured.verdict() == Judgement.Word.BREACH)
                .toList();
        Optional<Text> inCode = ofFindings(Predicate.not(Finding::followsRows), true)
                .or(() -> cause(SuiteFailures.causes(report)))
                .or(() -> ofFindings(Finding::followsRows, true));
        if (inCode.isEmpty() && broken.size() == 1) {
            return Text.of("Failed in ").then(Text.code(broken.get(0).name())).then(": " + Headline.of(broken.get(0)));
        }
        List<String> rows = Stream.concat(
                        broken.stream().map(Measured::name),
                        report.suites().stream()
                                .flatMap(suite -> suite.limits(Outcome.BROKEN).stream())
                                .map(check -> ShortNames.withoutPackage(check.name())))
                .distinct()
                .toList();
        return Text.of("Failed: ")
                .then(inCode.or(() -> rows.stream()
                                .findFirst()
                                .map(first -> withOthers(Text.code(first), rows.size(), "other")
                                        .then(rows.size() == 1 ? " breaks a limit" : " break their limits")))
                        .or(() -> outsideRows(LargeGrowth::fails))
                        .orElse(Text.of("a limit is broken")));
    }

    private Optional<Text> cause(List<TestSuite.Cause> causes) {
        return causes.stream().findFirst().map(first -> {
            long rows = new Account(report)
                    .results()
                    .filter(result -> result == Account.Result.OVER_LIMIT)
                    .count();
            String subject = new CauseFormatter(report.suites()).rows(first);
            boolean runs = first.code().method().isPresent() && first.code().kind() != CodeChange.Kind.REMOVED;
            Text name = Text.of(runs ? "" : "the change to ").then(CauseFormatter.shortName(first.code()));
            return withOthers(name, causes.size(), "other change")
                    .then((first.indirect().isPresent() ? " probably" : "")
                            + (causes.size() == 1 ? " makes " : " make ")
                            + (causes.size() == 1 ? subject : PlainText.counted(rows, "test"))
                            + " too expensive");
        });
    }

    private static Text withOthers(Text first, int all, String noun) {
        return all == 1 ? first : first.then(" and " + PlainText.counted(all - 1, noun));
    }

    private String obstacle() {
        Account account = new Account(report);
        if (account.checkedNothing() && AccountNotes.hasUncheckedTests(report)) {
            return AccountNotes.noTestChecked(report);
        }
        if (account.results().anyMatch(result -> result == Account.Result.NO_BASELINE)) {
            return "growth cannot be checked without a baseline";
        }
        if (report.suites().stream()
                .flatMap(suite -> suite.baseline().stream())
                .anyMatch(saved -> !saved.lacks().isEmpty())) {
            return "the baseline is too old to show all growth";
        }
        if (!account.benchmarksOverBudget().isEmpty()) {
            return "some benchmarks were left out to save time";
        }
        if (Finding.in(report).stream().anyMatch(Finding::lacksCheck)) {
            return "a hot method was not checked";
        }
        if (account.hasUnexplainedGrowth()) {
            return UNCOMPARED_GROWTH;
        }
        boolean required =
                report.suites().stream().anyMatch(suite -> suite.checked().required());
        return unchecked()
                .orElse(
                        required && !coverage.unchecked().isEmpty()
                                ? "every changed method must be checked"
                                : "some costs could not be checked");
    }

    /** The first error, up to its details. */
    private Text error() {
        int more = report.failed().size() - 1;
        return report.failed().stream()
                .findFirst()
                .map(first -> Text.of("Error in ")
                        .then(Text.code(first.name()))
                        .then(": " + PlainText.shortened(first.failure().split("[:.;](\\s|$)|\\R", 2)[0], ERROR_WIDTH))
                        .then(more == 0 ? "" : " (and " + PlainText.counted(more, "more error") + ")"))
                .orElse(Text.of("Error: not everything could be measured"));
    }
}
