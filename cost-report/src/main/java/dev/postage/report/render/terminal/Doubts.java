package dev.postage.report.render.terminal;

import dev.postage.report.cost.MethodSpread;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BaselineWords;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.IncomparabilityFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.SpreadFormatter;
import dev.postage.report.render.text.VerdictFormatter;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Everything that keeps a number from being judged, with its reasons. */
final class Doubts {
    private static final int MOST = 10;

    private Doubts() {}

    static void print(ReportDocument report, Page page) {
        section(report, "Undecided", VerdictFormatter::isUndecided, page)
                .forEach(measured -> undecided(measured, page));
        section(
                        report,
                        "Not exact",
                        measured -> measured.verdict() == Word.NOT_EXACT && !VerdictFormatter.isUndecided(measured),
                        page)
                .forEach(measured -> notExact(measured, page));
        section(report, "Not comparable", measured -> measured.verdict() == Word.NOT_COMPARABLE, page)
                .forEach(measured -> notComparable(measured, page));
        section(report, "No baseline", measured -> measured.verdict() == Word.NO_BASELINE, page)
                .forEach(measured -> page.line("  " + measured.name() + ": " + BaselineWords.missing(measured)));
        failed(report.failed(), page);
    }

    private static List<Measured> section(
            ReportDocument report, String heading, Predicate<Measured> belongs, Page page) {
        List<Measured> found = report.measured().stream().filter(belongs).toList();
        if (!found.isEmpty()) {
            page.section(Style.DOUBTFUL, heading);
        }
        return found;
    }

    private static void undecided(Measured measured, Page page) {
        page.blank();
        page.line(Style.STRONG, measured.name());
        measured.judgement().limits().stream()
                .filter(LimitCheck::undecided)
                .forEach(check -> page.line("  " + SpreadFormatter.undecided(measured, check) + "."));
        measured.causes().differingMethods().ifPresent(methods -> SpreadRows.print(measured, methods, page));
        page.line("  Until then a limit further from the cost can be decided.");
    }

    private static void notExact(Measured measured, Page page) {
        page.blank();
        page.line(Style.STRONG, measured.name());
        Optional<List<MethodSpread>> differing = measured.causes().differingMethods();
        differing.ifPresent(methods -> SpreadRows.print(measured, methods, page));
        ExactnessFormatter.grows(measured)
                .ifPresent(growth -> GrowthRows.print(measured, growth, differing.isEmpty(), page));
    }

    private static void notComparable(Measured measured, Page page) {
        page.blank();
        page.line(Style.STRONG, measured.name());
        measured.judgement().obstacles().forEach(obstacle -> {
            List<String> lines = IncomparabilityFormatter.lines(
                    obstacle, measured.judgement().baselineName());
            if (measured.comesFromTest() && obstacle instanceof Verdict.Obstacle.LaterWork) {
                // a test has no delivery point to leave out
                lines = lines.subList(0, 1);
            }
            lines.stream().limit(MOST + 1).forEach(page::line);
            if (lines.size() > MOST + 1) {
                page.line("    and " + Numbers.whole(lines.size() - MOST - 1) + " more");
            }
        });
    }

    private static void failed(List<ReportDocument.Failure> failed, Page page) {
        if (failed.isEmpty()) {
            return;
        }
        page.section(Style.BAD, "Failed");
        failed.forEach(each -> page.line("  " + each.name() + ": " + each.failure()));
    }
}
