package dev.postage.report.document.section;

import dev.postage.report.document.text.GapWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Note;
import dev.postage.report.result.PatchCoverage;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import dev.postage.report.result.ShardResult;
import dev.postage.report.verdict.ExitCode;
import java.util.List;
import java.util.stream.Stream;

/** Words what follows a report's verdict: how much of the change was checked, and what the author should do. */
record Guidance(Result report, PatchCoverage coverage, Opening opening) {
    /** Up to two parts, each of whole sentences; none if the report is not about a change in the code. */
    List<String> parts() {
        if (ShardResult.in(report).isPresent()) {
            return List.of("For the verdict on the whole change, give the JSON of all shards to 'postage merge'.");
        }
        return Stream.of(checked(), nextStep())
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** Whether the change passes without any caveat. */
    boolean nothingToDo() {
        return isChange()
                && ShardResult.in(report).isEmpty()
                && report.outcome() == ExitCode.WITHIN_LIMITS
                && report.measured().isEmpty()
                && ReportSections.isHarmless(report)
                && !hasSuspiciousGrowth()
                && !hasAdvice()
                && Notes.warnings(report).isEmpty()
                && help().isEmpty();
    }

    private boolean isChange() {
        return ReportSections.comparesCommits(report) || !report.findings().isEmpty();
    }

    private String checked() {
        int all = coverage.rows().size();
        if (opening.statesCoverage()) {
            return "";
        }
        if (all == 0) {
            if (!isChange() || !report.measured().isEmpty()) {
                return "";
            }
            return report.suites().isEmpty() ? "No test was compared." : withoutMethods();
        }
        String methods = PlainText.counted(all, "changed method");
        if (coverage.unchecked().isEmpty()) {
            return switch (all) {
                case 1 -> "Checked the only changed method.";
                case 2 -> "Checked both changed methods.";
                default -> "Checked all " + methods + ".";
            };
        }
        String reasons = GapWords.reasons(coverage);
        if (coverage.checked() == 0) {
            return "Not checked: " + reasons + ".";
        }
        return "Checked " + Numbers.whole(coverage.checked()) + " of " + methods + "; " + reasons + ".";
    }

    private String nextStep() {
        if (isChange()) {
            return action();
        }
        if (NotCheckedNotes.lacksLimits(report)) {
            return "A build server needs one: save a baseline and commit the folder 'baselines', or set a limit.";
        }
        if (NotCheckedNotes.hasDoubtfulEdits(report)) {
            return "Check the change with the tests as they were. If its cost is intended, save the baseline again.";
        }
        return report.outcome() == ExitCode.WITHIN_LIMITS ? help() : "";
    }

    private String withoutMethods() {
        Differences differences = report.differences().orElseThrow();
        long compared = report.rows().results().filter(RowResult::isCompared).count();
        String extent =
                "checked as far as " + PlainText.counted(compared, "test") + (compared == 1 ? " uses " : " use ");
        if (!differences.hasNote(Note.Topic.SAME_MAIN_CODE)) {
            return "No method that does real work is new or edited. The other changes were " + extent + "them.";
        }
        return "Your change does not touch the main code"
                + (differences.jars().isEmpty()
                        ? ", so there was nothing in it to check."
                        : ". The libraries that it changes were " + extent + "them.");
    }

    private String action() {
        return switch (report.outcome()) {
            case WITHIN_LIMITS, IMPROVED ->
                hasSuspiciousGrowth() ? "If you intended that cost, you can merge. Otherwise, fix it first." : merge();
            case LIMIT_BREACHED ->
                report.acceptances().isEmpty()
                        ? "Make it cheaper before you merge."
                        : "Before you merge, make it cheaper or accept the cost as shown below.";
            case NOT_COMPARABLE -> "That blocks the merge. " + remedy();
            default -> "Fix that before you merge.";
        };
    }

    private String remedy() {
        if (report.gaps().everything() && NotCheckedNotes.hasUncheckedTests(report)) {
            return "Merge new or repaired tests first, from a branch of their own.";
        }
        return help().isEmpty() ? "The notes below say why." : help();
    }

    private String merge() {
        if (hasAdvice()) {
            return "You can merge; the advice below is optional. " + help();
        }
        if (!Notes.warnings(report).isEmpty()) {
            return "You can merge; the notes below do not block that. " + help();
        }
        return nothingToDo() ? "You can merge, with nothing to do." : "You can merge. " + help();
    }

    private boolean hasSuspiciousGrowth() {
        return new VerdictSentence(report, coverage).suspiciousGrowth().isPresent();
    }

    private boolean hasAdvice() {
        return report.findings(ChangedMethod.class).stream()
                .anyMatch(method -> !method.advice().isEmpty());
    }

    /** A sentence on how to check more methods. A new method has no earlier cost, whatever the author does. */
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
