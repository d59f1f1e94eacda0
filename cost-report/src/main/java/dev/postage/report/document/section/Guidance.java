package dev.postage.report.document.section;

import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.Finding;
import dev.postage.report.document.PatchCoverage;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.Upgrade;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.GapWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.stream.Stream;

/** Words what follows a report's verdict: how much of the change was checked, and what the author should do. */
record Guidance(ReportDocument report, PatchCoverage coverage, Text verdict) {
    /** Up to two parts, each of whole sentences; none if the report is not about a change in the code. */
    List<String> parts() {
        if (ShardResult.in(report).isPresent()) {
            return List.of("For the verdict on the whole change, give the JSON of all shards to 'postage merge'.");
        }
        boolean isChange =
                ReportSections.comparesCommits(report) || !Finding.in(report).isEmpty();
        return Stream.of(checked(isChange), isChange ? action() : report.exitCode() == 0 ? help() : "")
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private String checked(boolean isChange) {
        int all = coverage.rows().size();
        if (all == 0) {
            return !isChange || !report.measured().isEmpty() || verdict.tone() == Tone.STRONG
                    ? ""
                    : report.suites().isEmpty() ? "No test was compared." : withoutMethods();
        }
        String methods = PlainText.counted(all, "changed method");
        if (coverage.unchecked().isEmpty()) {
            return verdict.plain().contains("changed method")
                    ? ""
                    : "Checked "
                            + (all == 1
                                    ? "the only changed method"
                                    : all == 2 ? "both changed methods" : "all " + methods)
                            + ".";
        }
        String reasons = GapWords.reasons(coverage);
        if (verdict.plain().endsWith(reasons)) {
            return "";
        }
        return (coverage.checked() == 0
                        ? "Not checked: "
                        : "Checked " + Numbers.whole(coverage.checked()) + " of " + methods + "; ")
                + reasons + ".";
    }

    private String withoutMethods() {
        Upgrade upgrade = report.upgrade().orElseThrow();
        long compared =
                new Account(report).results().filter(Account.Result::isCompared).count();
        String extent =
                "checked as far as " + PlainText.counted(compared, "test") + (compared == 1 ? " uses " : " use ");
        if (!upgrade.background().contains(PatchCoverage.SAME_MAIN_CODE)) {
            return "No method that does real work is new or edited. The other changes were " + extent + "them.";
        }
        return "Your change does not touch the main code"
                + (upgrade.jars().isEmpty()
                        ? ", so there was nothing in it to check."
                        : ". The libraries that it changes were " + extent + "them.");
    }

    private String action() {
        return switch (report.outcome()) {
            case WITHIN_LIMITS, IMPROVED ->
                new VerdictSentence(report, coverage).suspiciousGrowth().isPresent()
                        ? "If you intended that cost, you can merge. Otherwise, fix it first."
                        : merge();
            case LIMIT_BREACHED ->
                new Account(report).acceptances().isEmpty()
                        ? "Make it cheaper before you merge."
                        : "Before you merge, make it cheaper or accept the cost as shown below.";
            case NOT_COMPARABLE -> "That blocks the merge. " + remedy();
            default -> "Fix that before you merge.";
        };
    }

    private String remedy() {
        if (new Account(report).checkedNothing() && AccountNotes.hasUncheckedTests(report)) {
            return "Merge new or repaired tests first, from a branch of their own.";
        }
        return help().isEmpty() ? "The notes below say why." : help();
    }

    private String merge() {
        if (ChangedMethod.in(report).stream()
                .anyMatch(method -> !method.advice().isEmpty())) {
            return "You can merge; the advice below is optional. " + help();
        }
        if (!Notes.warnings(report).isEmpty()) {
            return "You can merge; the notes below do not block that. " + help();
        }
        boolean brief = ReportSections.isHarmless(report) && report.measured().isEmpty();
        return brief && help().isEmpty() ? Page.NOTHING_TO_DO : "You can merge. " + help();
    }

    /** A new method has no earlier cost, whatever the author does. */
    private String help() {
        List<String> steps = coverage.unchecked().stream()
                .filter(row -> !row.isNew())
                .map(row -> row.gap().orElseThrow())
                .sorted()
                .map(gap -> GapWords.of(gap).help())
                .distinct()
                .toList();
        return steps.isEmpty() ? "" : "To check more, " + String.join(", and ", steps) + ".";
    }
}
