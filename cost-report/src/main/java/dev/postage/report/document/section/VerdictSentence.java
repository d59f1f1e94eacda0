package dev.postage.report.document.section;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.comparison.GainSections;
import dev.postage.report.document.section.suite.SuiteFailures;
import dev.postage.report.document.section.suite.SuiteSummary;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.GrowthFormatter;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.result.Finding;
import dev.postage.report.result.Measured;
import dev.postage.report.result.PatchCoverage;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import dev.postage.report.result.ShardResult;
import dev.postage.report.result.TestSuite;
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
record VerdictSentence(Result report, PatchCoverage coverage) {
    private static final int ERROR_WIDTH = 80;
    private static final int MAX_NAMED = 3;
    private static final String UNCOMPARED_GROWTH = "a changed method costs more, in tests that cannot be compared";

    Opening opening() {
        return switch (report.outcome()) {
            case WITHIN_LIMITS -> pass();
            case LIMIT_BREACHED -> Opening.of(failure().in(Tone.BAD));
            case NOT_COMPARABLE ->
                Opening.of(Text.of("No verdict: " + obstacle()).in(Tone.WARNING));
            case IMPROVED -> Opening.of(improvement());
            default -> Opening.of(error().in(Tone.BAD));
        };
    }

    private Text improvement() {
        Optional<String> change = nativeChange();
        if (change.isPresent()) {
            return Text.of("Less work is counted, but " + change.get()).in(Tone.WARNING);
        }
        return Text.of("Improved: ")
                .then(GainSections.clause(report).orElse(Text.of("messages cost less than before")))
                .in(unchecked().isPresent() ? Tone.WARNING : Tone.IMPROVED);
    }

    private Opening pass() {
        if (hasNoLimits()) {
            return Opening.of(Text.of("Counted " + countedRows() + ", but checked nothing against a limit"));
        }
        if (report.scenarios().isEmpty()
                && report.suites().isEmpty()
                && report.differences().isEmpty()) {
            return new Opening(Text.of("Nothing was measured").in(Tone.STRONG), true);
        }
        Optional<ShardResult> shard = ShardResult.in(report);
        if (shard.isPresent()) {
            return Opening.of(
                    Text.of("No verdict yet: this is only " + shard.get().id()).in(Tone.STRONG));
        }
        Optional<Text> warning = nativeChange()
                .map(Text::of)
                .or(this::suspiciousGrowth)
                .or(() -> unchecked().map(Text::of));
        if (warning.isPresent()) {
            return Opening.of(Text.of("Passed, but ").then(warning.get()).in(Tone.WARNING));
        }
        Optional<Text> accepted = accepted();
        return accepted.isPresent()
                ? Opening.of(PlainPass.passed(accepted.get()))
                : new PlainPass(report, coverage).verdict();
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
        Optional<Text> named = ofFindings(_ -> true, false).or(() -> outsideRows(_ -> true));
        if (named.isPresent()) {
            return named;
        }
        if (NotCheckedNotes.rows(report).anyMatch(row -> row.growth().isPresent())) {
            return Optional.of(Text.of("an edited test costs much more"));
        }
        boolean grown = coverage.unchecked().stream().anyMatch(PatchCoverage.Row::mayHaveGrown);
        return grown ? Optional.of(Text.of(UNCOMPARED_GROWTH)) : Optional.empty();
    }

    private Optional<Text> outsideRows(Predicate<LargeGrowth> chosen) {
        return report.largeGrowth()
                .filter(chosen)
                .findFirst()
                .map(growth -> Text.of("there is much more work " + GrowthFormatter.where(growth.part())));
    }

    private Optional<String> nativeChange() {
        return report.measured().stream()
                .flatMap(measured -> TimeNotes.nativeChange(measured).stream())
                .findFirst();
    }

    private boolean hasNoLimits() {
        return unchecked().isEmpty()
                && report.rows().results().distinct().toList().equals(List.of(RowResult.NO_LIMITS))
                && report.differences().isEmpty();
    }

    private Optional<Text> ofFindings(Predicate<Finding> chosen, boolean failing) {
        return FindingView.of(report, chosen).stream()
                .flatMap(view -> view.verdict(failing).stream())
                .findFirst();
    }

    /** What the author has to repair. Between commits, a row that is new, failing or varying is no fault of theirs. */
    private Optional<String> unchecked() {
        if (!report.gaps().modules().isEmpty()) {
            int modules = report.gaps().modules().size();
            return Optional.of(
                    PlainText.counted(modules, "module") + (modules == 1 ? " was" : " were") + " not checked");
        }
        if (!report.gaps().tests().isEmpty()) {
            return Optional.of("some tests have no counts");
        }
        boolean lacksBaseline = report.differences().isEmpty()
                && (report.rows().results().anyMatch(result -> result == RowResult.NOT_CHECKED)
                        || report.suites().stream()
                                .anyMatch(suite -> suite.notCompared().isPresent()));
        return lacksBaseline ? Optional.of("some costs were not checked") : Optional.empty();
    }

    private Optional<Text> accepted() {
        List<String> causes = report.acceptances().stream()
                .filter(Acceptance::accepted)
                .map(Acceptance::cause)
                .toList();
        return causes.stream()
                .findFirst()
                .map(first -> Text.of("a commit message accepts the higher cost of ")
                        .then(withOthers(Text.code(first), causes.size(), "other change")));
    }

    private Text failure() {
        List<Measured> broken = Breaches.in(report);
        Optional<Text> inCode = ofFindings(Predicate.not(Finding::followsRows), true)
                .or(() -> cause(SuiteFailures.causes(report)))
                .or(() -> ofFindings(Finding::followsRows, true));
        if (inCode.isEmpty() && broken.size() == 1) {
            return Text.of("Failed in ").thenCode(broken.getFirst().name()).then(": " + Headline.of(broken.getFirst()));
        }
        List<String> rows = Stream.concat(
                        broken.stream().map(Measured::name),
                        report.suites().stream()
                                .flatMap(suite -> suite.limits(Outcome.BROKEN).stream())
                                .map(check -> ShortNames.withoutPackage(check.name())))
                .distinct()
                .toList();
        return Text.of("Failed: ").then(inCode.orElseGet(() -> brokenRows(rows)));
    }

    private Text brokenRows(List<String> rows) {
        if (rows.isEmpty()) {
            return outsideRows(LargeGrowth::fails).orElse(Text.of("a limit is broken"));
        }
        String verb = rows.size() == 1 ? " breaks a limit" : " break their limits";
        return withOthers(Text.code(rows.getFirst()), rows.size(), "other").then(verb);
    }

    private Optional<Text> cause(List<TestSuite.Cause> causes) {
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        TestSuite.Cause first = causes.getFirst();
        long rows = report.rows()
                .results()
                .filter(result -> result == RowResult.OVER_LIMIT)
                .count();
        String effect = causes.size() == 1
                ? " makes " + new CauseFormatter(report.suites()).rows(first)
                : " make " + PlainText.counted(rows, "test");
        boolean runs = first.code().method().isPresent() && first.code().kind() != CodeChange.Kind.REMOVED;
        Text name = Text.of(runs ? "" : "the change to ").then(CauseFormatter.shortName(first.code()));
        return Optional.of(withOthers(name, causes.size(), "other change")
                .then((first.indirect().isPresent() ? " probably" : "") + effect + " too expensive"));
    }

    private static Text withOthers(Text first, int all, String noun) {
        return all == 1 ? first : first.then(" and " + PlainText.counted(all - 1, noun));
    }

    private String obstacle() {
        Optional<String> runaway = RunawaySection.clause(report);
        if (runaway.isPresent()) {
            return runaway.get();
        }
        if (NotCheckedNotes.lacksLimits(report)) {
            return "there is neither a limit nor a baseline for "
                    + PlainText.abridged(report.gaps().unlimited(), ", ", MAX_NAMED, "scenario");
        }
        if (NotCheckedNotes.hasDoubtfulEdits(report)) {
            return "an edited test may hide growth in the changed code";
        }
        if (report.gaps().everything() && NotCheckedNotes.hasUncheckedTests(report)) {
            return NotCheckedNotes.noTestChecked(report);
        }
        if (report.rows().results().anyMatch(result -> result == RowResult.NO_BASELINE)) {
            return "growth cannot be checked without a baseline";
        }
        if (report.suites().stream()
                .flatMap(suite -> suite.baseline().stream())
                .anyMatch(saved -> !saved.lacks().isEmpty())) {
            return "the baseline is too old to show all growth";
        }
        if (!report.gaps().benchmarks().isEmpty()) {
            return "some benchmarks were left out to save time";
        }
        if (report.findings().stream().anyMatch(Finding::lacksCheck)) {
            return "a hot method was not checked";
        }
        if (coverage.hasUnexplainedGrowth()) {
            return UNCOMPARED_GROWTH;
        }
        boolean required =
                report.suites().stream().anyMatch(suite -> suite.checked().required());
        boolean lacksMethod = required && !coverage.unchecked().isEmpty();
        return unchecked()
                .orElse(lacksMethod ? "every changed method must be checked" : "some costs could not be checked");
    }

    /** The first error, up to its details. */
    private Text error() {
        if (report.failed().isEmpty()) {
            return Text.of("Error: not everything could be measured");
        }
        Result.Failure first = report.failed().getFirst();
        int more = report.failed().size() - 1;
        return Text.of("Error in ")
                .thenCode(first.name())
                .then(": " + PlainText.shortened(first.failure().split("[:.;](\\s|$)|\\R", 2)[0], ERROR_WIDTH))
                .then(more == 0 ? "" : " (and " + PlainText.counted(more, "more error") + ")");
    }
}
