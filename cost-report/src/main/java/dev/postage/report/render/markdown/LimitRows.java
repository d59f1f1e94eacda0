package dev.postage.report.render.markdown;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BreachWords;
import dev.postage.report.render.text.FormattedLimitCheck;
import dev.postage.report.render.text.LimitFormatter;
import dev.postage.report.verdict.LimitCheck;
import java.util.stream.Collectors;

/** Every broken limit, old beside new, and where it was set. */
final class LimitRows {
    private LimitRows() {}

    static String broken(ReportDocument report) {
        Rows rows = new Rows("scenario", "broken limit", ">baseline", ">now", ">change", ">at most", "set by");
        for (Measured measured : report.measured()) {
            measured.judgement().limits(LimitCheck.Outcome.BROKEN).forEach(check -> add(rows, measured, check));
        }
        return rows.isEmpty() ? "" : "**Broken limits**\n\n" + rows.text();
    }

    static String notes(ReportDocument report) {
        return BreachWords.notes(report).stream()
                .map(note -> Literal.sentence(note) + "\n")
                .collect(Collectors.joining("\n"));
    }

    private static void add(Rows rows, Measured measured, LimitCheck check) {
        FormattedLimitCheck numbers = FormattedLimitCheck.of(check);
        rows.add(
                Literal.code(measured.name()),
                Literal.code(LimitFormatter.limit(check.limit())),
                numbers.before(),
                "**" + numbers.now() + "**",
                numbers.change(),
                numbers.allowed(),
                Literal.code(LimitFormatter.origin(check.limit().origin())));
    }
}
